package dev.stationmaster.engine.deadletter;

import dev.stationmaster.engine.group.FeatureLevel;
import dev.stationmaster.engine.group.GroupRequest;
import dev.stationmaster.engine.group.GroupScope;
import dev.stationmaster.engine.group.ReplicaHealth;
import dev.stationmaster.engine.replication.CommandCodec;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.OutcomeHandler;
import dev.stationmaster.engine.replication.PartitionCommand;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/// A group of which only the outbox matters: what was told to be done. Tasks run at once, on the thread that brings
/// them.
final class OutboxOfTest implements GroupScope {
    private final ReplicaHealth health = new ReplicaHealth();
    private final FeatureLevel features = new FeatureLevel();
    final List<Long> done = new CopyOnWriteArrayList<>();

    /// The sequences whose dead letters were recorded as discarded.
    final List<Long> discarded = new CopyOnWriteArrayList<>();

    /// The most ids in one command.
    final AtomicInteger idsMax = new AtomicInteger();

    /// How many of the next proposals are refused.
    final AtomicInteger refusals = new AtomicInteger();

    @Override
    public void propose(PartitionCommand command, OutcomeHandler handler) {
        int refused = refusals.getAndUpdate(left -> Math.max(0, left - 1));
        if (refused > 0) {
            // Of every other one nobody knows whether it was taken.
            handler.onOutcome(new Outcome.Unknown(refused % 2 == 0, "as the test wants it"));
            return;
        }
        if (command instanceof PartitionCommand.ResolveDeadLetters resolve) {
            resolve.ranges().forEach(range -> discarded.add(range.first()));
            handler.onOutcome(Outcome.Done.EMPTY);
            return;
        }
        long[] ids = ((PartitionCommand.OutboxDone) command).outboxIds();
        idsMax.accumulateAndGet(ids.length, Math::max);
        for (long id : ids) {
            done.add(id);
        }
        handler.onOutcome(Outcome.Done.EMPTY);
    }

    @Override
    public void proposeUnflushed(PartitionCommand command, OutcomeHandler handler) {
        propose(command, handler);
    }

    @Override
    public boolean execute(Runnable task) {
        task.run();
        return true;
    }

    @Override
    public GroupScope.Timer schedule(long delayNanos, Runnable task) {
        task.run();
        return () -> {};
    }

    @Override
    public GroupId group() {
        return new GroupId("r1-1");
    }

    @Override
    public long groupTimeNanos() {
        return 0;
    }

    @Override
    public long leaderTimeNanos() {
        return 0;
    }

    @Override
    public long ticker() {
        return 0;
    }

    @Override
    public void passOn(GroupRequest request) {}

    @Override
    public boolean mayServe(Runnable retry) {
        return true;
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
    public void requestCheckpoint() {}

    @Override
    public void requestSnapshot(String reason) {}

    @Override
    public void reopen(String reason) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long appliedIndex() {
        return -1;
    }
}
