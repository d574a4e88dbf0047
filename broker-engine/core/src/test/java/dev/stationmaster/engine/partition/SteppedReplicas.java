package dev.stationmaster.engine.partition;

import dev.stationmaster.engine.group.FeatureLevel;
import dev.stationmaster.engine.group.GroupMachine;
import dev.stationmaster.engine.group.GroupRequest;
import dev.stationmaster.engine.group.GroupScope;
import dev.stationmaster.engine.group.RepairStatus;
import dev.stationmaster.engine.group.ReplicaHealth;
import dev.stationmaster.engine.replication.CommandCodec;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.OutcomeHandler;
import dev.stationmaster.engine.replication.PartitionCommand;
import dev.stationmaster.engine.storage.DamagedRecordException;
import dev.stationmaster.engine.time.TimeCorrection;
import dev.stationmaster.metadata.TestOwnership;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// Followers of one data group with real files, run in the calling thread on a manual clock. As on a group loop, a
/// replica holds entries while its machine is blocked, and is reopened when apply needs a damaged record.
final class SteppedReplicas implements AutoCloseable {
    static final Duration SCRUB_INTERVAL = Duration.ofSeconds(4);

    private record Task(long due, long order, Runnable work) {}

    private record Entry(PartitionCommand command, long timeNanos) {}

    private final PriorityQueue<Task> tasks =
            new PriorityQueue<>(Comparator.comparingLong(Task::due).thenComparingLong(Task::order));
    private final List<Entry> log = new ArrayList<>();
    private final List<Replica> replicas = new ArrayList<>();
    private long now = 1_000_000_000L;
    private long order;

    SteppedReplicas(Path base, int count) {
        for (int node = 1; node <= count; node++) {
            replicas.add(new Replica(node, base.resolve("node-" + node)));
        }
        replicas.forEach(Replica::open);
    }

    Replica node(int node) {
        return replicas.get(node - 1);
    }

    long now() {
        return now;
    }

    /// Each entry is a microsecond younger than the one before.
    void commit(PartitionCommand command) {
        now += 1000;
        log.add(new Entry(command, now));
        replicas.forEach(Replica::apply);
    }

    void advance(Duration time) {
        long end = now + time.toNanos();
        while (!tasks.isEmpty() && tasks.peek().due() <= end) {
            Task task = tasks.remove();
            now = Math.max(now, task.due());
            task.work().run();
            replicas.forEach(Replica::apply);
        }
        now = end;
    }

    /// Writes checkpoints and reopens all replicas, which empties their write buffers, and lets the first scrub end.
    void restartAll() {
        replicas.forEach(Replica::checkpoint);
        replicas.forEach(Replica::open);
        advance(Duration.ofSeconds(1));
    }

    @Override
    public void close() {
        replicas.forEach(replica -> replica.machine.close());
    }

    final class Replica implements GroupScope {
        final Path directory;
        final List<Outcome> outcomes = new ArrayList<>();
        final List<String> snapshotRequests = new ArrayList<>();
        boolean reachable = true;
        int reopened;
        private final int node;
        private final ReplicaHealth health = new ReplicaHealth();
        private GroupMachine machine;
        private byte[] image;
        private int imageEntries;

        private Replica(int node, Path directory) {
            this.node = node;
            this.directory = directory;
        }

        PartitionView stream(String name) {
            return ((Partitions) machine).named(name);
        }

        void correctTime(TimeCorrection correction) {
            machine.correctTime(correction);
        }

        RepairStatus status() {
            return health.status();
        }

        byte[] answer(byte[] request) {
            return machine.onReplicaRequest(request);
        }

        byte[] checkpoint() {
            try {
                ByteArrayOutputStream bytes = new ByteArrayOutputStream();
                machine.writeImage(new DataOutputStream(bytes));
                machine.onCheckpointDurable();
                image = bytes.toByteArray();
                imageEntries = outcomes.size();
                return image;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        void open() {
            if (machine != null) {
                machine.close();
            }
            outcomes.subList(imageEntries, outcomes.size()).clear();
            machine = DataMachine.factory(RecordingSide.Deaf::new, SCRUB_INTERVAL)
                    .create(this, TestOwnership.of(directory));
            try {
                if (image == null) {
                    machine.startEmpty();
                } else {
                    machine.restore(new DataInputStream(new ByteArrayInputStream(image)));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private void apply() {
            while (outcomes.size() < log.size() && !machine.isApplyBlocked()) {
                Entry entry = log.get(outcomes.size());
                try {
                    Outcome outcome = machine.apply(
                            ByteBuffer.wrap(CommandCodec.header(entry.command())),
                            ByteBuffer.wrap(CommandCodec.payload(entry.command())),
                            entry.timeNanos(),
                            outcomes.size());
                    machine.endOfEntry();
                    if (entry.timeNanos() >= machine.nextDueNanos()) {
                        machine.expire(entry.timeNanos());
                    }
                    outcomes.add(outcome);
                } catch (DamagedRecordException e) {
                    health.addNeededRecord(e.streamId(), e.sequence());
                    reopen(e.getMessage());
                }
            }
        }

        @Override
        public void reopen(String reason) {
            if (++reopened > 10) {
                throw new AssertionError("node " + node + " is reopened again and again: " + reason);
            }
            open();
        }

        @Override
        public long appliedIndex() {
            return outcomes.size() - 1L;
        }

        @Override
        public GroupId group() {
            return new GroupId("r3-1");
        }

        @Override
        public int node() {
            return node;
        }

        @Override
        public long groupTimeNanos() {
            return outcomes.isEmpty() ? 0 : log.get(outcomes.size() - 1).timeNanos();
        }

        @Override
        public long leaderTimeNanos() {
            return groupTimeNanos();
        }

        @Override
        public long ticker() {
            return now;
        }

        @Override
        public boolean isLeader() {
            return false;
        }

        @Override
        public boolean execute(Runnable task) {
            schedule(0, task);
            return true;
        }

        @Override
        public GroupScope.Timer schedule(long delayNanos, Runnable work) {
            Task task = new Task(now + delayNanos, order++, work);
            tasks.add(task);
            return () -> tasks.remove(task);
        }

        @Override
        public List<Integer> peers() {
            return IntStream.rangeClosed(1, replicas.size())
                    .filter(peer -> peer != node)
                    .boxed()
                    .toList();
        }

        @Override
        public void askReplica(int peer, byte[] request, Consumer<byte[]> reply) {
            Replica other = replicas.get(peer - 1);
            schedule(1_000_000, () -> reply.accept(reachable && other.reachable ? other.answer(request) : null));
        }

        @Override
        public ReplicaHealth health() {
            return health;
        }

        @Override
        public FeatureLevel features() {
            return new FeatureLevel();
        }

        @Override
        public void requestCheckpoint() {}

        @Override
        public void requestSnapshot(String reason) {
            snapshotRequests.add(reason);
        }

        @Override
        public void propose(byte[] command, byte[] payload, boolean lasting, OutcomeHandler handler) {
            throw new AssertionError("a follower proposes");
        }

        @Override
        public boolean mayServe(Runnable retry) {
            return false;
        }

        @Override
        public void passOn(GroupRequest request) {
            throw new AssertionError("a follower has a request");
        }

        @Override
        public void handOver(int to, Consumer<Boolean> done) {
            throw new AssertionError("a follower hands leadership over");
        }
    }
}
