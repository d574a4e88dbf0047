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
import dev.stationmaster.engine.time.SuspendAwareTicker;
import dev.stationmaster.engine.time.Ticker;
import dev.stationmaster.engine.worker.Worker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The one thread of a Raft group on this node (docs/architecture.md#threads): applies entries, runs the leader's side,
/// captures
/// checkpoints. Ratis's threads only hand over; what they hand over is bounded by [LoopQueue].
///
/// States: opening (restored, nothing handed over yet) → running ⇄ leading → stopped. A broken machine, an unknown
/// command or a storage error stops it before it would go past the entry; [ReplicaRecovery] then opens a new loop.
final class GroupLoop implements LogReplica, GroupScope {
    private static final Logger LOG = LoggerFactory.getLogger(GroupLoop.class);
    private static final int TURN_ITEMS_MAX = 256;
    private static final long TICK_NANOS = 250_000_000L;
    private static final long HAND_OVER_MILLIS = 3000;

    /// One failed task in so many is written to the log.
    private static final int REPORTED_EACH = 1000;

    private final GroupId group;
    private final int node;
    private final boolean groupOfOne;
    private final GroupMachine machine;
    private final OriginSessions sessions = new OriginSessions();
    private final EntryApplier applier;
    private final HashSampler hashes;
    private final GroupClock clock;
    private final LoopQueue queue = new LoopQueue();
    private final LoopTimers timers = new LoopTimers();
    private final HeldEntries held;
    private final LeaderCommands leaderCommands;
    private final LogRetention retention;
    private final GroupCheckpoints checkpoints;
    private final Listener listener;
    private final GroupRuntime runtime;
    private final Ticker ticker;
    private final List<Item> items = new ArrayList<>(TURN_ITEMS_MAX);
    private final CountDownLatch stopped = new CountDownLatch(1);

    /// Those that are not complete. A call from this node has no timeout, and a loop that stops drops its tasks.
    private final Queue<CompletableFuture<byte[]>> replicaResponses = new ConcurrentLinkedQueue<>();

    /// The thread that runs the turns. Any other reads null or this one, so it needs no fence.
    private @Nullable Thread thread;

    /// Set once by [#attach].
    private volatile @Nullable ReplicatedLog log;

    private volatile @Nullable Proposer proposer;
    private @Nullable LeaderRight right;

    /// Written by the loop, read by anyone.
    private volatile Position applied = Position.NONE;

    private volatile boolean leading;
    private volatile boolean broken;
    private long lastEntryTicks;

    /// What came of the leader's own commands; told after the effects, on which whoever proposed them may rely.
    private List<EntryApplier.Result> ownResults = new ArrayList<>();

    private long failedTasks;
    private long reportedHeapBytes;

    /// What the group's host hears of the loop; called on any thread, must not block.
    interface Listener {
        void onLeaderChanged(GroupId group, int node, long term);

        /// A request came when this node led, and waits for the next leader.
        void onPassedOn(GroupRequest request);

        /// Whether the group may store messages: the disks of its nodes have room.
        boolean hasRoom();

        /// See [GroupScope#spareDiskBytes].
        default long spareDiskBytes() {
            return Long.MAX_VALUE;
        }

        default NodeMetrics metrics() {
            return NodeMetrics.NONE;
        }

        /// The highest among the group's nodes.
        default MemoryPressure memoryPressure() {
            return MemoryPressure.NONE;
        }

        /// The machine holds so many bytes of heap more, or fewer if negative.
        default void onHeapChanged(long bytes) {}

        /// The replica stopped by itself.
        void onBroken(GroupId group, String reason);

        /// The other members of the group.
        List<Integer> peers();

        /// Calls [GroupLoop#answerReplica] on another node.
        CompletableFuture<byte[]> askReplica(int node, byte[] request);

        ReplicaHealth health();

        FeatureLevel features();

        /// Called once for each loop.
        default ClusterClock clock(GroupRuntime runtime) {
            return ClusterClock.standalone(runtime.ticker(), runtime.wallClock());
        }

        /// See [GroupScope#requestSnapshot].
        void onSnapshotNeeded(String reason);

        /// Called once for each loop.
        default LogRetention newLogRetention() {
            return new LogRetention(LogLimits.DEFAULT, () -> Long.MAX_VALUE);
        }
    }

    GroupLoop(
            GroupId group,
            int node,
            boolean groupOfOne,
            Path directory,
            GroupMachine.Factory factory,
            Checkpointer checkpointer,
            Listener listener,
            GroupRuntime runtime) {
        this.runtime = runtime;
        this.ticker = runtime.ticker();
        this.group = group;
        this.node = node;
        this.groupOfOne = groupOfOne;
        this.listener = listener;
        this.clock = new GroupClock(group, ticker, listener.clock(runtime), listener::features);
        this.machine = factory.create(this, directory);
        this.applier = new EntryApplier(machine, sessions);
        this.hashes = new HashSampler(this, machine, applier.hash());
        this.held = new HeldEntries(() -> !broken && machine.isApplyBlocked(), ticker);
        this.leaderCommands = new LeaderCommands(group, this);
        this.retention = listener.newLogRetention();
        this.checkpoints = new GroupCheckpoints(this, directory, machine, sessions, applier, checkpointer, retention);
        queue.putTask(() -> {
            scheduleTick();
            checkpoints.scheduleCheck();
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
        Thread.ofPlatform().daemon().name("group " + group).start(this::run);
    }

    /// The log is open.
    void attach(ReplicatedLog openLog) {
        Proposer fresh =
                new Proposer(openLog, clock, this::admitted, ticker, metrics().recorder(NodeMeter.COMMIT));
        runtime.workers().accept(fresh.worker());
        runInLoop(() -> {
            log = openLog;
            proposer = fresh;
            Ticker leaseClock = new SuspendAwareTicker(ticker, runtime.wallClock());
            right = new LeaderRight(this, openLog::confirmLeadership, leaseClock::nanos, groupOfOne);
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
    public void onEntry(Position position, ByteBuffer header, Payloads payload, Runnable done) {
        if (!queue.putEntry(new Item.Entry(position, header, payload, done))) {
            done.run();
        }
    }

    @Override
    public void onIndex(Position position) {
        Runnable advance = () -> {
            if (!broken && position.index() > applied.index()) {
                applied = position;
            }
        };
        queue.putTask(() -> {
            if (!held.tryHold(new Item.Task(advance))) {
                advance.run();
            }
        });
    }

    @Override
    public void onLeaderReady(long term) {
        queue.putTask(() -> leaderReady(term));
    }

    @Override
    public void onLeaderLost() {
        queue.putTask(this::leaderLost);
    }

    @Override
    public void onLeaderChanged(int leader, long term) {
        listener.onLeaderChanged(group, leader, term);
    }

    @Override
    public void onLogFailed(String reason) {
        queue.putTask(() -> stopBroken(reason));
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
    public long leaderTimeNanos() {
        return leading ? clock.now() : applier.groupTimeNanos();
    }

    @Override
    public long ticker() {
        return ticker.nanos();
    }

    /// From any thread.
    @Override
    public boolean isLeader() {
        return leading;
    }

    @Override
    public void propose(byte[] command, byte[] payload, boolean lasting, OutcomeHandler handler) {
        assert inLoop();
        leaderCommands.propose(command, payload, lasting, handler);
    }

    @Override
    public boolean execute(Runnable task) {
        return queue.putTask(task);
    }

    @Override
    public GroupScope.Timer schedule(long delayNanos, Runnable task) {
        assert inLoop();
        return timers.add(ticker.nanos() + Math.max(0, delayNanos), task);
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
        assert inLoop();
        return right != null && right.mayServe(retry);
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
        assert inLoop();
        checkpoints.request();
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
        execute(() -> {
            if (leading) {
                proposer().tick();
            }
        });
    }

    /// Has the machine answer another replica's request. From any thread.
    CompletableFuture<byte[]> answerReplica(byte[] request) {
        CompletableFuture<byte[]> answer = new CompletableFuture<>();
        replicaResponses.add(answer);
        var _ = answer.whenComplete((_, _) -> replicaResponses.removeIf(CompletableFuture::isDone));
        Executor onLoop = task -> {
            if (broken || !execute(task)) {
                failAsStopped(answer);
            }
        };
        return answer.completeAsync(() -> machine.onReplicaRequest(request), onLoop);
    }

    private void failAsStopped(CompletableFuture<byte[]> response) {
        response.completeExceptionally(new IOException("the replica of group " + group + " has stopped"));
    }

    /// Hands a request to the machine while this node leads.
    ///
    /// @return false when it was not taken
    boolean offerRequest(GroupRequest request) {
        return leading
                && queue.offerRequest(() -> {
                    if (leading) {
                        machine.onRequest(request);
                    } else {
                        passOn(request);
                    }
                });
    }

    /// Takes a batch of an origin; the reply comes once, on any thread.
    void offerBatch(Batch batch, java.util.function.Consumer<BatchReply> reply) {
        Proposer current = proposer;
        if (!leading || current == null) {
            ReplicatedLog open = log;
            int leader = open == null ? 0 : open.leader();
            BatchReply.Kind kind = leader == node ? BatchReply.Kind.BUSY : BatchReply.Kind.NOT_LEADER;
            reply.accept(BatchReply.of(batch, kind, leader));
            return;
        }
        current.offer(batch, reply);
    }

    private Batch admitted(Batch batch) {
        MemoryPressure pressure = listener.memoryPressure();
        if (!listener.hasRoom() || pressure == MemoryPressure.MESSAGES) {
            return Admission.without(batch, command -> machine.storesMessage(command.get(0) & 0xFF));
        }
        return pressure == MemoryPressure.NONE ? batch : Admission.without(batch, machine::addsSubject);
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
        Proposer current = proposer;
        if (current == null) {
            throw new IllegalStateException("group " + group + " made a proposal before its log was open");
        }
        return current;
    }

    /// What must not end while the log is open.
    Stream<Worker> workers() {
        return Stream.ofNullable(proposer).map(Proposer::worker);
    }

    boolean inLoop() {
        return Thread.currentThread() == thread;
    }

    void runInLoop(Runnable task) {
        if (inLoop()) {
            task.run();
        } else {
            queue.putTask(task);
        }
    }

    boolean isBroken() {
        return broken;
    }

    /// Before the log is closed, which waits for every entry: a blocked replica stops without applying those it holds.
    void abandonHeldEntries() {
        execute(() -> {
            if (held.isHolding()) {
                broken = true;
                machine.onStopped();
                leaderLost();
            }
        });
    }

    /// Writes a last checkpoint and stops. The log must be closed already, so that nothing comes any more.
    void close(long timeoutMillis) {
        CountDownLatch written = new CountDownLatch(1);
        boolean asked = queue.putTask(() -> {
            leaderLost();
            if (broken) {
                written.countDown();
            } else {
                checkpoints.writeLast(written::countDown);
            }
        });
        try {
            if (asked && !written.await(timeoutMillis, TimeUnit.MILLISECONDS)) {
                LOG.warn(
                        "[group {}] The final checkpoint timed out after {} ms and was abandoned",
                        group,
                        timeoutMillis);
            }
            queue.putTask(() -> stop(null));
            stopped.await(timeoutMillis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Stops without a checkpoint, and waits for that. The log must be closed already.
    void abort() throws InterruptedException {
        queue.putTask(() -> {
            broken = true;
            try {
                leaderLost();
            } finally {
                stop("the replica is being reopened");
            }
        });
        stopped.await();
    }

    // The loop.

    private void run() {
        thread = Thread.currentThread();
        boolean running = true;
        while (running && stopped.getCount() > 0) {
            running = turn(timers.nanosToNext(ticker.nanos()));
        }
        if (stopped.getCount() > 0) {
            stop("the event loop failed");
        }
    }

    /// Runs one turn on the calling thread, without waiting. For a loop whose thread was not started.
    void step() {
        thread = Thread.currentThread();
        turn(0);
        thread = null;
    }

    /// Nanoseconds until [#step] has work, 0 when it has some now.
    long nanosToNextStep() {
        return queue.isEmpty() ? timers.nanosToNext(ticker.nanos()) : 0;
    }

    /// @return false when the loop cannot continue
    private boolean turn(long waitNanos) {
        int handled = 0;
        try {
            queue.take(items, TURN_ITEMS_MAX, waitNanos);
            while (handled < items.size() && stopped.getCount() > 0) {
                handle(items.get(handled++));
            }
            if (stopped.getCount() == 0) {
                return false;
            }
            finishEntries();
            timers.run(ticker.nanos(), this::runTask);
            releaseHeld();
            leaderCommands.flush();
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            stopBroken("the group's thread was interrupted");
        } catch (Throwable e) {
            LOG.error("[group {}] The event loop failed", group, e);
            stopBroken("the event loop failed: " + e);
        } finally {
            if (handled < items.size()) {
                skip(items.subList(handled, items.size()));
            }
            items.clear();
        }
        return false;
    }

    private void releaseHeld() {
        if (held.isTimedOut()) {
            stopBroken("a damaged record was not repaired within " + HeldEntries.TIMEOUT.toSeconds() + " s");
        }
        for (Item item = held.poll(); item != null; item = held.poll()) {
            process(item);
            finishEntries();
        }
    }

    private void handle(Item item) {
        if (!(item instanceof Item.Entry) || !held.tryHold(item)) {
            process(item);
        }
    }

    private void process(Item item) {
        switch (item) {
            case Item.Entry entry -> {
                try {
                    if (!broken) {
                        applyEntry(entry);
                    }
                } finally {
                    queue.release(entry);
                    entry.applied().run();
                }
            }
            case Item.Task(Runnable run) -> {
                finishEntries();
                runTask(run);
            }
        }
    }

    /// Does what the entries since the last call left to the leader. Their publishers are answered already.
    private void finishEntries() {
        if (!leading) {
            return;
        }
        runTask(machine::carryOutEffects);
        if (!ownResults.isEmpty()) {
            List<EntryApplier.Result> results = ownResults;
            ownResults = new ArrayList<>();
            results.forEach(result -> runTask(() -> proposer().onApplied(result)));
        }
    }

    /// Only apply changes what is replicated, so a task that fails leaves that whole: it is reported, and the loop
    /// goes on with the others.
    private void runTask(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            if (failedTasks++ % REPORTED_EACH == 0) {
                LOG.error("[group {}] A task failed ({} failures so far); continuing", group, failedTasks, e);
            }
        }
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
        hashes.onApplied();
        checkpoints.onApplied(entry.bytes());
        reportHeap(machine.heapBytes());
        if (leading) {
            Proposer current = proposer();
            for (EntryApplier.Result result : results) {
                if (result.origin() == LeaderCommands.ORIGIN) {
                    ownResults.add(result);
                } else {
                    current.onApplied(result);
                }
            }
        }
    }

    private void leaderReady(long term) {
        ReplicatedLog open = log;
        if (open == null || broken || leading || held.isHolding() || !open.isLeaderReady()) {
            return;
        }
        LOG.info("[group {}] Node {} is the leader in term {}", group, node, term);
        clock.start(applier.time());
        leaderCommands.onLeaderReady(term);
        if (right != null) {
            right.onLeaderReady();
        }
        proposer().onLeaderReady();
        leading = true;
        listener.onLeaderChanged(group, node, term);
        machine.onLeaderReady();
    }

    private void leaderLost() {
        if (!leading) {
            return;
        }
        LOG.info("[group {}] Node {} is no longer the leader", group, node);
        leading = false;
        ownResults.clear();
        proposer().onLeaderLost();
        leaderCommands.onLeaderLost();
        if (right != null) {
            right.onLeaderLost();
        }
        machine.onLeaderLost();
    }

    /// Where something is due by age and no entry moves group time, an empty one does. Also notices a leadership that
    /// ended without a word.
    private void scheduleTick() {
        timers.add(ticker.nanos() + TICK_NANOS, () -> {
            scheduleTick();
            ReplicatedLog open = log;
            if (open == null || broken) {
                return;
            }
            if (leading && !open.isLeaderReady()) {
                leaderLost();
            } else if (!leading && open.isLeaderReady()) {
                // What was committed before may still wait in the queue.
                onLeaderReady(open.term());
            }
            hashes.maybeProposeStart();
            boolean quiet = ticker.nanos() - lastEntryTicks >= TICK_NANOS;
            if (leading && quiet && clock.needsTick(applier.time(), machine.nextDueNanos())) {
                proposer().tick();
            }
        });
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
        held.discard();
        if (proposer != null) {
            proposer.stop();
        }
        skip(queue.close());
        replicaResponses.forEach(this::failAsStopped);
        reportHeap(0);
        try {
            machine.close();
        } finally {
            stopped.countDown();
        }
        LOG.debug("[group {}] stopped at entry {}{}", group, applied.index(), reason == null ? "" : ": " + reason);
    }

    /// The log waits for each entry that it has handed over, also when it closes.
    private static void skip(Iterable<Item> unhandled) {
        for (Item item : unhandled) {
            if (item instanceof Item.Entry entry) {
                entry.applied().run();
            }
        }
    }
}
