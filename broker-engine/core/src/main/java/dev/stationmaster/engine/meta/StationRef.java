package dev.stationmaster.engine.meta;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// A station as the meta group knows it. Immutable.
///
/// @param id never shared with another station
/// @param name external name, lower case, dots as typed; [#internalName()] has `#` for `.`
/// @param partitions one stream each, in order of partition number
/// @param createdNanos wall clock, since 1970
public record StationRef(
        long id, String name, Settings settings, List<StreamRef> partitions, String createdBy, long createdNanos) {

    /// What was asked for, with defaults filled in.
    ///
    /// @param retentionType `message_age_sec`, `messages`, `bytes` or `ack_based`
    /// @param storage `file` or `memory`
    /// @param schema name of the attached schema, `""` for none
    /// @param enforced whether brokers refuse messages that do not fit the schema; false without one
    public record Settings(
            String retentionType,
            long retentionValue,
            String storage,
            int replicas,
            long idempotencyWindowMillis,
            int partitionCount,
            boolean dlsPoison,
            boolean dlsSchemaverse,
            String dlsStation,
            boolean tieredStorage,
            String schema,
            boolean enforced) {
        Settings withReplicas(int count) {
            return new Settings(
                    retentionType,
                    retentionValue,
                    storage,
                    count,
                    idempotencyWindowMillis,
                    partitionCount,
                    dlsPoison,
                    dlsSchemaverse,
                    dlsStation,
                    tieredStorage,
                    schema,
                    enforced);
        }
    }

    /// Settings that are to change, null for those that stay as they are by then: changes at the same time keep each
    /// other's.
    ///
    /// @param keeping what the streams have to follow, null for nothing; commands of older versions have none
    /// @param enforced ends with the schema, whatever is said here; commands of older versions say nothing
    /// @param copy of the schema that it gets, null for none; commands of older versions have none
    public record Change(
            @Nullable Boolean dlsPoison,
            @Nullable Boolean dlsSchemaverse,
            @Nullable String dlsStation,
            @Nullable String schema,
            @Nullable Keeping keeping,
            @Nullable Boolean enforced,
            @Nullable SchemaRef copy) {
        public Change(
                @Nullable Boolean dlsPoison,
                @Nullable Boolean dlsSchemaverse,
                @Nullable String dlsStation,
                @Nullable String schema) {
            this(dlsPoison, dlsSchemaverse, dlsStation, schema, null, null, null);
        }

        /// @param schema `""` for none
        public static Change ofSchema(String schema) {
            return ofSchema(schema, null);
        }

        /// @param enforced null leaves it
        public static Change ofSchema(String schema, @Nullable Boolean enforced) {
            return new Change(null, null, null, schema, null, enforced, null);
        }

        /// With what the metadata has of the schema.
        public Change with(SchemaRef copied) {
            return new Change(dlsPoison, dlsSchemaverse, dlsStation, schema, keeping, enforced, copied);
        }

        public Settings applyTo(Settings old) {
            Keeping kept = keeping == null ? new Keeping(null, 0, null) : keeping;
            String type = kept.retentionType();
            Long window = kept.idempotencyWindowMillis();
            String attached = schema == null ? old.schema() : schema;
            return new Settings(
                    type == null ? old.retentionType() : type,
                    type == null ? old.retentionValue() : kept.retentionValue(),
                    old.storage(),
                    old.replicas(),
                    window == null ? old.idempotencyWindowMillis() : window,
                    old.partitionCount(),
                    dlsPoison == null ? old.dlsPoison() : dlsPoison,
                    dlsSchemaverse == null ? old.dlsSchemaverse() : dlsSchemaverse,
                    dlsStation == null ? old.dlsStation() : dlsStation,
                    old.tieredStorage(),
                    attached,
                    !attached.isEmpty() && (enforced == null ? old.enforced() : enforced));
        }
    }

    /// How long messages and their ids are to be kept; null for what stays.
    ///
    /// @param retentionValue belongs to the type
    public record Keeping(
            @Nullable String retentionType,
            long retentionValue,
            @Nullable Long idempotencyWindowMillis) {}

    public StationRef {
        partitions = List.copyOf(partitions);
    }

    public String internalName() {
        return name.replace('.', '#');
    }
}
