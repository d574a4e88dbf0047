package dev.stationmaster.gateway.deadletter;

import dev.stationmaster.engine.contract.filter.FieldPath;
import dev.stationmaster.engine.contract.filter.FilterSyntaxException;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// The payload field or header that stands for the partition key of a dead letter.
sealed interface KeySource {

    /// @throws Refusal `INVALID` if the message has no such field or header, or it cannot be a key
    String read(Map<String, List<String>> headers, byte[] payload);

    /// @param text `headers.NAME` or a field path, as in a filter
    /// @throws Refusal `INVALID`
    static KeySource parse(String text) {
        for (String prefix : List.of("headers.", "header.")) {
            if (text.startsWith(prefix) && text.length() > prefix.length()) {
                return new FromHeader(text.substring(prefix.length()));
            }
        }
        try {
            return new FromField(FieldPath.parse(text));
        } catch (FilterSyntaxException e) {
            throw Refusal.invalid(
                    "Partition key source '" + text + "' is not a payload field or headers.NAME: " + e.getMessage());
        }
    }

    record FromHeader(String name) implements KeySource {
        @Override
        public String read(Map<String, List<String>> headers, byte[] payload) {
            return headers.entrySet().stream()
                    .filter(header -> header.getKey().equalsIgnoreCase(name))
                    .flatMap(header -> header.getValue().stream())
                    .findFirst()
                    .orElseThrow(() -> Refusal.invalid("Partition key header " + name + " not found"));
        }
    }

    record FromField(FieldPath path) implements KeySource {
        @Override
        public String read(Map<String, List<String>> headers, byte[] payload) {
            JsonNode value;
            try {
                value = Json.mapper().readTree(payload);
            } catch (JacksonException _) {
                throw Refusal.invalid("Failed to read partition key field " + path + ": the payload is not valid JSON");
            }
            for (String step : path.steps()) {
                value = FieldPath.isIndex(step)
                        ? value.at("/" + step.substring(1, step.length() - 1))
                        : value.path(step);
            }
            if (value.isMissingNode() || value.isNull()) {
                throw Refusal.invalid("Partition key field " + path + " not found");
            }
            if (!value.isValueNode()) {
                throw Refusal.invalid("Partition key field " + path + " must be a string, number or boolean");
            }
            return value.asString();
        }
    }
}
