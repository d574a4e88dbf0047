package dev.stationmaster.engine.group;

import dev.stationmaster.engine.group.SnapshotProtocol.Chunk;
import dev.stationmaster.engine.group.SnapshotProtocol.Close;
import dev.stationmaster.engine.group.SnapshotProtocol.Manifest;
import dev.stationmaster.engine.group.SnapshotProtocol.Method;
import dev.stationmaster.engine.group.SnapshotProtocol.Open;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.ReplicatedLogs;
import dev.stationmaster.engine.storage.PinnedFiles;
import dev.stationmaster.engine.storage.SnapshotFile;
import dev.stationmaster.metadata.OwnedDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Serves snapshots of this node's replica to other replicas, whether it leads or not. Each transfer gets a new
/// checkpoint, whose files are pinned until the receiver is done or silent. Thread-safe.
final class SnapshotSource {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotSource.class);
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final Executor BACKGROUND =
            task -> Thread.ofVirtual().name("snapshot source").start(task);

    private final GroupId group;
    private final OwnedDirectory directory;
    private final ReplicatedLogs logs;
    private final ReplicaHealth health;
    private final Supplier<@Nullable GroupLoop> currentLoop;

    /// By receiving node.
    private final Map<Integer, Transfer> transfers = new ConcurrentHashMap<>();

    private record Snapshot(long index, PinnedFiles files) {}

    private static final class Transfer {
        final long id;
        final CompletableFuture<Snapshot> snapshot;
        volatile long lastUsedNanos = System.nanoTime();

        Transfer(long id, CompletableFuture<Snapshot> snapshot) {
            this.id = id;
            this.snapshot = snapshot;
        }
    }

    /// @param currentLoop null while the replica is closed
    SnapshotSource(
            GroupId group,
            OwnedDirectory directory,
            ReplicatedLogs logs,
            ReplicaHealth health,
            Supplier<@Nullable GroupLoop> currentLoop) {
        this.group = group;
        this.directory = directory;
        this.logs = logs;
        this.health = health;
        this.currentLoop = currentLoop;
    }

    void serve(PeerRpc peers) {
        peers.register(Method.OPEN.of(group), (node, body) -> open(node, SnapshotProtocol.decode(body, Open.class)));
        peers.register(Method.READ.of(group), this::read);
        peers.register(
                Method.DIGEST.of(group),
                (node, body) -> read(node, body).thenApplyAsync(SnapshotFile::digest, BACKGROUND));
        peers.register(Method.CLOSE.of(group), (node, body) -> close(node, SnapshotProtocol.decode(body, Close.class)));
    }

    /// Ends the transfers whose receivers have gone silent.
    void expire(long nowNanos) {
        transfers.forEach((node, transfer) -> {
            if (nowNanos - transfer.lastUsedNanos > IDLE_NANOS) {
                release(node, transfer);
            }
        });
    }

    private synchronized CompletableFuture<byte[]> open(int node, Open request) {
        Transfer transfer = transfers.get(node);
        if (transfer == null || transfer.id != request.transfer()) {
            if (transfer != null) {
                release(node, transfer);
            }
            transfer = new Transfer(request.transfer(), pin(node, request));
            transfers.put(node, transfer);
        }
        transfer.lastUsedNanos = System.nanoTime();
        return transfer.snapshot.thenApplyAsync(this::manifest, BACKGROUND);
    }

    private CompletableFuture<Snapshot> pin(int node, Open request) {
        GroupLoop loop = currentLoop.get();
        RepairStatus status = health.status();
        if (loop == null || loop.isBroken()) {
            throw new IllegalStateException("its replica has stopped");
        }
        if (status.needsSnapshot() || (status.damagedRecords() > 0 && !request.acceptsDamage())) {
            throw new IllegalStateException("its replica is being repaired");
        }
        long applied = loop.appliedPosition().index();
        if (applied < Math.max(0, request.minimumIndex())) {
            throw new IllegalStateException(
                    "its replica is at index " + applied + ", and " + request.minimumIndex() + " is needed");
        }
        LOG.info("[group {}] sending a snapshot to node {}", group, node);
        loop.onSnapshotActivity();
        String name = Long.toHexString(request.transfer());
        return loop.withNextCheckpoint(index -> new Snapshot(index, PinnedFiles.pin(directory, name)));
    }

    private byte[] manifest(Snapshot snapshot) {
        return SnapshotProtocol.encode(new Manifest(
                snapshot.index(), logs.membership(group), snapshot.files().files()));
    }

    private CompletableFuture<byte[]> read(int node, byte[] body) {
        Chunk chunk = SnapshotProtocol.decode(body, Chunk.class);
        Transfer transfer = transfers.get(node);
        if (transfer == null || transfer.id != chunk.transfer()) {
            throw new IllegalStateException("the transfer has expired");
        }
        transfer.lastUsedNanos = System.nanoTime();
        GroupLoop loop = currentLoop.get();
        if (loop != null) {
            loop.onSnapshotActivity();
        }
        return transfer.snapshot.thenApplyAsync(
                snapshot -> {
                    try {
                        return snapshot.files().readChunk(chunk.file(), chunk.offset());
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                BACKGROUND);
    }

    /// A leader also appends an empty entry: Ratis learns where a follower is only from an entry that it takes.
    private CompletableFuture<byte[]> close(int node, Close request) {
        Transfer transfer = transfers.get(node);
        if (transfer != null && transfer.id == request.transfer()) {
            release(node, transfer);
        }
        GroupLoop loop = currentLoop.get();
        if (loop != null) {
            loop.proposeEmptyEntry();
        }
        return CompletableFuture.completedFuture(new byte[0]);
    }

    private void release(int node, Transfer transfer) {
        if (transfers.remove(node, transfer)) {
            transfer.snapshot.thenAcceptAsync(this::unpin, BACKGROUND);
        }
    }

    private void unpin(Snapshot snapshot) {
        try {
            snapshot.files().release();
        } catch (IOException e) {
            LOG.warn(
                    "[group {}] Failed to delete snapshot files; will retry at the next start: {}",
                    group,
                    e.toString());
        }
    }
}
