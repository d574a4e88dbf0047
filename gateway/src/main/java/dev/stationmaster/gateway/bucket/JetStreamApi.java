package dev.stationmaster.gateway.bucket;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.BrokerLink;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/// Requests to `$JS.API`. Thread-safe.
record JetStreamApi(BrokerLink link) {
    static final Duration READ_TIMEOUT = Duration.ofSeconds(4);
    static final Duration WRITE_TIMEOUT = Duration.ofSeconds(20);

    private static final int TEMPORARILY_UNAVAILABLE = 10008;
    private static final int MESSAGE_NOT_FOUND = 10037;
    private static final int STREAM_NOT_FOUND = 10059;

    /// Empty if the stream or message does not exist.
    Optional<JsonNode> read(String operation, Map<String, ?> body) {
        JsonNode response = request(operation, body, READ_TIMEOUT);
        int code = response.at("/error/err_code").asInt(0);
        return code == MESSAGE_NOT_FOUND || code == STREAM_NOT_FOUND
                ? Optional.empty()
                : Optional.of(requireSuccess(response));
    }

    JsonNode write(String operation, Map<String, ?> body) {
        return requireSuccess(request(operation, body, WRITE_TIMEOUT));
    }

    private JsonNode request(String operation, Map<String, ?> body, Duration timeout) {
        return Json.mapper().readTree(link.request("$JS.API." + operation, Json.bytes(body), timeout));
    }

    private static JsonNode requireSuccess(JsonNode response) {
        JsonNode error = response.path("error");
        if (!error.isObject()) {
            return response;
        }
        throw new BrokerException(
                error.path("err_code").asInt(0) == TEMPORARILY_UNAVAILABLE
                        ? BrokerException.Kind.UNAVAILABLE
                        : BrokerException.Kind.REFUSED,
                error.path("description").asString("rejected"));
    }
}
