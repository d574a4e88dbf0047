package dev.stationmaster.gateway.contract;

import dev.stationmaster.engine.contract.DataLoss;
import dev.stationmaster.engine.contract.ExchangeGraph;
import dev.stationmaster.engine.contract.StationsReply;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// `GET /api/console/attention`: the problems that need attention, the worst first.
///
/// @param items the first few of each kind
/// @param more by kind, how many further items the limit cut off
/// @param unchecked the checks that could not be completed, such as [#CHECK_GROUPS]; unless this is empty, an empty
///     list of items does not mean that there are no problems
/// @param expected the marks that keep problems off the list
public record AttentionView(
        List<Item> items, Map<String, Integer> more, List<String> unchecked, List<Expected> expected) {
    /// No replica has an intact copy of `count` messages.
    public static final String LOST_MESSAGES = DataLoss.LOST_MESSAGES;

    /// `count` partitions or streams were lost with a disk, and restarted empty.
    public static final String RECREATED_STREAMS = DataLoss.RECREATED_STREAMS;

    /// A replica differed from the others and was replaced, and its files are still kept.
    public static final String DIVERGED_REPLICA = "diverged-replica";

    /// `count` Raft groups have no quorum.
    public static final String QUORUM_LOST = "quorum-lost";

    public static final String NODE_DOWN = "node-down";
    public static final String NODE_DEGRADED = "node-degraded";

    /// PostgreSQL is unavailable, or has the schema of another release.
    public static final String DATABASE = "database";

    /// PostgreSQL responds, but refuses statements of the gateway or of `nodes`.
    public static final String DATABASE_UNWRITABLE = "database-unwritable";

    /// Retention is about to remove `count` messages that a group has not read.
    public static final String EXPIRING_BACKLOG = "expiring-backlog";

    /// A group lost `count` unread messages; purges, deletions and resets do not count.
    public static final String REMOVED_UNREAD = "removed-unread";

    /// The last member of a group deleted it with `destroy()`, which last dropped `count` unread messages.
    public static final String DROPPED_BACKLOG = "dropped-backlog";

    /// A schema rejected `count` messages, the latest within the last minutes.
    public static final String SCHEMA_REJECTIONS = "schema-rejections";

    /// An AMQP exchange dropped `count` messages that matched no queue, the latest within the last hour.
    public static final String DROPPED_MESSAGES = "dropped-messages";

    /// `count` AMQP routes of a queue pass no messages, because their users were deleted or lost the right.
    public static final String STOPPED_ROUTE = "stopped-route";

    /// A running job with `count` items left makes no progress, for `reason`.
    public static final String STALLED_JOB = "stalled-job";

    /// A group with a lag of `count` makes no progress.
    public static final String STUCK_GROUP = "stuck-group";

    /// The nodes refused `count` connections or requests of one service, the latest within the last minutes.
    public static final String REFUSED_CLIENTS = "refused-clients";

    /// The nodes denied `count` publishes of one service that its user may not send, the latest within the last
    /// minutes.
    public static final String DENIED_PUBLISHES = "denied-publishes";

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
    public static final String CHECK_MEMBERS = "members";
    public static final String CHECK_CLIENTS = "clients";
    public static final String CHECK_PUBLISHERS = "publishers";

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
                    CHECK_EXCHANGES,
                    CHECK_MEMBERS,
                    CHECK_CLIENTS,
                    CHECK_PUBLISHERS));

    private static final Set<String> LOSS_KINDS =
            Set.of(LOST_MESSAGES, RECREATED_STREAMS, DIVERGED_REPLICA, REMOVED_UNREAD, DROPPED_BACKLOG);
    private static final Set<String> GROUP_KINDS = Set.of(EXPIRING_BACKLOG, REMOVED_UNREAD, STUCK_GROUP, LAGGING_GROUP);

    /// One problem. Strings and lists that do not apply to its kind are empty.
    ///
    /// @param kind such as [#STUCK_GROUP]; later releases may add others, for which a client shows `text`
    /// @param severity [#CRITICAL], [#WARNING] or [#INFO]
    /// @param text the problem in English
    /// @param count as its kind describes
    /// @param latestMillis when it last occurred, since 1970; null if the problem is a state
    /// @param dismissible whether the caller may hide it until it occurs again
    /// @param diagnosis of the group
    /// @param client the producer of the latest rejected message, or the address of the latest refused client
    /// @param user of the latest refused client, if that user exists
    /// @param reason of the latest dead letter or refusal, shortened
    /// @param stations the first few of those with one replica or a loss
    /// @param nodes that the problem is about, or that hold those stations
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
            @Nullable DroppingExchange exchange,
            Details details) {

        public Item {
            stations = List.copyOf(stations);
            nodes = List.copyOf(nodes);
            // A gateway of an earlier release omits it.
            details = Objects.requireNonNullElse(details, Details.of(station, group, exchange));
        }

        /// Without `details`.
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
                List<Integer> nodes,
                @Nullable DroppingExchange exchange) {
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
                    exchange,
                    Details.of(station, group, exchange));
        }

        public Item withDetails(Details next) {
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
                    exchange,
                    next);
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
            private @Nullable String subject;
            private @Nullable Long sinceMillis;
            private String remedy = "";
            private List<String> command = List.of();
            private @Nullable Service service;
            private @Nullable MessagePosition message;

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

            /// The default names the exchange, the group or the station.
            public Builder subject(String value) {
                subject = value;
                return this;
            }

            /// @param value 0 if it is not recorded
            public Builder sinceMillis(long value) {
                sinceMillis = value == 0 ? null : (Long) value;
                return this;
            }

            public Builder remedy(String sentence, String... arguments) {
                remedy = sentence;
                command = List.of(arguments);
                return this;
            }

            public Builder service(Service value) {
                service = value;
                return this;
            }

            public Builder message(int partition, long sequence) {
                message = new MessagePosition(partition, sequence);
                return this;
            }

            public Item build() {
                String named =
                        subject == null ? Details.of(station, group, exchange).subject() : subject;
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
                        exchange,
                        new Details("", named, sinceMillis, remedy, command, false, service, message));
            }
        }
    }

    /// What every kind of item has.
    ///
    /// @param check that found it, as in `unchecked`
    /// @param subject what it is about, such as `orders/billing` or `node-3`; `""` for the whole cluster
    /// @param sinceMillis when it began, since 1970; null if that is not recorded
    /// @param remedy what to do, in English
    /// @param command the arguments of a `stationmaster` command that helps; may be empty
    /// @param expectable whether the caller may mark it as expected
    /// @param service that is at fault; null if the problem names none
    /// @param message of the item's station that keeps failing; null if the problem names none
    public record Details(
            String check,
            String subject,
            @Nullable Long sinceMillis,
            String remedy,
            List<String> command,
            boolean expectable,
            @Nullable Service service,
            @Nullable MessagePosition message) {
        public Details {
            command = List.copyOf(command);
        }

        /// Without a service and a message.
        public Details(
                String check,
                String subject,
                @Nullable Long sinceMillis,
                String remedy,
                List<String> command,
                boolean expectable) {
            this(check, subject, sinceMillis, remedy, command, expectable, null, null);
        }

        private static Details of(String station, String group, @Nullable DroppingExchange exchange) {
            String subject = exchange == null ? subjectOf(station, group) : exchange.vhost() + ":" + exchange.name();
            return new Details("", subject, null, "", List.of(), false);
        }
    }

    /// Where a message is stored in its station.
    public record MessagePosition(int partition, long sequence) {}

    /// The clients that a problem is about.
    ///
    /// @param name what its instances have in common, or a description of a client without a name
    /// @param instances the first few names of its connections; empty if they have none
    /// @param protocol `nats`, `sdk`, `mqtt`, `amqp` or `grpc`
    public record Service(String name, List<String> instances, String protocol) {
        public Service {
            instances = List.copyOf(instances);
        }
    }

    /// Keeps one kind of problem of one subject off the list and out of notifications, until the mark is removed.
    ///
    /// @param kind of an item, or [#ANY_KIND]
    /// @param subject as in [Details]
    /// @param station of the item; `""` if it has none
    public record Expected(String kind, String subject, String station) {
        /// Every problem of `station` and of its groups.
        public static final String ANY_KIND = "any";

        public Expected {
            kind = Objects.requireNonNullElse(kind, "");
            station = Objects.requireNonNullElse(station, "");
            subject = Objects.requireNonNullElse(subject, station);
        }

        public static Expected of(Item item) {
            return new Expected(item.kind(), item.details().subject(), item.station());
        }

        public boolean covers(String itemKind, String itemSubject, String itemStation) {
            return station.equals(itemStation)
                    && (kind.equals(ANY_KIND) || (kind.equals(itemKind) && subject.equals(itemSubject)));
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
    /// @param subject as in [Details]; null for all items that the other fields select
    public record Dismissal(
            String kind,
            @Nullable String station,
            @Nullable String vhost,
            @Nullable String exchange,
            @Nullable String subject) {
        public Dismissal(String kind, @Nullable String station, @Nullable String vhost, @Nullable String exchange) {
            this(kind, station, vhost, exchange, null);
        }

        public Dismissal(String kind, @Nullable String station) {
            this(kind, station, null, null);
        }

        public static Dismissal of(Item item) {
            DroppingExchange dropping = item.exchange();
            return dropping == null
                    ? new Dismissal(
                            item.kind(),
                            item.station(),
                            null,
                            null,
                            item.details().subject())
                    : new Dismissal(item.kind(), item.station(), dropping.vhost(), dropping.name());
        }

        public boolean matches(Item item) {
            if (subject != null) {
                return item.kind().equals(kind) && item.details().subject().equals(subject);
            }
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
        // A gateway of an earlier release omits it.
        expected = List.copyOf(Objects.requireNonNullElse(expected, List.of()));
    }

    /// Without marks.
    public AttentionView(List<Item> items, Map<String, Integer> more, List<String> unchecked) {
        this(items, more, unchecked, List.of());
    }

    /// The subject of a station's or a group's problem.
    ///
    /// @param group `""` for the station
    public static String subjectOf(String station, String group) {
        return group.isEmpty() ? station : station + "/" + group;
    }

    /// Whether the items of this kind report lost messages, and stay until a user acts on them.
    public static boolean isLoss(String kind) {
        return LOSS_KINDS.contains(kind);
    }

    /// Whether nothing but items of severity [#INFO] is listed, and every check was completed.
    public boolean hasNoAlarm() {
        return unchecked.isEmpty()
                && items.stream().allMatch(item -> item.severity().equals(INFO));
    }

    /// Whether the items of this kind are consumer groups.
    public static boolean isAboutGroups(String kind) {
        return GROUP_KINDS.contains(kind);
    }

    /// The number of problems, including those that are cut off.
    public int total() {
        return items.size() + more.values().stream().mapToInt(Integer::intValue).sum();
    }

    /// The number of consumer groups among them. A group that is cut off counts once for each of its items.
    public int groupCount() {
        long listed = items.stream()
                .filter(item -> isAboutGroups(item.kind()))
                .map(item -> item.details().subject())
                .distinct()
                .count();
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
