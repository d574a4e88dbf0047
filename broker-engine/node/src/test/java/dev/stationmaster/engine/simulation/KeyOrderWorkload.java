package dev.stationmaster.engine.simulation;

import dev.stationmaster.engine.group.GroupRequest;
import dev.stationmaster.engine.jsapi.AckSubject;
import dev.stationmaster.engine.jsapi.QueueRequest;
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
/// [SimulatedStream#ACKED] also a queue.
final class KeyOrderWorkload {
    private static final int WORKERS = 3;

    private final Timeline timeline;
    private final Cluster cluster;
    private final SimulatedExchange exchange;
    private final Map<String, OrderedGroup> groups = new LinkedHashMap<>();
    private final Map<String, OrderedWorker> workersByInbox = new LinkedHashMap<>();

    /// The simulation, as clients see it.
    interface Cluster {
        boolean hasFaults();

        void send(SimulatedStream stream, GroupRequest request);

        /// A replica of the stream, once all have caught up.
        PartitionView find(SimulatedStream stream);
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
        this.exchange = new SimulatedExchange(timeline, this);
        for (SimulatedStream stream : streams) {
            add(new OrderedGroup(timeline, "by-key-" + stream.id(), stream, List.of(), true));
            if (stream == SimulatedStream.ACKED) {
                add(new OrderedGroup(timeline, "queue", stream, OrderedGroup.QUEUE_POLICIES, true));
            }
        }
    }

    void addEvictingQueues() {
        add(new OrderedGroup(timeline, "queue", SimulatedStream.ACKED, OrderedGroup.EVICTING_POLICIES, true));
        add(new OrderedGroup(timeline, "unordered", SimulatedStream.ACKED, OrderedGroup.EVICTING_POLICIES, false));
    }

    private void add(OrderedGroup group) {
        groups.put(group.name, group);
        for (int number = 1; number <= WORKERS; number++) {
            OrderedWorker worker = new OrderedWorker(timeline, this, group, number);
            workersByInbox.put(worker.inbox, worker);
        }
    }

    boolean isEmpty() {
        return groups.isEmpty();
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
        return workersByInbox.containsKey(subject) || subject.startsWith(QueueRequest.EVICTED_PREFIX);
    }

    /// A leader sends a delivery or a status to a worker, which may never receive it.
    void onSent(Sender sender, String inbox, Message message, SimulatedNetwork network) {
        if (inbox.startsWith(QueueRequest.EVICTED_PREFIX)) {
            AckSubject evicted = AckSubject.parse(message.reply());
            group(evicted.consumer()).checker.onEvictionSent(evicted.sequence());
            network.send(sender.node, SimulatedNetwork.CLIENTS, () -> exchange.onEvicted(message));
            return;
        }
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
