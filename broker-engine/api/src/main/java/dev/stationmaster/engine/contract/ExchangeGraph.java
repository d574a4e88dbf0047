package dev.stationmaster.engine.contract;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A bounded part of the AMQP exchanges, queues and bindings of one virtual host, as one user may see them. Both ends
/// of each edge are listed. The default exchange has the name `""`.
///
/// @param vhosts the virtual hosts in which the user can see a declared exchange or queue, and `/`
/// @param exchangesOmitted exchanges that match but are beyond the limit
/// @param queuesOmitted queues that match but are beyond the limit
/// @param silentNodes nodes that did not respond; counts and rates are then lower bounds
public record ExchangeGraph(
        String vhost,
        List<String> vhosts,
        List<ExchangeInfo> exchanges,
        List<QueueInfo> queues,
        List<ExchangeEdge> edges,
        int exchangesOmitted,
        int queuesOmitted,
        List<Integer> silentNodes) {
    public static final String DEFAULT_VHOST = "/";

    /// How the default exchange is written where an empty name would be unclear. No other can have this name.
    public static final String DEFAULT_EXCHANGE = "amq.default";

    /// An exchange with its traffic.
    ///
    /// @param type `direct`, `fanout`, `topic`, `headers` or [#MISSING]
    /// @param traffic null if the user may not read the exchange
    /// @param edgesOmitted its edges that the filter or the limit leaves out
    public record ExchangeInfo(
            String name,
            String type,
            boolean durable,
            boolean autoDelete,
            boolean internal,
            @Nullable ExchangeTraffic traffic,
            int edgesOmitted) {
        /// The type of an alternate or dead-letter exchange that does not exist.
        public static final String MISSING = "missing";

        /// Whether the broker provides it.
        public boolean builtIn() {
            return name.isEmpty() || name.startsWith("amq.");
        }
    }

    /// Sums over the nodes, each since its start. A message counts as unroutable on the exchange that it was
    /// published to.
    ///
    /// @param received messages that were published or routed to the exchange
    /// @param perSecond of `received`, over the last seconds
    /// @param dropped unroutable messages whose publisher was not notified
    /// @param returned unroutable messages whose publisher was notified
    /// @param lastUnroutableMillis since 1970; null if there was none
    /// @param lastUnroutableKey null if there was none, or if it names a queue that the user may not read
    public record ExchangeTraffic(
            long received,
            double perSecond,
            long dropped,
            long returned,
            @Nullable Long lastUnroutableMillis,
            @Nullable String lastUnroutableKey) {}

    /// A queue with its backlog.
    ///
    /// @param temporary whether it is exclusive or auto-delete
    /// @param consumers AMQP consumers on the nodes that are reachable
    /// @param waiting messages that are not delivered yet; null if unknown
    /// @param unacknowledged null if unknown
    public record QueueInfo(
            String name,
            String station,
            String group,
            boolean temporary,
            int consumers,
            @Nullable Long waiting,
            @Nullable Long unacknowledged) {
        public QueueInfo withBacklog(long waitingCount, long unacknowledgedCount) {
            return new QueueInfo(name, station, group, temporary, consumers, waitingCount, unacknowledgedCount);
        }
    }

    /// All bindings between two ends, or another way by which messages get from one to the other.
    ///
    /// @param kind [#TO_QUEUE], [#TO_EXCHANGE], [#ALTERNATE] or [#DEAD_LETTER]
    /// @param keys of the first bindings; for a headers exchange, their arguments
    /// @param bindings how many there are; 0 for the default exchange and the other kinds
    /// @param perSecond null if unknown, as for dead letters
    public record ExchangeEdge(
            String kind,
            String from,
            String to,
            List<String> keys,
            int bindings,
            @Nullable Double perSecond) {
        public static final String TO_QUEUE = "queue";
        public static final String TO_EXCHANGE = "exchange";

        /// From an exchange to the one that gets what none of its bindings matches.
        public static final String ALTERNATE = "alternate";

        /// From a queue to its dead-letter exchange. `keys` has the routing key, if the queue replaces it.
        public static final String DEAD_LETTER = "dead-letter";

        public ExchangeEdge {
            keys = List.copyOf(keys);
        }
    }

    public ExchangeGraph {
        vhosts = List.copyOf(vhosts);
        exchanges = List.copyOf(exchanges);
        queues = List.copyOf(queues);
        edges = List.copyOf(edges);
        silentNodes = List.copyOf(silentNodes);
    }

    public Optional<ExchangeInfo> exchange(String name) {
        return exchanges.stream()
                .filter(exchange -> exchange.name().equals(name))
                .findFirst();
    }

    public ExchangeGraph withQueues(List<QueueInfo> changed) {
        return new ExchangeGraph(
                vhost, vhosts, exchanges, changed, edges, exchangesOmitted, queuesOmitted, silentNodes);
    }
}
