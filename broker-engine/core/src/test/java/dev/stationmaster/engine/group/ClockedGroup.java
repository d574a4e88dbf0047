package dev.stationmaster.engine.group;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.partition.DataMachine;
import dev.stationmaster.engine.partition.Effect;
import dev.stationmaster.engine.partition.LeaderSide;
import dev.stationmaster.engine.partition.PartitionView;
import dev.stationmaster.engine.partition.Partitions;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.LogReplica.Position;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.PartitionCommand;
import dev.stationmaster.engine.replication.ReplicatedLog;
import dev.stationmaster.engine.simulation.disk.SimulatedDisk;
import dev.stationmaster.metadata.TestOwnership;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/// A data group that node 1 leads, without threads, under clocks that the test sets. Its log commits at once.
final class ClockedGroup {
    private static final GroupId GROUP = new GroupId("r1-1");
    private static final Duration STEP = Duration.ofMillis(50);

    /// The true time.
    Instant now = Instant.parse("2030-06-01T20:00:00Z");

    Duration ownError = Duration.ZERO;
    final Map<Integer, Duration> peerErrors = new TreeMap<>();
    boolean connected = true;
    boolean refusesNextEntry;
    final FeatureLevel features = new FeatureLevel();
    BiFunction<GroupScope, Partitions, LeaderSide> leaderSide = (_, _) -> new IdleLeader();
    ClusterClock clock;
    final List<ReplicatedLog.Proposal> entries = new ArrayList<>();

    final SimulatedDisk disk = new SimulatedDisk();
    Duration scrubInterval = NodeConfig.Timeouts.DEFAULT.scrubInterval();

    /// The tasks that the loop has handed to other threads. The test runs them.
    final ArrayDeque<Runnable> background = new ArrayDeque<>();

    private final Checkpointer checkpointer = new Checkpointer();
    private long ticks;
    private GroupLoop loop;
    private Partitions streams;

    /// Starts from the last checkpoint, and replays the log.
    void start() {
        GroupRuntime runtime =
                new GroupRuntime(() -> ticks, () -> now.plus(ownError), _ -> {}, (_, task) -> background.add(task));
        clock = new ClusterClock(
                PeerClocks.rpc(node -> connected ? Optional.of(now.plus(peerErrors.get(node))) : Optional.empty()),
                () -> List.copyOf(peerErrors.keySet()),
                runtime.ticker(),
                runtime.wallClock());
        GroupMachine.Factory machine = DataMachine.factory(
                (scope, partitions) -> {
                    streams = partitions;
                    return leaderSide.apply(scope, partitions);
                },
                scrubInterval);
        loop = new GroupLoop(
                GROUP, 1, true, TestOwnership.of(disk.mount(() -> {})), machine, checkpointer, new Host(), runtime);
        loop.restore();
        for (int index = 0; index < entries.size(); index++) {
            deliver(index, () -> {});
        }
        loop.attach(new Log());
        while (!loop.isLeader()) {
            loop.step();
        }
    }

    void checkpoint() {
        var _ = loop.withNextCheckpoint(index -> index);
        drain();
    }

    void run(Duration duration) {
        for (long left = duration.dividedBy(STEP); left > 0; left--) {
            suspend(STEP, true);
            clock.turn();
            drain();
        }
    }

    void suspend(Duration duration, boolean monotonicClockRuns) {
        now = now.plus(duration);
        ticks += monotonicClockRuns ? duration.toNanos() : 0;
    }

    Outcome commit(PartitionCommand command) {
        List<Outcome> outcome = new ArrayList<>();
        loop.execute(() -> loop.propose(command, outcome::add));
        drain();
        for (int step = 0; step < 100 && outcome.isEmpty(); step++) {
            run(STEP);
        }
        return outcome.getFirst();
    }

    PartitionView stream() {
        return streams.named("S");
    }

    GroupScope scope() {
        return loop;
    }

    void request(GroupRequest request) {
        loop.offerRequest(request);
        drain();
    }

    void drain() {
        do {
            loop.step();
            try {
                if (loop.proposer().hasWork()) {
                    loop.proposer().step();
                }
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
            if (checkpointer.hasWork()) {
                checkpointer.step();
            }
        } while (loop.nanosToNextStep() == 0);
    }

    private void deliver(int index, Runnable done) {
        ReplicatedLog.Proposal entry = entries.get(index);
        loop.onEntry(new Position(1, index), ByteBuffer.wrap(entry.header()), entry.payload(), done);
    }

    private final class Log implements ReplicatedLog {
        @Override
        public void propose(Proposal entry) {
            if (refusesNextEntry) {
                refusesNextEntry = false;
                entry.done().accept(Proposed.NOT_NOW);
            } else {
                entries.add(entry);
                deliver(entries.size() - 1, () -> entry.done().accept(Proposed.APPLIED));
            }
        }

        @Override
        public GroupId group() {
            return GROUP;
        }

        @Override
        public void confirmLeadership(Consumer<Boolean> answer) {
            answer.accept(true);
        }

        @Override
        public int leader() {
            return 1;
        }

        @Override
        public long term() {
            return 1;
        }

        @Override
        public boolean isLeaderReady() {
            return true;
        }

        @Override
        public boolean transferLeadership(int node, long timeoutMillis) {
            return false;
        }

        @Override
        public void forgetUpTo(long index) {}

        @Override
        public long neededByFollowers() {
            return Long.MAX_VALUE;
        }

        @Override
        public Status status() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void closeBroken(String reason) {}
    }

    private final class Host implements LoopListener {
        private final ReplicaHealth health = new ReplicaHealth();

        @Override
        public ClusterClock clock(GroupRuntime runtime) {
            return clock;
        }

        @Override
        public FeatureLevel features() {
            return features;
        }

        @Override
        public void onBroken(GroupId group, String reason) {
            throw new AssertionError(reason);
        }

        @Override
        public void onLeaderChanged(GroupId group, int node, long term) {}

        @Override
        public void onPassedOn(GroupRequest request) {}

        @Override
        public boolean hasRoom() {
            return true;
        }

        @Override
        public List<Integer> peers() {
            return List.of();
        }

        @Override
        public CompletableFuture<byte[]> askReplica(int node, byte[] request) {
            return new CompletableFuture<>();
        }

        @Override
        public ReplicaHealth health() {
            return health;
        }

        @Override
        public void onSnapshotNeeded(String reason) {}
    }

    private static final class IdleLeader implements LeaderSide {
        @Override
        public void onLeaderReady() {}

        @Override
        public void onLeaderLost() {}

        @Override
        public void carryOut(Effect effect) {}

        @Override
        public void onRequest(GroupRequest request) {}
    }
}
