package dev.stationmaster.engine.delivery;

import dev.stationmaster.engine.consumer.ConsumerConfig;
import dev.stationmaster.engine.consumer.ConsumerProgress;
import dev.stationmaster.engine.error.JetStreamError;
import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.group.FeatureLevel;
import dev.stationmaster.engine.group.GroupRequest;
import dev.stationmaster.engine.group.GroupScope;
import dev.stationmaster.engine.group.ReplicaHealth;
import dev.stationmaster.engine.partition.Effect;
import dev.stationmaster.engine.partition.LeaderSide;
import dev.stationmaster.engine.partition.MessageReader;
import dev.stationmaster.engine.partition.Partition;
import dev.stationmaster.engine.partition.PartitionView;
import dev.stationmaster.engine.partition.Partitions;
import dev.stationmaster.engine.partition.Prefetcher;
import dev.stationmaster.engine.replication.CommandCodec;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.OutcomeHandler;
import dev.stationmaster.engine.replication.PartitionCommand;
import dev.stationmaster.engine.stream.StreamConfig;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.function.Consumer;

/// A group of one that replicates nothing: commands are applied by [#run], time moves by [#advance].
public final class FakeGroup implements GroupScope, Partitions {
    private final ReplicaHealth health = new ReplicaHealth();
    private final FeatureLevel features = new FeatureLevel();

    private record Proposal(PartitionCommand command, OutcomeHandler handler) {}

    private static final class Task implements GroupScope.Timer {
        final long at;
        final long order;
        final Runnable work;
        boolean cancelled;

        Task(long at, long order, Runnable work) {
            this.at = at;
            this.order = order;
            this.work = work;
        }

        @Override
        public void cancel() {
            cancelled = true;
        }
    }

    public static final long START = 1_700_000_000_000_000_000L;

    public final TreeMap<String, FakePartition> partitions = new TreeMap<>();
    public final List<PartitionCommand> applied = new ArrayList<>();
    public final List<String> passedOn = new ArrayList<>();

    /// Those that a power cut may undo.
    public final List<PartitionCommand> unflushed = new ArrayList<>();

    public boolean serving = true;
    public boolean outboxFull;
    public boolean checkpointRequested;

    /// What is proposed now hears at once that it was not taken, before the outcomes of what is under way.
    public boolean refusing;

    private final ArrayDeque<Proposal> proposals = new ArrayDeque<>();
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private final ArrayDeque<Runnable> interruptions = new ArrayDeque<>();
    private final List<Runnable> retries = new ArrayList<>();
    private final PriorityQueue<Task> timers =
            new PriorityQueue<>(Comparator.<Task>comparingLong(t -> t.at).thenComparingLong(t -> t.order));
    private long ticks = 1_000_000_000L;
    private long order;
    private long nextId = 1;
    private long nextOutbox = 1;
    private LeaderSide side;

    /// For a stream that has no cold messages.
    public static MessageReader readerOf(PartitionView stream) {
        return new Prefetcher(new FakeGroup()).ascending(stream, List::of, () -> {});
    }

    public void lead(LeaderSide leader) {
        side = leader;
        leader.onLeaderReady();
        run();
    }

    public void abdicate() {
        List<Proposal> lost = List.copyOf(proposals);
        proposals.clear();
        lost.forEach(proposal -> proposal.handler().onOutcome(new Outcome.Unknown(true, "the lead is lost")));
        proposals.clear();
        side.onLeaderLost();
        timers.clear();
        tasks.clear();
    }

    public FakePartition create(StreamConfig config) {
        FakePartition partition = new FakePartition(nextId++, config, leaderTimeNanos());
        partitions.put(config.name(), partition);
        if (side != null) {
            side.carryOut(new Effect.StreamChanged(partition));
        }
        return partition;
    }

    public void store(String stream, String subject, byte[] headers, String payload) {
        FakePartition partition = partitions.get(stream);
        long sequence = partition.append(leaderTimeNanos(), subject, headers, payload.getBytes());
        side.carryOut(new Effect.MessagesStored(partition, sequence, sequence));
        run();
    }

    /// Applies what was proposed and runs what was handed to the loop, until nothing is left.
    public void run() {
        while (!proposals.isEmpty() || !tasks.isEmpty()) {
            if (!tasks.isEmpty()) {
                tasks.removeFirst().run();
                if (!interruptions.isEmpty()) {
                    interruptions.removeFirst().run();
                }
                continue;
            }
            Proposal proposal = proposals.removeFirst();
            proposal.handler().onOutcome(apply(proposal.command()));
        }
    }

    /// Runs the action between the loop's next task and the one after it.
    void afterNextTask(Runnable action) {
        interruptions.add(action);
    }

    /// Refuses the oldest proposal instead of applying it.
    public void refuseNext(JetStreamError error) {
        proposals.removeFirst().handler().onOutcome(new Outcome.Refused(error));
    }

    public void advance(long millis) {
        long target = ticks + millis * 1_000_000;
        while (!timers.isEmpty() && timers.peek().at <= target) {
            Task task = timers.remove();
            ticks = Math.max(ticks, task.at);
            if (!task.cancelled) {
                task.work.run();
                run();
            }
        }
        ticks = target;
    }

    public void confirmRight() {
        serving = true;
        runRetries();
    }

    /// Runs what waits for a confirmation of leadership. Without [#serving] it is one that took too long for a lease.
    public void runRetries() {
        List<Runnable> waiting = List.copyOf(retries);
        retries.clear();
        waiting.forEach(Runnable::run);
        run();
    }

    private Outcome apply(PartitionCommand command) {
        applied.add(command);
        FakePartition partition = partitions.values().stream()
                .filter(item -> item.streamId() == command.streamId())
                .findFirst()
                .orElse(null);
        switch (command) {
            case PartitionCommand.PutConsumer put -> {
                partition.put(put.config(), leaderTimeNanos());
                side.carryOut(new Effect.ConsumerPut(partition, put.consumer()));
            }
            case PartitionCommand.DeleteConsumer delete -> {
                partition.consumers.remove(delete.consumer());
                side.carryOut(new Effect.ConsumerDeleted(partition, delete.consumer()));
            }
            case PartitionCommand.DeleteMarkedConsumer delete -> {
                var consumer = partition.consumer(delete.consumer());
                if (consumer != null && !consumer.config().mark().equals(delete.mark())) {
                    return new Outcome.Refused(JetStreamErrors.CONSUMER_NAME_ALREADY_IN_USE);
                }
                partition.consumers.remove(delete.consumer());
                side.carryOut(new Effect.ConsumerDeleted(partition, delete.consumer()));
            }
            case PartitionCommand.MoveConsumer move -> {
                byte[] before = partition.consumers.get(move.consumer()).moveTo(move.position());
                side.carryOut(new Effect.ConsumerMoved(partition, move.consumer()));
                return new Outcome.Done(before);
            }
            case PartitionCommand.Progress progress when partition.consumer(progress.consumer()) == null -> {}
            case PartitionCommand.Progress progress ->
                partition.apply(progress.consumer(), progress.progress(), exhausted -> {
                    var message = partition.load(exhausted.sequence());
                    if (message != null && outboxFull) {
                        side.carryOut(new Effect.OutboxFull(
                                partition,
                                new Partition.ExhaustedMessage(
                                        progress.consumer(), exhausted.deliveries(), exhausted.reason(), message)));
                        return false;
                    }
                    if (message != null) {
                        LeaderSide.DeadLetter letter = new LeaderSide.DeadLetter(
                                nextOutbox++,
                                progress.consumer(),
                                exhausted.deliveries(),
                                exhausted.reason(),
                                leaderTimeNanos(),
                                message);
                        side.carryOut(new Effect.DeadLettered(partition, letter));
                    }
                    return true;
                });
            case PartitionCommand.SkipMessages skip -> partition.skip(skip.consumer(), skip.ranges());
            case PartitionCommand.SkipLost(var _, String consumer, long sequence) ->
                partition.skip(consumer, List.of(new ConsumerProgress.Range(sequence, sequence)));
            case PartitionCommand.PurgeStream purge -> {
                long count = partition.purge(purge.filter(), purge.beforeSequence(), purge.keep());
                side.carryOut(new Effect.StreamChanged(partition));
                return new Outcome.Done(ByteBuffer.allocate(8).putLong(count).array());
            }
            case PartitionCommand.DeleteMessage delete -> {
                partition.remove(delete.sequence());
                side.carryOut(new Effect.StreamChanged(partition));
            }
            default -> {}
        }
        return Outcome.Done.EMPTY;
    }

    public ConsumerConfig configOf(String stream, String consumer) {
        return partitions.get(stream).consumer(consumer).config();
    }

    @Override
    public GroupId group() {
        return new GroupId("r1-1");
    }

    @Override
    public long groupTimeNanos() {
        return leaderTimeNanos();
    }

    @Override
    public long leaderTimeNanos() {
        return START + ticks;
    }

    @Override
    public long ticker() {
        return ticks;
    }

    @Override
    public Collection<? extends PartitionView> all() {
        return partitions.values();
    }

    @Override
    public PartitionView named(String streamName) {
        return partitions.get(streamName);
    }

    @Override
    public void propose(PartitionCommand command, OutcomeHandler handler) {
        if (refusing) {
            handler.onOutcome(new Outcome.Unknown(false, "refused by the test"));
            return;
        }
        proposals.addLast(new Proposal(command, handler));
    }

    @Override
    public void proposeUnflushed(PartitionCommand command, OutcomeHandler handler) {
        unflushed.add(command);
        propose(command, handler);
    }

    @Override
    public boolean execute(Runnable task) {
        tasks.addLast(task);
        return true;
    }

    @Override
    public GroupScope.Timer schedule(long delayNanos, Runnable task) {
        Task timer = new Task(ticks + delayNanos, order++, task);
        timers.add(timer);
        return timer;
    }

    @Override
    public void passOn(GroupRequest request) {
        passedOn.add(request.message().subject());
    }

    @Override
    public boolean mayServe(Runnable retry) {
        if (!serving) {
            retries.add(retry);
        }
        return serving;
    }

    @Override
    public int node() {
        return 1;
    }

    @Override
    public boolean isLeader() {
        return true;
    }

    @Override
    public void propose(byte[] command, byte[] payload, boolean lasting, OutcomeHandler handler) {
        PartitionCommand read = CommandCodec.read(ByteBuffer.wrap(command), ByteBuffer.wrap(payload));
        if (lasting) {
            propose(read, handler);
        } else {
            proposeUnflushed(read, handler);
        }
    }

    @Override
    public void handOver(int to, Consumer<Boolean> done) {
        done.accept(true);
    }

    @Override
    public long lastEntry(PartitionView stream) {
        return 0;
    }

    @Override
    public List<Integer> peers() {
        return List.of();
    }

    @Override
    public void askReplica(int node, byte[] request, Consumer<byte[]> reply) {
        reply.accept(null);
    }

    @Override
    public FeatureLevel features() {
        return features;
    }

    @Override
    public ReplicaHealth health() {
        return health;
    }

    @Override
    public void requestCheckpoint() {
        checkpointRequested = true;
    }

    @Override
    public void requestSnapshot(String reason) {}

    @Override
    public void reopen(String reason) {
        throw new AssertionError("the replica is reopened: " + reason);
    }

    @Override
    public long appliedIndex() {
        return -1;
    }

    @Override
    public boolean isMoving(long streamId) {
        return false;
    }

    @Override
    public boolean isArriving(long streamId) {
        return false;
    }
}
