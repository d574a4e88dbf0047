package dev.stationmaster.gateway.definitions;

import dev.stationmaster.engine.contract.Inventory;
import dev.stationmaster.engine.contract.StoredKind;
import dev.stationmaster.engine.contract.StreamValidationRequest;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.broker.JetStreamApi;
import dev.stationmaster.gateway.bucket.Buckets;
import dev.stationmaster.gateway.contract.BucketKind;
import dev.stationmaster.gateway.contract.ClusterDefinitions;
import dev.stationmaster.gateway.station.StationAdmin;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
/// The JetStream configurations of plain streams, buckets and object stores, as mutable maps. Thread-safe.

record StreamConfigs(BrokerLink link) {
    /// A sealed stream cannot be created, and the origin of a mirror decides `mirror_direct`.
    static final Set<String> NOT_DEFINABLE = Set.of("name", "sealed", "mirror_direct");

    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final TypeReference<TreeMap<String, Object>> MAP = new TypeReference<>() {};

    /// What a new one of this kind has unless its definition says otherwise.
    static Map<String, Object> defaults(StoredKind kind, String name) {
        return switch (kind) {
            case BUCKET -> Buckets.defaultConfig(BucketKind.KEY_VALUE, name);
            case OBJECT_STORE -> Buckets.defaultConfig(BucketKind.OBJECT_STORE, name);
            default -> new HashMap<>(Map.of("name", name));
        };
    }

    /// Has only the fields that differ from the defaults of its kind.
    ClusterDefinitions.StreamDefinition definitionOf(Inventory.Item item) {
        Map<String, Object> config = configOf(info(item));
        config.putIfAbsent("subjects", List.of());
        Map<String, Object> usual = validate(defaults(item.kind(), item.name()), null);
        config.entrySet()
                .removeIf(field -> NOT_DEFINABLE.contains(field.getKey())
                        || field.getValue().equals(usual.get(field.getKey())));
        return new ClusterDefinitions.StreamDefinition(item.name(), config.isEmpty() ? null : config);
    }

    JsonNode info(Inventory.Item item) {
        return new StationAdmin(link)
                .info(item.station(), item.station().partitions().getFirst());
    }

    /// Without the metadata that the brokers add to a response.
    Map<String, Object> configOf(JsonNode info) {
        ObjectNode config = info.path("config").deepCopy().asObject();
        if (config.path("metadata") instanceof ObjectNode metadata) {
            metadata.remove(metadata.propertyNames().stream()
                    .filter(name -> name.startsWith("_nats."))
                    .toList());
        }
        return validate(Json.mapper().treeToValue(config, MAP), null);
    }

    /// @param current null for a new stream
    /// @return the configuration with its defaults
    /// @throws Refusal `INVALID` with the brokers' reason
    Map<String, Object> validate(Map<String, Object> config, @Nullable Map<String, Object> current) {
        byte[] request = Json.bytes(new StreamValidationRequest(config, current));
        JsonNode response = JetStreamApi.Response.of(link.request(StreamValidationRequest.SUBJECT, request, TIMEOUT))
                .orElseThrow(Refusal::invalid);
        return Json.mapper().treeToValue(response.path("config"), MAP);
    }

    /// The existing streams that capture a subject.
    List<String> capturing(String subject) {
        return new JetStreamApi(link, TIMEOUT).streamsCapturing(subject);
    }

    /// @param operation `CREATE` or `UPDATE`
    void write(String operation, Map<String, Object> config) {
        new JetStreamApi(link, TIMEOUT)
                .request("STREAM." + operation + "." + config.get("name"), config)
                .orElseThrow(Refusal::invalid);
    }
}
