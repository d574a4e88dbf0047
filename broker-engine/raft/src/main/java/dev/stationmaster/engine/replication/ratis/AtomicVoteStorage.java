package dev.stationmaster.engine.replication.ratis;

import java.io.IOException;
import java.lang.reflect.Field;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageDirectory;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.server.storage.RaftStorageMetadataFile;
import org.jspecify.annotations.Nullable;

/// Writes a group's term and vote (`raft-meta`) in place of Ratis, as a [VoteFile].
///
/// When that write fails, as on a full disk, Ratis 3.3 still renames its empty temporary file over the good one, so the
/// group cannot be opened again. It also reports nothing, and a candidate never starts another election. Here the old
/// file stays and the replica is stopped, to be reopened. Thread-safe.
final class AtomicVoteStorage implements RaftStorage, RaftStorageMetadataFile {
    private final RaftStorage storage;
    private final GroupStateMachine machine;

    /// Guarded by `this`; null until the first write.
    private @Nullable RaftStorageMetadata written;

    private AtomicVoteStorage(RaftStorage storage, GroupStateMachine machine) {
        this.storage = storage;
        this.machine = machine;
    }

    /// Ratis has no setting for its storage, so the log's field is replaced.
    static void install(RaftLog log, GroupStateMachine machine) throws IOException {
        try {
            Field field = log.getClass().getDeclaredField("storage");
            field.setAccessible(true);
            field.set(log, new AtomicVoteStorage((RaftStorage) field.get(log), machine));
        } catch (ReflectiveOperationException | RuntimeException e) {
            throw new IOException("this version of Ratis does not allow replacing its vote storage", e);
        }
    }

    @Override
    public synchronized RaftStorageMetadata getMetadata() throws IOException {
        return written == null ? storage.getMetadataFile().getMetadata() : written;
    }

    @Override
    public synchronized void persist(RaftStorageMetadata metadata) throws IOException {
        // A candidate stores its vote outside the replica's lock, so it can arrive after that of a later term.
        if (metadata.equals(getMetadata()) || metadata.getTerm() < getMetadata().getTerm()) {
            return;
        }
        machine.storeVote(metadata.getTerm(), metadata.getVotedFor().toString());
        written = metadata;
    }

    @Override
    public RaftStorageMetadataFile getMetadataFile() {
        return this;
    }

    @Override
    public void initialize() throws IOException {
        storage.initialize();
    }

    @Override
    public RaftStorageDirectory getStorageDir() {
        return storage.getStorageDir();
    }

    @Override
    public RaftServerConfigKeys.Log.CorruptionPolicy getLogCorruptionPolicy() {
        return storage.getLogCorruptionPolicy();
    }

    @Override
    public void close() throws IOException {
        storage.close();
    }
}
