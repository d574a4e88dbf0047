package dev.stationmaster.engine.group;

import dev.stationmaster.engine.group.SnapshotProtocol.Chunk;
import dev.stationmaster.engine.group.SnapshotProtocol.Close;
import dev.stationmaster.engine.group.SnapshotProtocol.Manifest;
import dev.stationmaster.engine.group.SnapshotProtocol.Method;
import dev.stationmaster.engine.group.SnapshotProtocol.Open;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.storage.StagedFiles;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.security.MessageDigest;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeoutException;

/// One attempt to copy a snapshot from another replica. Used by one thread, which it blocks.
final class SnapshotDownload implements StagedFiles.Source {
    /// The source writes a checkpoint before it answers, which can take several timeouts of a call.
    private static final int OPEN_ATTEMPTS = 6;

    private final PeerRpc peers;
    private final GroupId group;
    private final int source;
    private final Precondition precondition;
    private final long transfer = ThreadLocalRandom.current().nextLong();

    /// Checked before each call; throws to cancel the download.
    interface Precondition {
        void check() throws IOException;
    }

    SnapshotDownload(PeerRpc peers, GroupId group, int source, Precondition precondition) {
        this.peers = peers;
        this.group = group;
        this.source = source;
        this.precondition = precondition;
    }

    Manifest open(long minimumIndex, boolean acceptsDamage) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                byte[] reply = call(Method.OPEN, new Open(transfer, minimumIndex, acceptsDamage));
                return SnapshotProtocol.decode(reply, Manifest.class);
            } catch (IOException e) {
                if (attempt == OPEN_ATTEMPTS || !(e.getCause() instanceof TimeoutException)) {
                    throw e;
                }
            }
        }
    }

    @Override
    public byte[] readChunk(int file, long offset) throws IOException {
        return call(Method.READ, new Chunk(transfer, file, offset));
    }

    @Override
    public boolean chunkMatches(int file, long offset, byte[] digest) throws IOException {
        return MessageDigest.isEqual(digest, call(Method.DIGEST, new Chunk(transfer, file, offset)));
    }

    /// Tells these nodes that the transfer is over, without waiting.
    void close(List<Integer> nodes) {
        for (int node : nodes) {
            peers.call(node, Method.CLOSE.of(group), SnapshotProtocol.encode(new Close(transfer)));
        }
    }

    private byte[] call(Method method, Record request) throws IOException {
        precondition.check();
        try {
            return peers.call(source, method.of(group), SnapshotProtocol.encode(request))
                    .get();
        } catch (ExecutionException e) {
            Throwable cause = e.getCause();
            throw new IOException(
                    cause == null || cause.getMessage() == null ? "no response" : cause.getMessage(), cause);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the download was interrupted");
        }
    }
}
