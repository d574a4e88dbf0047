package dev.stationmaster.engine.group;

import dev.stationmaster.engine.group.SnapshotProtocol.Manifest;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.ReplicatedLogs;
import dev.stationmaster.engine.storage.StagedFiles;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Brings a replica back into service: installs a snapshot of another replica when it needs one, and reopens it when
/// it has stopped. Both are retried with backoff, on a thread that exists only meanwhile. Thread-safe.
///
/// A snapshot is downloaded while the replica still runs and votes. The replica is closed only to swap the directories.
final class ReplicaRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaRecovery.class);
    private static final Duration FIRST_DELAY = Duration.ofMillis(200);
    private static final Duration MAX_DELAY = Duration.ofSeconds(5);
    private static final Duration MAX_REPEAT_DELAY = Duration.ofMinutes(5);

    /// Trouble that comes back after this long is not a repetition.
    private static final Duration STABLE = Duration.ofSeconds(30);

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration CHECKPOINT_TIMEOUT = Duration.ofSeconds(30);

    private final GroupId group;
    private final Replica replica;
    private final ReplicaHealth health;
    private final PeerRpc peers;
    private final ReplicatedLogs logs;
    private final StagedFiles files;
    private final DivergedCopies divergedCopies;
    private final CountDownLatch closed = new CountDownLatch(1);

    /// Held while the replica is closed, replaced and opened.
    private final ReentrantLock restart = new ReentrantLock();

    /// Guarded by `this`.
    private boolean running;

    // Confined to the recovery thread; `running` orders one thread after the other.
    private Duration delay = FIRST_DELAY;
    private long lastAttemptNanos = System.nanoTime();
    private String lastFailure = "";
    private String lastInstallReason = "";
    private long lastInstallNanos;
    private Duration repeatDelay = FIRST_DELAY;

    /// What is recovered. Called from the recovery thread.
    interface Replica {
        /// The other members, the leader first.
        List<Integer> sources();

        /// -1 while it is closed.
        long appliedIndex();

        boolean isStopped();

        /// Whether the volume is too full to download a snapshot.
        boolean isDiskFull();

        /// Keeps the log that will follow the snapshot.
        void onSnapshotActivity();

        /// Writes a checkpoint unless the replica has stopped. May never complete if it stops meanwhile.
        CompletableFuture<Long> checkpoint();

        /// Closes log and state without a checkpoint. Afterwards nothing uses the files.
        void shutDown(String reason) throws InterruptedException;

        void reopen();
    }

    ReplicaRecovery(
            GroupId group,
            Replica replica,
            ReplicaHealth health,
            PeerRpc peers,
            ReplicatedLogs logs,
            StagedFiles files,
            DivergedCopies divergedCopies) {
        this.group = group;
        this.replica = replica;
        this.health = health;
        this.peers = peers;
        this.logs = logs;
        this.files = files;
        this.divergedCopies = divergedCopies;
    }

    /// To be called after the replica has stopped or was found to need a snapshot. Does not block.
    synchronized void start() {
        if (!running && !isClosed()) {
            running = true;
            Thread.ofPlatform().daemon().name("recovery " + group).start(this::run);
        }
    }

    /// Ends the recovery, and waits briefly for a restart that is in progress.
    void close() {
        closed.countDown();
        try {
            if (restart.tryLock(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                restart.unlock();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Ends the recovery, and waits until a restart that is in progress has finished.
    void closeAndWait() throws InterruptedException {
        closed.countDown();
        restart.lockInterruptibly();
        restart.unlock();
    }

    private boolean isClosed() {
        return closed.getCount() == 0;
    }

    private synchronized boolean hasWork() {
        running = !isClosed() && (replica.isStopped() || health.status().needsSnapshot());
        return running;
    }

    private void run() {
        if (System.nanoTime() - lastAttemptNanos > STABLE.toNanos()) {
            delay = FIRST_DELAY;
            lastFailure = "";
        }
        try {
            while (hasWork() && !closed.await(delay.toMillis(), TimeUnit.MILLISECONDS)) {
                delay = doubled(delay, MAX_DELAY);
                attempt();
                lastAttemptNanos = System.nanoTime();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void attempt() throws InterruptedException {
        try {
            String reason = health.status().snapshotReason();
            if (!reason.isEmpty() && !isRepeatedTooSoon(reason)) {
                installSnapshot(reason);
            }
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            report("no snapshot was installed", e);
        }
        restart.lock();
        try {
            if (replica.isStopped() && !isClosed()) {
                replica.shutDown("the replica is being reopened");
                replica.reopen();
            }
        } catch (RuntimeException | OutOfMemoryError e) {
            report("the replica cannot be reopened", e);
        } finally {
            restart.unlock();
        }
    }

    /// Where every replica has the same damage, a snapshot does not help, and each installation closes the replica.
    private boolean isRepeatedTooSoon(String reason) {
        return reason.equals(lastInstallReason) && System.nanoTime() - lastInstallNanos < repeatDelay.toNanos();
    }

    /// Asks the replicas without known damage first. After a snapshot that did not help, the order changes.
    private void installSnapshot(String reason) throws IOException, InterruptedException {
        List<Integer> sources = new ArrayList<>(replica.sources());
        Divergence divergence = health.divergence();
        if (divergence != null) {
            prepareToKeepFiles();
            if (divergence.isMinority()) {
                sources.retainAll(divergence.nodes());
            }
        }
        if (reason.equals(lastInstallReason)) {
            Collections.shuffle(sources);
        }
        List<String> failures = new ArrayList<>();
        for (boolean acceptsDamage : List.of(false, true)) {
            failures.clear();
            for (int source : sources) {
                SnapshotDownload download = new SnapshotDownload(peers, group, source, this::checkDownload);
                try {
                    Manifest manifest = download(download, acceptsDamage, divergence);
                    if (!Objects.equals(divergence, health.divergence())) {
                        // The choice of the source and of what to keep is outdated. The next attempt makes it again.
                        download.close(List.of(source));
                        return;
                    }
                    install(manifest, reason, source);
                    download.close(replica.sources());
                    return;
                } catch (IOException e) {
                    download.close(List.of(source));
                    failures.add("node " + source + ": " + e.getMessage());
                }
            }
        }
        throw new IOException(String.join("; ", failures));
    }

    /// What only this replica has applied must be in its files, because its log may be discarded.
    private void prepareToKeepFiles() throws IOException, InterruptedException {
        var _ = divergedCopies.nextDirectory();
        try {
            replica.checkpoint().get(CHECKPOINT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("the diverged replica did not write its checkpoint: " + e, e);
        }
    }

    private Manifest download(SnapshotDownload download, boolean acceptsDamage, @Nullable Divergence divergence)
            throws IOException {
        long minimumIndex = Math.max(replica.appliedIndex(), logs.indexBeforeLog(group));
        files.setSharing(divergence == null);
        Manifest manifest = download.open(
                divergence == null ? minimumIndex : divergence.minimumSnapshotIndex(minimumIndex), acceptsDamage);
        long total = manifest.bytes();
        health.onSnapshotProgress(0, total);
        files.receive(manifest.files(), download, bytes -> health.onSnapshotProgress(bytes, total));
        return manifest;
    }

    private void checkDownload() throws IOException {
        if (isClosed()) {
            throw new IOException("the node is stopping");
        }
        if (replica.isDiskFull()) {
            files.discard();
            throw new IOException("this node's disk is too full to receive a snapshot");
        }
        replica.onSnapshotActivity();
    }

    private void install(Manifest manifest, String reason, int source) throws IOException, InterruptedException {
        restart.lock();
        try {
            if (isClosed()) {
                return;
            }
            replica.shutDown("the replica is installing a snapshot");
            if (health.divergence() != null) {
                divergedCopies.keep();
            }
            logs.adoptMembership(group, manifest.membership());
            files.install();
            health.onSnapshotInstalled();
        } finally {
            restart.unlock();
        }
        LOG.info(
                "[group {}] installed the snapshot of node {} at index {}, {} bytes",
                group,
                source,
                manifest.index(),
                manifest.bytes());
        boolean repeated = reason.equals(lastInstallReason)
                && System.nanoTime() - lastInstallNanos
                        < repeatDelay.plus(STABLE).toNanos();
        repeatDelay = repeated ? doubled(repeatDelay, MAX_REPEAT_DELAY) : FIRST_DELAY;
        lastInstallReason = reason;
        lastInstallNanos = System.nanoTime();
        delay = FIRST_DELAY;
    }

    private void report(String what, Throwable cause) {
        String failure = what + ": " + cause.getMessage();
        if (!isClosed() && !lastFailure.contains(failure)) {
            LOG.warn("[group {}] {}; retrying", group, failure, cause instanceof IOException ? null : cause);
            lastFailure = lastFailure.length() > 4096 ? failure : lastFailure + failure;
        }
    }

    private static Duration doubled(Duration duration, Duration max) {
        return Collections.min(List.of(duration.multipliedBy(2), max));
    }
}
