package dev.stationmaster.gateway.broker;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/// Requests to `$JS.API`, and the meaning of their errors. Thread-safe.
public record JetStreamApi(BrokerLink link, Duration timeout) {
    public static final int MESSAGE_NOT_FOUND = 10_037;

    /// A publish was not stored. Any other change may have been made, if the leader changed meanwhile.
    static final int TEMPORARILY_UNAVAILABLE = 10_008;

    /// @param operation the subject after `$JS.API.`
    public Response request(String operation, Object body) {
        byte[] payload = Map.of().equals(body) ? new byte[0] : Json.bytes(body);
        return Response.of(link.request("$JS.API." + operation, payload, timeout));
    }

    public Response request(String operation) {
        return request(operation, Map.of());
    }

    /// The names of the streams that capture a subject.
    public List<String> streamsCapturing(String subject) {
        return request("STREAM.NAMES", Map.of("subject", subject))
                .orElseThrow()
                .path("streams")
                .valueStream()
                .map(JsonNode::asString)
                .toList();
    }

    /// The methods that throw report a temporary error as a [Refusal] of the kind `UNAVAILABLE`.
    public record Response(JsonNode json) {
        public static Response of(byte[] reply) {
            return new Response(Json.mapper().readTree(reply));
        }

        public boolean isError() {
            return json.has("error");
        }

        /// The `err_code`, or 0.
        public int errorCode() {
            return json.at("/error/err_code").asInt(0);
        }

        /// The error's HTTP-like `code`, or 0.
        public int status() {
            return json.at("/error/code").asInt(0);
        }

        /// Whether the stream, consumer or message does not exist.
        public boolean isNotFound() {
            return status() == 404;
        }

        public String description() {
            JsonNode error = json.path("error");
            return (error.isObject() ? error.path("description") : error).asString("The broker rejected the request");
        }

        /// Empty if [#isNotFound].
        public Optional<JsonNode> ifFound() {
            return isNotFound() ? Optional.empty() : Optional.of(orElseThrow());
        }

        public JsonNode orElseThrow() {
            return orElseThrow(text -> new Refusal(Refusal.Kind.REFUSED, "SM-BROKERS-REFUSED", text));
        }

        /// @param code of the refusal for any other permanent error
        public JsonNode orElseThrow(Supplier<Refusal> notFound, String code) {
            return orElseThrow(text -> isNotFound() ? notFound.get() : new Refusal(Refusal.Kind.REFUSED, code, text));
        }

        /// @param permanent maps the description of a permanent error
        public JsonNode orElseThrow(Function<String, Refusal> permanent) {
            if (errorCode() == TEMPORARILY_UNAVAILABLE) {
                throw new Refusal(
                        Refusal.Kind.UNAVAILABLE,
                        "SM-BROKERS-UNAVAILABLE",
                        "The brokers could not complete the request (" + description()
                                + "). If it is a change, check whether it took effect before retrying");
            }
            if (isError()) {
                throw permanent.apply(description());
            }
            return json;
        }
    }
}
