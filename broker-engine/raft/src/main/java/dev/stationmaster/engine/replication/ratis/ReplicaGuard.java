package dev.stationmaster.engine.replication.ratis;

import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;

/// Decides in which of its group's elections and terms an open replica takes part. Thread-safe; no call blocks.
final class ReplicaGuard {
    private final Abstention abstention;
    private final DiskWatch disk;
    private volatile boolean open;

    ReplicaGuard(Abstention abstention, DiskWatch disk) {
        this.abstention = abstention;
        this.disk = disk;
    }

    Abstention abstention() {
        return abstention;
    }

    DiskWatch disk() {
        return disk;
    }

    /// Ratis has started the replica, and its votes go through [AtomicVoteStorage].
    void onOpened() {
        open = true;
    }

    void checkLeader(long term) throws IOException {
        require(abstention.acceptsLeader(term), "may have forgotten a later term");
    }

    void checkVote(RequestVoteRequestProto request) throws IOException {
        require(abstention.permits(request), "may have forgotten entries or votes");
    }

    void checkCandidacy(RequestVoteRequestProto request) throws IOException {
        checkVote(request);
        require(!request.getPreVote() || !disk.isStalled(), "is waiting for its disk");
    }

    void checkTransfer() throws IOException {
        require(!abstention.isActive() && !disk.isStalled(), "is not fit to lead");
    }

    private void require(boolean condition, String otherwise) throws IOException {
        if (!open || !condition) {
            throw new ServerNotReadyException("the replica " + (open ? otherwise : "is being opened"));
        }
    }
}
