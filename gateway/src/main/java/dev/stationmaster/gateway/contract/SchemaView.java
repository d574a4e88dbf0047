package dev.stationmaster.gateway.contract;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// `GET /api/console/schemas/{name}`: one schema with all of its versions.
///
/// @param kind `protobuf`, `json`, `graphql` or `avro`
/// @param rule what a new version has to keep before it can be activated
/// @param versions newest first
/// @param stations that it is attached to, by name
public record SchemaView(String name, String kind, SchemaRule rule, List<Version> versions, List<String> stations) {

    /// @param text as it was written
    /// @param message the protobuf message that counts, else `""`
    /// @param messages that the text defines; empty where it stands for one
    /// @param change against the version before; null for the first, and where one of both can not be read
    /// @param references the versions of other schemas that it is pinned to, sorted by name
    public record Version(
            int number,
            boolean active,
            String text,
            String message,
            List<String> messages,
            String createdBy,
            long createdMillis,
            @Nullable SchemaChange change,
            List<Reference> references) {
        public Version {
            messages = List.copyOf(messages);
            // Gateways of earlier releases do not send it.
            references = references == null ? List.of() : List.copyOf(references);
        }

        public Version(
                int number,
                boolean active,
                String text,
                String message,
                List<String> messages,
                String createdBy,
                long createdMillis,
                @Nullable SchemaChange change) {
            this(number, active, text, message, messages, createdBy, createdMillis, change, List.of());
        }
    }

    public record Reference(String schema, int version) {}

    public SchemaView {
        versions = List.copyOf(versions);
        stations = List.copyOf(stations);
    }
}
