package dev.stationmaster.engine.replication.ratis;

import dev.stationmaster.engine.replication.LogProblem;
import dev.stationmaster.engine.storage.StorageException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The periodic work of one open replica: watches its disk, fsyncs its [HighWaterMark], scrubs its log and ends its
/// [Abstention]. A leader that cannot write or send its log gives up its leadership. Whatever may block runs on a
/// thread of its own, so that a hung disk or a silent peer delays nothing else.
final class ReplicaMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaMonitor.class);
    private static final int TICKS_PER_SYNC = 4;
    private static final int IDLE_TICKS_PER_WATCH = 10;
    private static final int SYNCS_PER_RENEWAL = 10;

    static final Duration IDLE_PERIOD = DiskWatch.PERIOD.multipliedBy(TICKS_PER_SYNC);

    private final RatisLog log;
    private final RaftServer.Division division;
    private final GroupStateMachine machine;
    private final ReplicaGuard guard;
    private final RaftFiles files;
    private final LogScrub scrub;
    private final MemberPoll poll;

    private final Job watching = new Job();
    private final Job resigning = new Job();
    private final Job polling = new Job();
    private final Job syncing = new Job();
    private final Job renewing = new Job();
    private final Job scrubbing = new Job();
    private final Job purging = new Job();

    // Written by the job `watching`, which needs locks that Ratis can hold while it waits for the disk.
    private volatile long lastIndex = -1;
    private volatile long quorumIndex = -1;

    /// Confined to the caller of [#tick].
    private long ticks;

    /// Confined to the caller of [#tick].
    private long syncsSinceRenewal;

    ReplicaMonitor(RatisLog log, RaftServer.Division division, RaftFiles files, LogScrub scrub, MemberPoll poll) {
        this.log = log;
        this.division = division;
        this.machine = GroupStateMachine.of(division);
        this.guard = machine.guard();
        this.files = files;
        this.scrub = scrub;
        this.poll = poll;
    }

    Optional<LogProblem> problem() {
        return guard.disk().problem().or(guard.abstention()::problem).or(scrub::problem);
    }

    /// To be called by one thread, once in each [DiskWatch#PERIOD], or [#IDLE_PERIOD] while the node is idle.
    void tick(Executor background, boolean idle) {
        if (machine.isClosing()) {
            return;
        }
        if (!idle || ticks % IDLE_TICKS_PER_WATCH == 0) {
            watching.start(background, () -> {
                lastIndex = division.getRaftLog().getNextIndex() - 1;
                quorumIndex = log.members().storedByOtherQuorum();
            });
        }
        boolean blocksGroup = watchDisk();
        DivisionInfo info = division.getInfo();
        boolean senderFailed = machine.failedSenderTerm() == info.getCurrentTerm();
        if (info.isLeader() && (blocksGroup || senderFailed)) {
            resigning.start(background, () -> {
                if (senderFailed) {
                    scrub.onReadFailed();
                }
                log.resign(senderFailed ? "replication to a follower has failed" : "its disk does not respond");
            });
        }
        if (guard.abstention().isActive()) {
            polling.start(background, this::poll);
        }
        if (guard.disk().hasPendingWrites()
                || log.members().isChanging()
                || problem().isPresent()) {
            log.onActivity();
        }
        if (++ticks % TICKS_PER_SYNC == 0 || idle) {
            maintainFiles(background);
        }
    }

    private void maintainFiles(Executor background) {
        if (machine.mark().needsSync()) {
            syncing.start(background, () -> guard.disk().watch(machine.mark()::sync));
        }
        if (++syncsSinceRenewal >= SYNCS_PER_RENEWAL && machine.mark().needsRenewal()) {
            syncsSinceRenewal = 0;
            renewing.start(background, () -> {
                machine.mark().renewSentinel();
                machine.mark().sync();
            });
        }
        if (scrub.isDue()) {
            scrubbing.start(background, scrub::run);
        }
        if (log.purge().hasLeftovers()) {
            purging.start(background, log.purge()::retry);
        }
    }

    private boolean watchDisk() {
        DiskWatch disk = guard.disk();
        boolean wasStalled = disk.isStalled();
        long flushed = division.getRaftLog().getFlushIndex();
        long applied = machine.getLastAppliedTermIndex().getIndex();
        OptionalLong unflushed = lastIndex > flushed ? OptionalLong.of(flushed + 1) : OptionalLong.empty();
        boolean blocksGroup = disk.tick(unflushed, applied, quorumIndex > applied);
        if (wasStalled != disk.isStalled()) {
            // The process log may be on the same disk.
            String text = disk.problem().map(LogProblem::text).orElse("can write to its disk again");
            Thread.startVirtualThread(() -> LOG.warn("[group {}] This replica {}", log.group(), text));
        }
        return blocksGroup;
    }

    private void poll() throws IOException {
        if (guard.abstention().isActive() && poll.run(guard.abstention())) {
            files.deleteDamaged();
        }
    }

    /// Work of which one run at most is in progress.
    private final class Job {
        private final AtomicBoolean running = new AtomicBoolean();

        void start(Executor executor, DiskWatch.Write work) {
            if (running.compareAndSet(false, true)) {
                executor.execute(() -> run(work));
            }
        }

        private void run(DiskWatch.Write work) {
            try {
                work.run();
            } catch (IOException | StorageException e) {
                machine.onStorageFailed("its Raft files are not accessible: " + e.getMessage());
            } catch (RuntimeException e) {
                if (!machine.isClosing() && division.getInfo().isAlive()) {
                    LOG.warn("[group {}] A periodic check of the Raft log failed; will retry", log.group(), e);
                }
            } finally {
                running.set(false);
            }
        }
    }
}
