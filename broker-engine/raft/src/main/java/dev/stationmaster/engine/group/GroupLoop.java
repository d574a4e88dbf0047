package dev.stationmaster.engine.group;

import dev.stationmaster.engine.group.LoopQueue.Item;
import dev.stationmaster.engine.metrics.NodeMeter;
import dev.stationmaster.engine.metrics.NodeMetrics;
import dev.stationmaster.engine.origin.Batch;
import dev.stationmaster.engine.origin.BatchReply;
import dev.stationmaster.engine.origin.OriginSessions;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.LogReplica;
import dev.stationmaster.engine.replication.OutcomeHandler;
import dev.stationmaster.engine.replication.Payloads;
import dev.stationmaster.engine.replication.ReplicatedLog;
import dev.stationmaster.engine.storage.DamagedRecordException;
import dev.stationmaster.engine.storage.UnreadableSegmentException;
import dev.stationmaster.engine.time.SuspendAwareTicker;
import dev.stationmaster.engine.time.Ticker;
import dev.stationmaster.engine.worker.IdleDetector;
import dev.stationmaster.engine.worker.Worker;
import dev.stationmaster.metadata.OwnedDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A Raft group's replica on this node (architecture.md#threads): applies entries, runs the leader's side and
/// captures checkpoints, all on one [EventLoop]. Ratis's threads only enqueue work, bounded by [LoopQueue].
///
/// States: opening (restored, nothing handed over yet) → running ⇄ leading → stopped. A broken machine, an unknown
/// command or a storage error stops it before it would go past the entry; [ReplicaRecovery] then opens a new loop.
final class GroupLoop implements LogReplica, GroupScope {
    private static final Logger LOG = LoggerFactory.getLogger(GroupLoop.class);
    private static final long TICK_NANOS = 250_000_000L;
    private static final long CHECKPOINT_CHECK_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long IDLE_PERIOD_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long HAND_OVER_MILLIS = 3000;

    private final GroupId group;
    private final int node;
    private final boolean groupOfOne;
    private final GroupMachine machine;
    private final OriginSessions sessions = new OriginSessions();
    private final EntryApplier applier;
    private final HashSampler hashes;
    private final GroupClock clock;
    private final EventLoop events;
    private final Leadership leadership;
    private final ReplicaRequests replicaRequests;
    private final LogRetention retention;
    private final GroupCheckpoints checkpoints;
    private final LoopListener listener;
    private final GroupRuntime runtime;
    private final Ticker ticker;
    private final IdleDetector idle;
    private final RepeatingTimer ticks;
    private final RepeatingTimer checkpointChecks;

    /// Set once by [#attach].
    private volatile @Nullable ReplicatedLog log;

    /// Written by the loop, read by anyone.
    private volatile Position applied = Position.NONE;

    private volatile boolean broken;
    private long lastEntryTicks;
    private long reportedHeapBytes;

    GroupLoop(
            GroupId group,
            int node,
            boolean groupOfOne,
            OwnedDirectory directory,
            GroupMachine.Factory factory,
            Checkpointer checkpointer,
            LoopListener listener,
            GroupRuntime runtime) {
        this.runtime = runtime;
        this.ticker = runtime.ticker();
        this.group = group;
        this.node = node;
        this.groupOfOne = groupOfOne;
        this.listener = listener;
        this.idle = listener.idle();
        // The factory may already use this scope.
        this.events = new EventLoop(group, ticker, new EventHandler());
        this.leadership = new Leadership(group, node, events);
        this.replicaRequests = new ReplicaRequests(group, task -> !broken && execute(task));
        this.clock = new GroupClock(group, ticker, listener.clock(runtime), listener::features);
        this.machine = factory.create(this, directory);
        this.applier = new EntryApplier(machine, sessions);
        this.hashes = new HashSampler(this, machine, applier.hash());
        this.retention = listener.newLogRetention();
        this.checkpoints =
                new GroupCheckpoints(this, directory.path(), machine, sessions, applier, checkpointer, retention);
        this.ticks = new RepeatingTimer(events, this::tickPeriodNanos, this::tick);
        this.checkpointChecks = new RepeatingTimer(events, this::checkpointCheckPeriodNanos, checkpoints::check);
        idle.onActivity();
        resumeTimers();
    }

    /// Returns the periodic tasks to their usual periods when the node is no longer idle. From any thread.
    void resumeTimers() {
        events.execute(() -> {
            ticks.restart();
            checkpointChecks.restart();
        });
    }

    /// Sets the state from the checkpoint, where there is one.
    void restore() {
        try {
            applied = checkpoints.restore();
        } catch (RuntimeException e) {
            stop("the replica cannot be restored");
            throw e;
        }
        reportHeap(machine.heapBytes());
    }

    /// Before the log is opened: entries may come from now on.
    void startThread() {
        events.startThread();
    }

    /// The log is open.
    void attach(ReplicatedLog openLog) {
        Proposer fresh =
                new Proposer(openLog, clock, this::admitted, ticker, metrics().recorder(NodeMeter.COMMIT));
        runtime.workers().accept(fresh.worker());
        events.runInLoop(() -> {
            log = openLog;
            Ticker leaseClock = new SuspendAwareTicker(ticker, runtime.wallClock());
            leadership.attach(fresh, new LeaderRight(this, openLog::confirmLeadership, leaseClock::nanos, groupOfOne));
            checkpoints.attach(openLog);
            if (openLog.isLeaderReady()) {
                onLeaderReady(openLog.term());
            }
        });
    }

    // What the log hands over.

    @Override
    public Position durablePosition() {
        return checkpoints.durable();
    }

    @Override
    public Position appliedPosition() {
        return applied;
    }

    @Override
    public void onActivity() {
        idle.onActivity();
    }

    @Override
    public void onEntry(Position position, ByteBuffer header, Payloads payload, Runnable done) {
        idle.onActivity();
        events.submit(new Item.Entry(position, header, payload, done));
    }

    @Override
    public void onIndex(Position position) {
        idle.onActivity();
        events.executeAfterEntries(() -> {
            if (!broken && position.index() > applied.index()) {
                applied = position;
            }
        });
    }

    @Override
    public void onLeaderReady(long term) {
        idle.onActivity();
        events.execute(() -> leaderReady(term));
    }

    @Override
    public void onLeaderLost() {
        idle.onActivity();
        events.execute(this::leaderLost);
    }

    @Override
    public void onLeaderChanged(int leader, long term) {
        listener.onLeaderChanged(group, leader, term);
    }

    @Override
    public void onLogFailed(String reason) {
        events.execute(() -> stopBroken(reason));
    }

    @Override
    public void onCheckpointNeeded() {
        execute(this::requestCheckpoint);
    }

    @Override
    public void onBehindLeaderLog(long firstIndex) {
        listener.onSnapshotNeeded(
                "the replica is at index " + applied.index() + ", and the leader's log starts at " + firstIndex);
    }

    // What the machine and the host ask for.

    @Override
    public GroupId group() {
        return group;
    }

    @Override
    public int node() {
        return node;
    }

    @Override
    public long progressNanos() {
        return applier.time().progressNanos();
    }

    /// From any thread.
    @Override
    public long groupTimeNanos() {
        return applier.groupTimeNanos();
    }

    @Override
    public long wallClockNanos() {
        return clock.wallClockNanos();
    }

    @Override
    public boolean defersTimedCommands() {
        return clock.defersTimedEntries();
    }

    @Override
    public long leaderTimeNanos() {
        return leadership.isLeader() ? clock.now() : applier.groupTimeNanos();
    }

    @Override
    public long ticker() {
        return ticker.nanos();
    }

    /// From any thread.
    @Override
    public boolean isLeader() {
        return leadership.isLeader();
    }

    @Override
    public void propose(byte[] command, byte[] payload, boolean lasting, OutcomeHandler handler) {
        assert events.inLoop();
        leadership.propose(command, payload, lasting, handler);
    }

    @Override
    public boolean execute(Runnable task) {
        return events.execute(task);
    }

    @Override
    public void runInBackground(String name, Runnable task) {
        runtime.background().accept(name + " " + group, task);
    }

    @Override
    public GroupScope.Timer schedule(long delayNanos, Runnable task) {
        assert events.inLoop();
        return events.schedule(delayNanos, task);
    }

    @Override
    public void handOver(int to, Consumer<Boolean> done) {
        ReplicatedLog own = log;
        boolean alone = groupOfOne || (group.equals(GroupId.META) && peers().isEmpty());
        if (alone || own == null) {
            done.accept(alone);
            return;
        }
        runtime.background().accept("hand over " + group, () -> {
            boolean worked = own.transferLeadership(to, HAND_OVER_MILLIS);
            execute(() -> done.accept(worked));
        });
    }

    @Override
    public NodeMetrics metrics() {
        return listener.metrics();
    }

    @Override
    public long spareDiskBytes() {
        return broken ? -1 : listener.spareDiskBytes();
    }

    @Override
    public int rollLog() {
        ReplicatedLog open = log;
        return open == null ? 0 : open.roll();
    }

    @Override
    public void passOn(GroupRequest request) {
        listener.onPassedOn(request);
    }

    @Override
    public boolean mayServe(Runnable retry) {
        assert events.inLoop();
        return leadership.mayServe(retry);
    }

    @Override
    public void reopen(String reason) {
        stopBroken(reason);
    }

    @Override
    public long appliedIndex() {
        return applied.index();
    }

    @Override
    public List<Integer> peers() {
        return listener.peers();
    }

    @Override
    public void askReplica(int peer, byte[] request, Consumer<byte @Nullable []> reply) {
        listener.askReplica(peer, request).whenComplete((answer, _) -> execute(() -> reply.accept(answer)));
    }

    @Override
    public FeatureLevel features() {
        return listener.features();
    }

    @Override
    public ReplicaHealth health() {
        return listener.health();
    }

    @Override
    public void requestCheckpoint() {
        assert events.inLoop();
        checkpoints.request();
        idle.onActivity();
    }

    @Override
    public void requestSnapshot(String reason) {
        listener.onSnapshotNeeded(reason);
    }

    /// Work that is done on the checkpointer while the files of a durable checkpoint are certain to exist.
    interface CheckpointAction<T> {
        T run(long checkpointIndex) throws IOException;
    }

    /// Writes a checkpoint and runs the action. From any thread. A loop that stops meanwhile may never answer.
    <T> CompletableFuture<T> withNextCheckpoint(CheckpointAction<T> action) {
        CompletableFuture<T> result = new CompletableFuture<>();
        execute(() -> checkpoints.request(index -> {
            try {
                if (index < 0) {
                    throw new IOException("the checkpoint of group " + group + " was not written");
                }
                result.complete(action.run(index));
            } catch (IOException | RuntimeException e) {
                result.completeExceptionally(e);
            }
        }));
        return result;
    }

    /// See [LogRetention#onSnapshotActivity].
    void onSnapshotActivity() {
        retention.onSnapshotActivity();
    }

    /// Appends an entry without commands if this node leads. From any thread.
    void proposeEmptyEntry() {
        execute(leadership::proposeEmptyEntry);
    }

    /// Has the machine answer another replica's request. From any thread.
    CompletableFuture<byte[]> answerReplica(byte[] request) {
        return replicaRequests.submit(() -> machine.onReplicaRequest(request));
    }

    /// Hands a request to the machine while this node leads.
    ///
    /// @return false when it was not taken
    boolean offerRequest(GroupRequest request) {
        return leadership.isLeader()
                && events.offerRequest(() -> {
                    if (leadership.isLeader()) {
                        machine.onRequest(request);
                    } else {
                        passOn(request);
                    }
                });
    }

    /// Takes a batch of an origin; the reply comes once, on any thread.
    void offerBatch(Batch batch, Consumer<BatchReply> reply) {
        leadership.offerBatch(batch, reply, log);
    }

    private Batch admitted(Batch batch) {
        MemoryPressure pressure = listener.memoryPressure();
        boolean isFull = !listener.hasRoom() || pressure == MemoryPressure.MESSAGES;
        if (!isFull && pressure == MemoryPressure.NONE) {
            return batch;
        }
        boolean hasReserve = listener.hasReserve();
        return Admission.without(
                batch,
                command -> machine.storesMessage(command.get(0) & 0xFF)
                        && (isFull || machine.addsSubject(command.duplicate()))
                        && !(hasReserve && machine.mayUseReserve(command)));
    }

    private void reportHeap(long bytes) {
        if (bytes != reportedHeapBytes) {
            listener.onHeapChanged(bytes - reportedHeapBytes);
            reportedHeapBytes = bytes;
        }
    }

    HashSampler hashes() {
        return hashes;
    }

    Proposer proposer() {
        return leadership.proposer();
    }

    /// What must not end while the log is open.
    Stream<Worker> workers() {
        return leadership.workers();
    }

    boolean isBroken() {
        return broken;
    }

    /// Before the log is closed, which waits for every entry: a blocked replica stops without applying those it holds.
    void abandonHeldEntries() {
        execute(() -> {
            if (events.isHolding()) {
                broken = true;
                machine.onStopped();
                leaderLost();
            }
        });
    }

    /// Writes a last checkpoint and stops. The log must be closed already, so that nothing comes any more.
    void close(long timeoutMillis) {
        CountDownLatch written = new CountDownLatch(1);
        boolean asked = events.execute(() -> {
            leaderLost();
            if (broken) {
                written.countDown();
            } else {
                checkpoints.writeLast(written::countDown);
            }
        });
        try {
            try {
                if (asked && !written.await(timeoutMillis, TimeUnit.MILLISECONDS)) {
                    LOG.warn(
                            "[group {}] The final checkpoint timed out after {} ms and was abandoned",
                            group,
                            timeoutMillis);
                }
            } finally {
                // The loop must stop even if the caller has given up waiting.
                events.execute(() -> stop(null));
            }
            events.awaitStopped(timeoutMillis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Stops without a checkpoint, and waits for that. The log must be closed already.
    void abort() throws InterruptedException {
        events.execute(() -> {
            broken = true;
            try {
                leaderLost();
            } finally {
                stop("the replica is being reopened");
            }
        });
        events.awaitStopped();
    }

    /// Runs one turn on the calling thread, without waiting. For a loop whose thread was not started.
    void step() {
        events.step();
    }

    /// Nanoseconds until [#step] has work, 0 when it has some now.
    long nanosToNextStep() {
        return events.nanosToNextStep();
    }

    private void applyEntry(Item.Entry entry) {
        if (entry.position().index() <= applied.index()) {
            return;
        }
        List<EntryApplier.Result> results;
        try {
            results = applier.apply(entry.position(), entry.header(), entry.payload());
        } catch (EntryApplier.UnknownEntryException e) {
            stopBroken(String.valueOf(e.getMessage()));
            return;
        } catch (DamagedRecordException e) {
            health().addNeededRecord(e.streamId(), e.sequence());
            stopBroken("entry " + entry.position().index() + " is waiting for a repair: " + e.getMessage());
            return;
        } catch (UnreadableSegmentException e) {
            // Reopening alone would fail at the same entry.
            requestSnapshot(String.valueOf(e.getMessage()));
            stopBroken("entry " + entry.position().index() + " is waiting for a snapshot: " + e.getMessage());
            return;
        } catch (RuntimeException e) {
            LOG.error(
                    "[group {}] Failed to apply entry {}",
                    group,
                    entry.position().index(),
                    e);
            stopBroken("entry " + entry.position().index() + " cannot be applied: " + e);
            return;
        }
        applied = entry.position();
        lastEntryTicks = ticker.nanos();
        idle.onActivity();
        hashes.onApplied();
        checkpoints.onApplied(entry.bytes());
        reportHeap(machine.heapBytes());
        leadership.onApplied(results);
    }

    private void leaderReady(long term) {
        ReplicatedLog open = log;
        if (open == null || broken || leadership.isLeader() || events.isHolding() || !open.isLeaderReady()) {
            return;
        }
        LOG.info("[group {}] Node {} is the leader in term {}", group, node, term);
        clock.start(applier.time());
        leadership.begin(term);
        listener.onLeaderChanged(group, node, term);
        machine.onLeaderReady();
    }

    private void leaderLost() {
        if (!leadership.isLeader()) {
            return;
        }
        LOG.info("[group {}] Node {} is no longer the leader", group, node);
        leadership.end();
        machine.onLeaderLost();
    }

    private long checkpointCheckPeriodNanos() {
        return idle.isIdle() && !checkpoints.isPending() ? IDLE_PERIOD_NANOS : CHECKPOINT_CHECK_NANOS;
    }

    /// An idle leader still ticks when the next expiry is due.
    private long tickPeriodNanos() {
        if (!idle.isIdle() || broken || events.isHolding()) {
            return TICK_NANOS;
        }
        if (!leadership.isLeader()) {
            return IDLE_PERIOD_NANOS;
        }
        long now = clock.now();
        return Math.clamp(machine.nextDueNanos(), now + TICK_NANOS, now + IDLE_PERIOD_NANOS) - now;
    }

    /// Where something is due by age and no entry moves group time, an empty one does. Also notices a leadership that
    /// ended without a word.
    private void tick() {
        ReplicatedLog open = log;
        if (open == null || broken) {
            return;
        }
        if (leadership.isLeader() && !open.isLeaderReady()) {
            leaderLost();
        } else if (!leadership.isLeader() && open.isLeaderReady()) {
            // What was committed before may still wait in the queue.
            onLeaderReady(open.term());
        }
        hashes.maybeProposeStart();
        boolean quiet = ticker.nanos() - lastEntryTicks >= TICK_NANOS;
        if (leadership.isLeader() && quiet && clock.needsTick(applier.time(), machine.nextDueNanos())) {
            leadership.proposeEmptyEntry();
        }
    }

    private void stopBroken(String reason) {
        if (broken) {
            return;
        }
        broken = true;
        LOG.error("[group {}] This replica stopped at entry {}: {}", group, applied.index(), reason);
        machine.onStopped();
        leaderLost();
        ReplicatedLog open = log;
        if (open != null) {
            // Closing waits for Ratis's threads, which may wait for this loop.
            runtime.background().accept("closing group " + group, () -> open.closeBroken(reason));
        }
        listener.onBroken(group, reason);
    }

    private void stop(@Nullable String reason) {
        events.discardHeld();
        leadership.stop();
        events.closeQueue();
        replicaRequests.failPending();
        reportHeap(0);
        try {
            machine.close();
        } finally {
            events.markStopped();
        }
        LOG.debug("[group {}] stopped at entry {}{}", group, applied.index(), reason == null ? "" : ": " + reason);
    }

    private final class EventHandler implements EventLoop.Handler {
        @Override
        public boolean isApplyBlocked() {
            return !broken && machine.isApplyBlocked();
        }

        @Override
        public void apply(Item.Entry entry) {
            if (!broken) {
                applyEntry(entry);
            }
        }

        @Override
        public void finishEntries() {
            if (leadership.isLeader()) {
                events.runTask(machine::carryOutEffects);
                leadership.reportOwnResults();
            }
        }

        @Override
        public void endOfTurn() {
            leadership.flush();
        }

        @Override
        public void onFailure(String reason) {
            stopBroken(reason);
        }

        @Override
        public void onUnexpectedExit() {
            stop("the event loop failed");
        }
    }
}
