package dev.stationmaster.gateway.contract;

import dev.stationmaster.engine.contract.ExchangeGraph;
import dev.stationmaster.engine.contract.StationsReply;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// `GET /api/console/attention`: the problems that need attention, the worst first. The health of the nodes is in
/// [ClusterView].
///
/// @param items the first few of each kind
/// @param more by kind, how many further items the limit cut off
/// @param unchecked the checks that could not be completed, such as [#CHECK_GROUPS]; unless this is empty, an empty
///     list of items does not mean that there are no problems
public record AttentionView(List<Item> items, Map<String, Integer> more, List<String> unchecked) {
    /// Retention is about to remove `count` messages that a group has not read.
    public static final String EXPIRING_BACKLOG = "expiring-backlog";

    /// A group lost `count` unread messages, some of them recently.
    public static final String REMOVED_UNREAD = "removed-unread";

    /// A schema rejected `count` messages, the latest within the last minutes.
    public static final String SCHEMA_REJECTIONS = "schema-rejections";

    /// An AMQP exchange dropped `count` messages that matched no queue, the latest within the last hour.
    public static final String DROPPED_MESSAGES = "dropped-messages";

    /// A group with a lag of `count` makes no progress.
    public static final String STUCK_GROUP = "stuck-group";

    /// The nodes refused `count` connections, the latest within the last minutes.
    public static final String REFUSED_CLIENTS = "refused-clients";

    /// A station has `count` dead letters, and the latest is new.
    public static final String DEAD_LETTERS = "dead-letters";

    /// A group is being consumed, but its lag of `count` grows or is old.
    public static final String LAGGING_GROUP = "lagging-group";

    /// The failure of one node would stop some of `count` stations, which have one replica.
    public static final String SINGLE_REPLICA = "single-replica";

    public static final String CRITICAL = "critical";
    public static final String WARNING = "warning";
    public static final String INFO = "info";

    public static final String CHECK_GROUPS = "groups";
    public static final String CHECK_SCHEMAS = "schemas";
    public static final String CHECK_CONNECTIONS = "connections";
    public static final String CHECK_DEAD_LETTERS = "dead-letters";
    public static final String CHECK_REPLICAS = "replicas";
    public static final String CHECK_EXCHANGES = "exchanges";

    /// What a client knows when it cannot ask the gateway.
    public static final AttentionView UNKNOWN = new AttentionView(
            List.of(),
            Map.of(),
            List.of(
                    CHECK_GROUPS,
                    CHECK_SCHEMAS,
                    CHECK_CONNECTIONS,
                    CHECK_DEAD_LETTERS,
                    CHECK_REPLICAS,
                    CHECK_EXCHANGES));

    private static final Set<String> GROUP_KINDS = Set.of(EXPIRING_BACKLOG, REMOVED_UNREAD, STUCK_GROUP, LAGGING_GROUP);

    /// One problem. Strings and lists that do not apply to its kind are empty.
    ///
    /// @param kind such as [#STUCK_GROUP]; later releases may add others, for which a client shows `text`
    /// @param severity [#CRITICAL], [#WARNING] or [#INFO]
    /// @param text the problem in English
    /// @param count as its kind describes
    /// @param latestMillis when it last occurred, since 1970; null for a group, whose problem is a state
    /// @param dismissible whether the caller may hide it until it occurs again
    /// @param diagnosis of the group
    /// @param client the producer of the latest rejected message, or the address of the latest refused client
    /// @param user of the latest refused client, if that user exists
    /// @param reason of the latest dead letter or refusal, shortened
    /// @param stations the first few of those with one replica
    /// @param nodes that hold those stations
    /// @param exchange that dropped messages; null for the other kinds
    public record Item(
            String kind,
            String severity,
            String text,
            long count,
            @Nullable Long latestMillis,
            boolean dismissible,
            String station,
            String group,
            @Nullable Diagnosis diagnosis,
            String schema,
            String client,
            String user,
            String reason,
            List<String> stations,
            List<Integer> nodes,
            @Nullable DroppingExchange exchange) {

        public Item {
            stations = List.copyOf(stations);
            nodes = List.copyOf(nodes);
        }

        /// Without an exchange.
        public Item(
                String kind,
                String severity,
                String text,
                long count,
                @Nullable Long latestMillis,
                boolean dismissible,
                String station,
                String group,
                @Nullable Diagnosis diagnosis,
                String schema,
                String client,
                String user,
                String reason,
                List<String> stations,
                List<Integer> nodes) {
            this(
                    kind,
                    severity,
                    text,
                    count,
                    latestMillis,
                    dismissible,
                    station,
                    group,
                    diagnosis,
                    schema,
                    client,
                    user,
                    reason,
                    stations,
                    nodes,
                    null);
        }

        public static Builder builder(String kind, String severity, String text) {
            return new Builder(kind, severity, text);
        }

        /// Builds an [Item].
        public static final class Builder {
            private final String kind;
            private final String severity;
            private final String text;
            private long count;
            private @Nullable Long latestMillis;
            private boolean dismissible;
            private String station = "";
            private String group = "";
            private @Nullable Diagnosis diagnosis;
            private String schema = "";
            private String client = "";
            private String user = "";
            private String reason = "";
            private List<String> stations = List.of();
            private List<Integer> nodes = List.of();
            private @Nullable DroppingExchange exchange;

            private Builder(String kind, String severity, String text) {
                this.kind = kind;
                this.severity = severity;
                this.text = text;
            }

            public Builder count(long value) {
                count = value;
                return this;
            }

            public Builder latestMillis(long value) {
                latestMillis = value;
                return this;
            }

            public Builder dismissible(boolean value) {
                dismissible = value;
                return this;
            }

            public Builder station(String value) {
                station = value;
                return this;
            }

            public Builder group(String value) {
                group = value;
                return this;
            }

            public Builder diagnosis(Diagnosis value) {
                diagnosis = value;
                return this;
            }

            public Builder schema(String value) {
                schema = value;
                return this;
            }

            public Builder client(String value) {
                client = value;
                return this;
            }

            public Builder user(String value) {
                user = value;
                return this;
            }

            public Builder reason(String value) {
                reason = value;
                return this;
            }

            public Builder stations(List<String> value) {
                stations = value;
                return this;
            }

            public Builder nodes(List<Integer> value) {
                nodes = value;
                return this;
            }

            public Builder exchange(DroppingExchange value) {
                exchange = value;
                return this;
            }

            public Item build() {
                return new Item(
                        kind,
                        severity,
                        text,
                        count,
                        latestMillis,
                        dismissible,
                        station,
                        group,
                        diagnosis,
                        schema,
                        client,
                        user,
                        reason,
                        stations,
                        nodes,
                        exchange);
            }
        }
    }

    /// The AMQP exchange of an item.
    ///
    /// @param name `""` for the default exchange
    /// @param routingKey of the latest dropped message; null if it names a queue that the caller may not read
    /// @param sinceMillis of the first drop after an hour without any
    public record DroppingExchange(
            String vhost, String name, @Nullable String routingKey, long sinceMillis) {}

    /// `POST /api/console/attention/dismiss`: hides an item from all users until its problem occurs again.
    ///
    /// @param station of the item; null or `""` if it has none
    /// @param vhost of the item's exchange; null for `/`
    /// @param exchange of the item; null or `""` for the default exchange, or if it has none
    public record Dismissal(
            String kind,
            @Nullable String station,
            @Nullable String vhost,
            @Nullable String exchange) {
        public Dismissal(String kind, @Nullable String station) {
            this(kind, station, null, null);
        }

        public static Dismissal of(Item item) {
            DroppingExchange dropping = item.exchange();
            return dropping == null
                    ? new Dismissal(item.kind(), item.station())
                    : new Dismissal(item.kind(), item.station(), dropping.vhost(), dropping.name());
        }

        public boolean matches(Item item) {
            DroppingExchange dropping = item.exchange();
            String name = exchange == null || exchange.equals(ExchangeGraph.DEFAULT_EXCHANGE) ? "" : exchange;
            return item.kind().equals(kind)
                    && item.station().equals(StationsReply.nameOf(Objects.requireNonNullElse(station, "")))
                    && (dropping == null
                            || (dropping.name().equals(name)
                                    && dropping.vhost()
                                            .equals(Objects.requireNonNullElse(vhost, ExchangeGraph.DEFAULT_VHOST))));
        }
    }

    public AttentionView {
        items = List.copyOf(items);
        more = Map.copyOf(more);
        unchecked = List.copyOf(unchecked);
    }

    /// Whether the items of this kind are consumer groups.
    public static boolean isAboutGroups(String kind) {
        return GROUP_KINDS.contains(kind);
    }

    /// The number of problems, including those that are cut off.
    public int total() {
        return items.size() + more.values().stream().mapToInt(Integer::intValue).sum();
    }

    /// The number of consumer groups among them. A group has at most one item.
    public int groupCount() {
        long listed = items.stream().filter(item -> isAboutGroups(item.kind())).count();
        return (int) listed
                + GROUP_KINDS.stream()
                        .mapToInt(kind -> more.getOrDefault(kind, 0))
                        .sum();
    }

    /// How many items of its kind are cut off after this one; 0 unless it is the last that is listed.
    public int moreAfter(int index) {
        String kind = items.get(index).kind();
        boolean isLast =
                items.stream().skip(index + 1L).noneMatch(item -> item.kind().equals(kind));
        return isLast ? more.getOrDefault(kind, 0) : 0;
    }
}
