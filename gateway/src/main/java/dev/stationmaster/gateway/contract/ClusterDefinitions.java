package dev.stationmaster.gateway.contract;

import dev.stationmaster.engine.contract.AmqpDefinitions.BindingDefinition;
import dev.stationmaster.engine.contract.AmqpDefinitions.ExchangeDefinition;
import dev.stationmaster.engine.contract.AmqpDefinitions.QueueDefinition;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What a cluster stores, without messages and secrets: the content of a definitions file. A
/// field that is null keeps its current value, or gets the default.
public record ClusterDefinitions(
        @Nullable Integer formatVersion,
        @Nullable List<StationDefinition> stations,
        @Nullable List<SchemaDefinition> schemas,
        @Nullable List<UserDefinition> users,
        @Nullable List<StreamDefinition> streams,
        @Nullable List<StreamDefinition> buckets,
        @Nullable List<StreamDefinition> objectStores,
        @Nullable List<ExchangeDefinition> exchanges,
        @Nullable List<QueueDefinition> queues,
        @Nullable List<BindingDefinition> bindings) {
    /// Of definitions that have only stations, schemas and users.
    public static final int FORMAT_VERSION = 1;

    /// Of definitions with other kinds, which releases that read only version 1 would ignore.
    public static final int FORMAT_VERSION_MAX = 2;

    public ClusterDefinitions(
            @Nullable Integer formatVersion,
            @Nullable List<StationDefinition> stations,
            @Nullable List<SchemaDefinition> schemas,
            @Nullable List<UserDefinition> users) {
        this(formatVersion, stations, schemas, users, null, null, null, null, null, null);
    }

    public static Builder builder() {
        return new Builder();
    }

    /// Builds definitions of the lowest format version that can hold them.
    public static final class Builder {
        private List<StationDefinition> stations = List.of();
        private List<SchemaDefinition> schemas = List.of();
        private List<UserDefinition> users = List.of();
        private List<StreamDefinition> streams = List.of();
        private List<StreamDefinition> buckets = List.of();
        private List<StreamDefinition> objectStores = List.of();
        private List<ExchangeDefinition> exchanges = List.of();
        private List<QueueDefinition> queues = List.of();
        private List<BindingDefinition> bindings = List.of();

        private Builder() {}

        public Builder stations(List<StationDefinition> value) {
            stations = List.copyOf(value);
            return this;
        }

        public Builder schemas(List<SchemaDefinition> value) {
            schemas = List.copyOf(value);
            return this;
        }

        public Builder users(List<UserDefinition> value) {
            users = List.copyOf(value);
            return this;
        }

        public Builder streams(List<StreamDefinition> value) {
            streams = List.copyOf(value);
            return this;
        }

        public Builder buckets(List<StreamDefinition> value) {
            buckets = List.copyOf(value);
            return this;
        }

        public Builder objectStores(List<StreamDefinition> value) {
            objectStores = List.copyOf(value);
            return this;
        }

        public Builder exchanges(List<ExchangeDefinition> value) {
            exchanges = List.copyOf(value);
            return this;
        }

        public Builder queues(List<QueueDefinition> value) {
            queues = List.copyOf(value);
            return this;
        }

        public Builder bindings(List<BindingDefinition> value) {
            bindings = List.copyOf(value);
            return this;
        }

        public ClusterDefinitions build() {
            return Stream.of(streams, buckets, objectStores, exchanges, queues, bindings)
                            .allMatch(List::isEmpty)
                    ? new ClusterDefinitions(FORMAT_VERSION, stations, schemas, users)
                    : new ClusterDefinitions(
                            FORMAT_VERSION_MAX,
                            stations,
                            schemas,
                            users,
                            streams,
                            buckets,
                            objectStores,
                            exchanges,
                            queues,
                            bindings);
        }
    }

    /// A plain stream, a key-value bucket or an object store.
    ///
    /// @param name of a bucket or object store without the prefix of its stream
    /// @param config fields of the JetStream configuration of its stream
    public record StreamDefinition(
            @Nullable String name, @Nullable Map<String, Object> config) {}

    /// The fields are those of [StationRequest] and [StationSchema].
    public record StationDefinition(
            @Nullable String name,
            @Nullable Integer partitions,
            @Nullable Integer replicas,
            @Nullable String storage,
            @Nullable String retentionType,
            @Nullable Long retentionValue,
            @Nullable Long idempotencyWindowMillis,
            @Nullable Boolean dlsPoison,
            @Nullable Boolean dlsSchemaverse,
            @Nullable String dlsStation,
            @Nullable String schema,
            @Nullable Boolean enforced,
            @Nullable List<String> tags) {}

    /// The active version of a schema; the fields are those of [SchemaRequest].
    public record SchemaDefinition(
            @Nullable String name,
            @Nullable String kind,
            @Nullable SchemaRule rule,
            @Nullable String message,
            @Nullable String text) {}

    /// @param fullAccess true for a user without a role
    public record UserDefinition(
            @Nullable String name,
            @Nullable UserKind kind,
            @Nullable String description,
            @Nullable Boolean fullAccess,
            @Nullable Role role) {}
}
