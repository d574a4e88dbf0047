package dev.stationmaster.gateway.contract;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The stations, schemas and users of a cluster without messages and secrets: the content of a definitions file. A
/// field that is null keeps its current value, or gets the default.
public record ClusterDefinitions(
        @Nullable Integer formatVersion,
        @Nullable List<StationDefinition> stations,
        @Nullable List<SchemaDefinition> schemas,
        @Nullable List<UserDefinition> users) {

    public static final int FORMAT_VERSION = 1;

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
