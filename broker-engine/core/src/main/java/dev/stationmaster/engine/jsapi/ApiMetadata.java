package dev.stationmaster.engine.jsapi;

import dev.stationmaster.engine.message.NatsCompatibility;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.node.ObjectNode;

/// The `_nats.*` metadata of streams and consumers (ADR-44). It is computed for each response and never stored, so a
/// client can send back the configuration that it received.
public final class ApiMetadata {
    private static final String VERSION = "_nats.ver";
    private static final String LEVEL = "_nats.level";
    private static final String REQUIRED_LEVEL = "_nats.req.level";
    private static final Set<String> COMPUTED = Set.of(VERSION, LEVEL, REQUIRED_LEVEL);

    private ApiMetadata() {}

    /// The metadata of a configuration, without the computed keys.
    static Map<String, String> read(RequestBody config) {
        Map<String, String> metadata = new TreeMap<>(config.texts("metadata"));
        metadata.keySet().removeAll(COMPUTED);
        return metadata;
    }

    /// Adds the computed keys to a stream's configuration and returns it.
    public static ObjectNode addToStream(ObjectNode config) {
        if (config.has("allow_msg_counter") || config.has("allow_atomic") || config.has("allow_msg_schedules")) {
            return add(config, 2);
        }
        return add(config, config.path("allow_msg_ttl").asBoolean(false) ? 1 : 0);
    }

    /// Adds the computed keys to a consumer's configuration and returns it.
    public static ObjectNode addToConsumer(ObjectNode config) {
        return add(config, config.has("pause_until") || config.has("priority_groups") ? 1 : 0);
    }

    private static ObjectNode add(ObjectNode config, int requiredLevel) {
        config.withObjectProperty("metadata")
                .put(LEVEL, Integer.toString(NatsCompatibility.API_LEVEL))
                .put(REQUIRED_LEVEL, Integer.toString(requiredLevel))
                .put(VERSION, NatsCompatibility.NATS_VERSION);
        return config;
    }
}
