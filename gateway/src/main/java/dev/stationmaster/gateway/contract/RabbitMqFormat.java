package dev.stationmaster.gateway.contract;

import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// Distinguishes RabbitMQ's definitions from [ClusterDefinitions].
public final class RabbitMqFormat {
    private RabbitMqFormat() {}

    /// Whether the document has a field that only RabbitMQ's format has, and none of the sections that only ours has.
    /// Files written by hand often lack the version.
    public static boolean matches(JsonNode document) {
        if (hasAny(document, "formatVersion", "stations", "schemas", "streams", "buckets", "objectStores")) {
            return false;
        }
        return hasAny(
                        document,
                        "rabbit_version",
                        "rabbitmq_version",
                        "vhosts",
                        "permissions",
                        "topic_permissions",
                        "policies",
                        "parameters",
                        "global_parameters")
                || Stream.of("users", "exchanges", "queues", "bindings")
                        .flatMap(section -> document.path(section).valueStream())
                        .anyMatch(entry -> hasAny(entry, "password_hash", "auto_delete", "destination_type"));
    }

    private static boolean hasAny(JsonNode object, String... fields) {
        return Stream.of(fields).anyMatch(object::has);
    }
}
