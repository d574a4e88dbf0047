package dev.stationmaster.gateway.contract;

import dev.stationmaster.engine.schema.SchemaText;
import org.jspecify.annotations.Nullable;

/// Body of `POST /api/console/schemas`: a new schema, or a new version of one that is there. The first version is in
/// force at once, later ones when they are activated.
///
/// @param kind `protobuf`, `json`, `graphql` or `avro`; null for that of the schema which is there
/// @param message the protobuf message that counts; null for that of the latest version, or the first of a new schema
/// @param text null to change nothing but the rule of a schema that is there
/// @param rule null leaves it as it is, `none` for a new schema
/// @param dryRun whether to say only what is wrong with it and what it changes
public record SchemaRequest(
        @Nullable String name,
        @Nullable String kind,
        @Nullable String text,
        @Nullable String message,
        @Nullable SchemaRule rule,
        @Nullable Boolean dryRun) {

    /// The size limit of `text` in UTF-8.
    public static final int TEXT_BYTES_MAX = SchemaText.BYTES_MAX;

    /// @param version the new one; 0 where none was made
    /// @param fault what a dry run found wrong with the text; without one the call is refused
    /// @param change against the version in force; null without one that can be read
    public record Answer(
            int version, @Nullable Fault fault, @Nullable SchemaChange change) {}

    /// @param line from 1, 0 where it has none; so `column`
    /// @param field name of what is at fault, `""` for none
    public record Fault(int line, int column, String field, String text) {}
}
