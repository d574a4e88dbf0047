package dev.stationmaster.gateway.contract;

import dev.stationmaster.engine.contract.AmqpDefinitions.BindingDefinition;
import dev.stationmaster.engine.contract.AmqpDefinitions.ExchangeDefinition;
import dev.stationmaster.engine.contract.AmqpDefinitions.QueueDefinition;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What a cluster stores, without messages and secrets: the content of a definitions file. A
/// field that is null keeps its current value, or gets the default.
///
/// @param groupsUnknownIn the stations whose groups an export lacks, because a partition had no leader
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
        @Nullable List<BindingDefinition> bindings,
        @Nullable List<GroupDefinition> groups,
        @Nullable List<String> groupsUnknownIn) {
    /// Of definitions that have only stations, schemas and users.
    public static final int FORMAT_VERSION = 1;

    /// Of definitions with other kinds, which releases that read only version 1 would ignore.
    private static final int FORMAT_VERSION_KINDS = 2;

    /// Of definitions with virtual hosts, exchange arguments, auto-delete queues or passwords, which a reader of
    /// version 2 would ignore.
    private static final int FORMAT_VERSION_VHOSTS = 3;

    /// Of definitions with consumer groups.
    public static final int FORMAT_VERSION_MAX = 4;

    /// Without consumer groups. New code uses [#builder].
    public ClusterDefinitions(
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
        this(
                formatVersion,
                stations,
                schemas,
                users,
                streams,
                buckets,
                objectStores,
                exchanges,
                queues,
                bindings,
                null,
                null);
    }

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

    /// With the format version raised to 3 or 4 if the content needs it, so that an earlier gateway refuses it.
    public ClusterDefinitions withRequiredVersion() {
        boolean needsVhosts = Stream.of(
                        entries(users).map(UserDefinition::password),
                        entries(exchanges).map(ExchangeDefinition::vhost),
                        entries(exchanges).map(ExchangeDefinition::arguments),
                        entries(queues).map(QueueDefinition::vhost),
                        entries(queues).map(QueueDefinition::autoDelete),
                        entries(bindings).map(BindingDefinition::vhost))
                .anyMatch(values -> values.anyMatch(Objects::nonNull));
        int required = entries(groups).findAny().isPresent() || groupsUnknownIn != null
                ? FORMAT_VERSION_MAX
                : needsVhosts ? FORMAT_VERSION_VHOSTS : 0;
        return required > 0 && (formatVersion == null || formatVersion < required)
                ? new ClusterDefinitions(
                        required,
                        stations,
                        schemas,
                        users,
                        streams,
                        buckets,
                        objectStores,
                        exchanges,
                        queues,
                        bindings,
                        groups,
                        groupsUnknownIn)
                : this;
    }

    private static <T> Stream<T> entries(@Nullable List<T> list) {
        return list == null ? Stream.empty() : list.stream().filter(Objects::nonNull);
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
        private List<GroupDefinition> groups = List.of();
        private List<String> groupsUnknownIn = List.of();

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

        public Builder groups(List<GroupDefinition> value) {
            groups = List.copyOf(value);
            return this;
        }

        public Builder groupsUnknownIn(List<String> value) {
            groupsUnknownIn = List.copyOf(value);
            return this;
        }

        public ClusterDefinitions build() {
            ClusterDefinitions definitions =
                    Stream.of(streams, buckets, objectStores, exchanges, queues, bindings, groups, groupsUnknownIn)
                                    .allMatch(List::isEmpty)
                            ? new ClusterDefinitions(FORMAT_VERSION, stations, schemas, users)
                            : new ClusterDefinitions(
                                    FORMAT_VERSION_KINDS,
                                    stations,
                                    schemas,
                                    users,
                                    streams,
                                    buckets,
                                    objectStores,
                                    exchanges,
                                    queues,
                                    bindings,
                                    groups.isEmpty() ? null : groups,
                                    groupsUnknownIn.isEmpty() ? null : groupsUnknownIn);
            return definitions.withRequiredVersion();
        }
    }

    /// The order and retry settings of a consumer group; the fields are those of [GroupChange].
    ///
    /// @param station as elsewhere in the API, such as `orders` or `stream:EVENTS`
    /// @param name `amqp` for the group of an AMQP queue
    public record GroupDefinition(
            @Nullable String station,
            @Nullable String name,
            @Nullable String orderBy,
            @Nullable String onDeadLetter,
            @Nullable String retryBackoff) {}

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
    /// @param password for a user that has none yet; never exported
    public record UserDefinition(
            @Nullable String name,
            @Nullable UserKind kind,
            @Nullable String description,
            @Nullable Boolean fullAccess,
            @Nullable Role role,
            @Nullable String password) {
        public UserDefinition(
                @Nullable String name,
                @Nullable UserKind kind,
                @Nullable String description,
                @Nullable Boolean fullAccess,
                @Nullable Role role) {
            this(name, kind, description, fullAccess, role, null);
        }

        public static Builder builder(String name) {
            return new Builder(name);
        }

        public static final class Builder {
            private final String name;
            private @Nullable UserKind kind;
            private @Nullable String description;
            private @Nullable Boolean fullAccess;
            private @Nullable Role role;
            private @Nullable String password;

            private Builder(String name) {
                this.name = name;
            }

            public Builder kind(@Nullable UserKind value) {
                kind = value;
                return this;
            }

            public Builder description(@Nullable String value) {
                description = value;
                return this;
            }

            public Builder fullAccess(@Nullable Boolean value) {
                fullAccess = value;
                return this;
            }

            public Builder role(@Nullable Role value) {
                role = value;
                return this;
            }

            public Builder password(@Nullable String value) {
                password = value;
                return this;
            }

            public UserDefinition build() {
                return new UserDefinition(name, kind, description, fullAccess, role, password);
            }
        }
    }
}
