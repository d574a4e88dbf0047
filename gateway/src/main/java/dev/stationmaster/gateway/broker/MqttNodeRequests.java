package dev.stationmaster.gateway.broker;

import dev.stationmaster.engine.contract.StationError;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import java.time.Duration;
import tools.jackson.databind.JsonNode;

/// Sends JSON requests to the MQTT server of a node, and turns its errors into a [Refusal]. Thread-safe.
public record MqttNodeRequests(BrokerLink link) {
    /// @param unknownCode of the refusal if what the request names does not exist
    public <T> T send(String subject, Object body, Class<T> responseType, Duration timeout, String unknownCode) {
        JsonNode response = Json.mapper().readTree(request(subject, body, timeout));
        if (!response.has("error")) {
            return Json.mapper().treeToValue(response, responseType);
        }
        String error = response.path("error").asString("");
        String text = error.isEmpty()
                ? "The node refused the request"
                : Character.toUpperCase(error.charAt(0)) + error.substring(1);
        throw switch (response.path("kind").asString("")) {
            case "NOT_ALLOWED" -> Refusal.forbidden(text);
            case "NOT_FOUND" -> new Refusal(Refusal.Kind.UNKNOWN, unknownCode, text);
            case "INVALID" -> Refusal.invalid(text);
            case "TOO_LARGE" -> new Refusal(Refusal.Kind.TOO_LARGE, "SM-MESSAGE-TOO-LARGE", text);
            case "SCHEMA", "LIMIT", "CONFLICT" -> new Refusal(Refusal.Kind.REFUSED, StationError.REFUSED.code(), text);
            default -> new Refusal(Refusal.Kind.UNAVAILABLE, StationError.UNAVAILABLE.code(), text);
        };
    }

    private byte[] request(String subject, Object body, Duration timeout) {
        try {
            return link.request(subject, Json.bytes(body), timeout);
        } catch (BrokerException e) {
            if (e.kind() != BrokerException.Kind.NO_RESPONDERS) {
                throw e;
            }
            throw new Refusal(
                    Refusal.Kind.UNAVAILABLE,
                    StationError.UNAVAILABLE.code(),
                    "The node does not serve this MQTT request. It is starting, or must be upgraded");
        }
    }
}
