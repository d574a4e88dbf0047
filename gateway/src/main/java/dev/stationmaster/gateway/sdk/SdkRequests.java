package dev.stationmaster.gateway.sdk;

import dev.stationmaster.engine.contract.ConsumerCreation;
import dev.stationmaster.engine.contract.StationError;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.BrokerException.Kind;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// The requests with which an SDK creates producers and consumers on one connection, and their replies.
///
/// @param language the name under which the console lists the client's SDK
public record SdkRequests(String connectionId, String user, String appId, String language) {
    private static final int REQUEST_VERSION = 4;

    public record Request(String subject, Map<String, Object> body) {}

    /// Also creates the station if it does not exist.
    public Request createProducer(String station, String name) {
        Map<String, Object> body = body(station, name);
        body.put("producer_type", "application");
        return new Request("$memphis_producer_creations", body);
    }

    public Request destroyProducer(String station, String name) {
        return new Request("$memphis_producer_destructions", body(station, name));
    }

    /// Also creates the station and the group if they do not exist. An existing group keeps its settings.
    public Request createConsumer(
            String station, String name, String group, boolean fromNewest, Duration ackWait, int deliveriesMax) {
        Map<String, Object> body = body(station, name);
        body.put("consumer_type", "application");
        body.put("consumers_group", group);
        body.put("max_ack_time_ms", ackWait.toMillis());
        body.put("max_msg_deliveries", deliveriesMax);
        body.put(ConsumerCreation.KEEP_GROUP_SETTINGS, true);
        body.put("start_consume_from_sequence", 1);
        body.put("last_messages", fromNewest ? 0 : -1);
        return new Request("$memphis_consumer_creations", body);
    }

    private Map<String, Object> body(String station, String name) {
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("name", name);
        body.put("station_name", station);
        body.put("connection_id", connectionId);
        body.put("req_version", REQUEST_VERSION);
        body.put("username", user);
        body.put("app_id", appId);
        body.put("sdk_lang", language);
        body.put(StationError.ASKED_BY, true);
        return body;
    }

    /// Parses the reply to a creation.
    ///
    /// @throws BrokerException if the brokers rejected it
    public static JsonNode parse(byte[] reply) {
        JsonNode json;
        try {
            json = Json.mapper().readTree(reply);
        } catch (JacksonException _) {
            // Memphis rejects a consumer with plain text.
            throw new BrokerException(Kind.REFUSED, "memphis: " + new String(reply, StandardCharsets.UTF_8));
        }
        String error = json.path("error").asString("");
        if (!error.isEmpty()) {
            throw new BrokerException(kind(StationError.of(json.path("code").asString(""))), "memphis: " + error);
        }
        return json;
    }

    private static Kind kind(StationError error) {
        return switch (error) {
            case NOT_ALLOWED -> Kind.PERMISSION;
            case UNAVAILABLE -> Kind.UNAVAILABLE;
            case NONE, STATION_UNKNOWN, STATION_EXISTS, REFUSED -> Kind.REFUSED;
        };
    }

    /// The station's partitions in a parsed reply, in ascending order.
    public static List<Integer> partitions(JsonNode reply) {
        List<Integer> partitions = reply.at("/partitions_update/partitions_list")
                .valueStream()
                .map(JsonNode::asInt)
                .sorted()
                .toList();
        if (partitions.isEmpty()) {
            throw new BrokerException(Kind.REFUSED, "memphis: the broker's response lists no partitions");
        }
        return partitions;
    }
}
