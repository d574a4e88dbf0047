package dev.stationmaster.gateway.broker;

import dev.stationmaster.gateway.Json;
import java.time.Duration;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// Sends JSON requests whose callers continue without a response. Thread-safe.
public record OptionalRequests(BrokerLink link) {
    private static final Duration TIMEOUT = Duration.ofMillis(1500);

    /// Empty if the request fails, or reaches a node of a release that does not serve it.
    public <T> Optional<T> send(String subject, Object body, Class<T> responseType) {
        try {
            JsonNode response = Json.mapper().readTree(link.request(subject, Json.bytes(body), TIMEOUT));
            return response.isEmpty() || response.has("error")
                    ? Optional.empty()
                    : Optional.of(Json.mapper().treeToValue(response, responseType));
        } catch (BrokerException | JacksonException _) {
            return Optional.empty();
        }
    }
}
