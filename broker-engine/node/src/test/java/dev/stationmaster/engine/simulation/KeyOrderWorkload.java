package dev.stationmaster.engine.simulation;

import dev.stationmaster.engine.group.GroupRequest;
import dev.stationmaster.engine.jsapi.AckSubject;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.partition.PartitionView;
import dev.stationmaster.engine.replication.PartitionCommand;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;

/// The [OrderedGroup]s of a simulation and their workers. Each stream has a group that pulls, and
/// [SimulatedStream#ACKED]
/// also a queue.
final class KeyOrderWorkload {
    private static final int WORKERS = 3;

    /// How long a leader waits for a dead letter that was resolved before it could see it.
    private static final long UNSEEN_DEAD_LETTER_NANOS = 300 * Timeline.SECOND;

    private final Timeline timeline;
    private final Cluster cluster;
    private final Map<String, OrderedGroup> groups = new LinkedHashMap<>();
    private final Map<String, OrderedWorker> workersByInbox = new LinkedHashMap<>();

    /// The simulation, as clients see it.
    interface Cluster {
        boolean hasFaults();

        void send(SimulatedStream stream, GroupRequest request);

        /// An up-to-date replica; null while there is none.
        PartitionView find(SimulatedStream stream);

        /// Lets time pass at once on all nodes.
        void suspend(long nanos);
    }

    /// A leader at the moment of a delivery.
    ///
    /// @param leadership names the node, the Raft group and the term
    /// @param ticks of its monotonic clock
    /// @param applied its streams by name, which contain only committed entries
    record Sender(int node, String leadership, long ticks, Function<String, PartitionView> applied) {}

    /// @param streams empty in a scenario without ordered groups
    KeyOrderWorkload(Timeline timeline, Cluster cluster, List<SimulatedStream> streams) {
        this.timeline = timeline;
        this.cluster = cluster;
        for (SimulatedStream stream : streams) {
            add(new OrderedGroup(timeline, "by-key-" + stream.id(), stream, false));
            if (stream == SimulatedStream.ACKED) {
                add(new OrderedGroup(timeline, "queue", stream, true));
            }
        }
    }

    private void add(OrderedGroup group) {
        groups.put(group.name, group);
        for (int number = 1; number <= WORKERS; number++) {
            OrderedWorker worker = new OrderedWorker(timeline, this, group, number);
            workersByInbox.put(worker.inbox, worker);
        }
    }

    List<PartitionCommand> createCommands() {
        return groups.values().stream().map(OrderedGroup::createCommand).toList();
    }

    void start() {
        workersByInbox.values().forEach(OrderedWorker::start);
    }

    /// Null for a consumer of another workload.
    OrderedGroup group(String name) {
        return groups.get(name);
    }

    boolean isSubscribed(String subject) {
        return workersByInbox.containsKey(subject);
    }

    /// A leader sends a delivery or a status to a worker, which may never receive it.
    void onSent(Sender sender, String inbox, Message message, SimulatedNetwork network) {
        OrderedWorker worker = workersByInbox.get(inbox);
        if (message.hasReply()) {
            worker.group.checker.onDeliverySent(sender, AckSubject.parse(message.reply()), message.subject());
        }
        network.send(sender.node, SimulatedNetwork.CLIENTS, () -> worker.onReceived(message));
    }

    boolean hasFaults() {
        return cluster.hasFaults();
    }

    void send(SimulatedStream stream, GroupRequest request) {
        cluster.send(stream, request);
    }

    /// Skips the time for which a leader may hold the key of a resolved dead letter.
    void onFaultsEnded() {
        timeline.after(4 * Timeline.SECOND, () -> {
            if (groups.values().stream().anyMatch(this::holdsKey)) {
                timeline.note(0, "a key is still held; five minutes pass");
                cluster.suspend(UNSEEN_DEAD_LETTER_NANOS);
            }
            onFaultsEnded();
        });
    }

    private boolean holdsKey(OrderedGroup group) {
        PartitionView stream = cluster.find(group.stream);
        return stream != null && !stream.consumer(group.name).heldKeys().isEmpty();
    }

    /// The first group that has a backlog or holds a key, as text; null when there is none.
    String firstUnfinished() {
        return groups.values().stream()
                .map(group -> group.checker.describeUnfinished(cluster.find(group.stream)))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    void checkNothingIsLost() {
        groups.values().forEach(group -> group.checker.checkNothingIsLost(cluster.find(group.stream)));
    }

    /// How often each case happened.
    Map<KeyOrderChecker.Case, Long> cases() {
        Map<KeyOrderChecker.Case, Long> totals = new TreeMap<>();
        groups.values()
                .forEach(group -> group.checker.cases.forEach((kind, count) -> totals.merge(kind, count, Long::sum)));
        return totals;
    }
}
