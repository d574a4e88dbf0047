package dev.stationmaster.engine.contract;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
/// The kinds of things that a cluster stores, and what backup, definitions, scaling and node replacement do with each.
/// Definitions are applied in this order.

public enum StoredKind {
    SCHEMA("schema", "schemas", Location.DATABASE, Scope.BACKUP_AND_DEFINITIONS),
    EXCHANGE("exchange", "exchanges", Location.INSIDE_STREAM, Scope.BACKUP_AND_DEFINITIONS),
    /// The declaration of an AMQP queue. Its messages are in a [#STATION].
    QUEUE("queue", "queues", Location.INSIDE_STREAM, Scope.BACKUP_AND_DEFINITIONS),
    STATION("station", "stations", Location.OWN_STREAMS, Scope.BACKUP_AND_DEFINITIONS),
    STREAM("stream", "streams", Location.OWN_STREAMS, Scope.BACKUP_AND_DEFINITIONS),
    BUCKET("bucket", "buckets", Location.OWN_STREAMS, Scope.BACKUP_AND_DEFINITIONS),
    OBJECT_STORE("object store", "object stores", Location.OWN_STREAMS, Scope.BACKUP_AND_DEFINITIONS),
    BINDING("binding", "bindings", Location.INSIDE_STREAM, Scope.BACKUP_AND_DEFINITIONS),
    USER("user", "users", Location.DATABASE, Scope.BACKUP_AND_DEFINITIONS),
    /// The station of an AMQP queue that is exclusive, or auto-delete and not durable. It ends with its clients.
    TEMPORARY_QUEUE("temporary queue", "temporary queues", Location.OWN_STREAMS, Scope.NONE),
    /// A stream with MQTT sessions, retained messages or the AMQP topology.
    INTERNAL_STREAM("internal stream", "internal streams", Location.OWN_STREAMS, Scope.BACKUP),
    /// A consumer group, or a durable or named JetStream consumer. Definitions have its order and retry settings.
    CONSUMER("consumer", "consumers", Location.INSIDE_STREAM, Scope.BACKUP_AND_DEFINITIONS),
    SCHEDULE("schedule", "schedules", Location.INSIDE_STREAM, Scope.BACKUP),
    DEAD_LETTER("dead letter", "dead letters", Location.DATABASE, Scope.BACKUP),
    /// Also the Slack integration.
    WEBHOOK("webhook", "webhooks", Location.DATABASE, Scope.BACKUP),
    /// The settings of the cluster, and the tags and recording modes of stations.
    SETTING("setting", "settings", Location.DATABASE, Scope.BACKUP);

    /// Where the things of a kind are stored.
    public enum Location {
        /// Each has streams of its own, and is an item of the [Inventory].
        OWN_STREAMS,
        /// In the streams of another kind, with which they are replicated, moved and lost.
        INSIDE_STREAM,
        DATABASE
    }

    private enum Scope {
        NONE,
        BACKUP,
        BACKUP_AND_DEFINITIONS
    }

    private static final Pattern BUCKET_NAME = Pattern.compile("[A-Za-z0-9_-]{1,200}");

    private final String label;
    private final String plural;
    private final Location location;
    private final Scope scope;

    StoredKind(String label, String plural, Location location, Scope scope) {
        this.label = label;
        this.plural = plural;
        this.location = location;
        this.scope = scope;
    }

    /// The kind of a name in a [StationsReply]. Only the [Inventory] can tell a temporary queue from a station.
    public static StoredKind ofName(String name) {
        if (StationsReply.isInternal(name)) {
            return INTERNAL_STREAM;
        }
        return Stream.of(BUCKET, OBJECT_STORE)
                .filter(kind -> name.startsWith(kind.namePrefix())
                        && BUCKET_NAME
                                .matcher(name.substring(kind.namePrefix().length()))
                                .matches())
                .findFirst()
                .orElse(StationsReply.isStream(name) ? STREAM : STATION);
    }

    /// In the order in which they are applied.
    public static List<StoredKind> inDefinitions() {
        return Stream.of(values()).filter(StoredKind::isInDefinitions).toList();
    }

    /// What precedes a thing's own name in a [StationsReply], such as `stream:KV_`.
    public String namePrefix() {
        return switch (this) {
            case STREAM, INTERNAL_STREAM -> StationsReply.STREAM;
            case BUCKET -> StationsReply.STREAM + "KV_";
            case OBJECT_STORE -> StationsReply.STREAM + "OBJ_";
            default -> "";
        };
    }

    /// In lower case, such as `object store`.
    public String label() {
        return label;
    }

    public String plural() {
        return plural;
    }

    public Location location() {
        return location;
    }

    public boolean isBackedUp() {
        return scope != Scope.NONE;
    }

    public boolean isInDefinitions() {
        return scope == Scope.BACKUP_AND_DEFINITIONS;
    }

    /// Whether users set its replicas. The brokers raise those of internal streams, and a temporary queue keeps one.
    public boolean hasChosenReplicas() {
        return location == Location.OWN_STREAMS && isInDefinitions();
    }
}
