package dev.stationmaster.gateway.definitions;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;

/// An object in RabbitMQ's definitions. Its methods throw a [Refusal] that names a field of the wrong type.
///
/// @param path such as `queues[2].`; empty for the document
record RabbitEntry(String path, JsonNode json) {
    private static final int SHOWN_CHARS_MAX = 60;

    String text(String field) {
        return optionalText(field).orElseThrow(() -> invalid(field, "is missing"));
    }

    Optional<String> optionalText(String field) {
        if (json.hasNonNull(field) && !json.path(field).isString()) {
            throw wrongType(field, "a string");
        }
        return json.path(field).stringValueOpt();
    }

    /// RabbitMQ also reads a flag that is quoted.
    boolean flag(String field, boolean otherwise) {
        if (!json.hasNonNull(field)) {
            return otherwise;
        }
        return switch (json.path(field).asString("")) {
            case "true" -> true;
            case "false" -> false;
            default -> throw wrongType(field, "true or false");
        };
    }

    /// 0 if it is absent.
    long number(String field) {
        return json.hasNonNull(field)
                ? json.path(field).asLongOpt().orElseThrow(() -> wrongType(field, "an integer"))
                : 0;
    }

    /// An array, or the comma-separated string of releases before 3.9.
    List<String> tags(String field) {
        JsonNode value = json.path(field);
        return (value.isArray()
                        ? value.valueStream().map(tag -> tag.asString(""))
                        : Stream.of(value.asString("").split(",")))
                .map(String::strip)
                .toList();
    }

    /// Empty if it is absent. Erlang writes some empty objects as `[]`.
    RabbitEntry object(String field) {
        JsonNode value = json.path(field);
        if (!value.isObject() && json.hasNonNull(field) && !(value.isArray() && value.isEmpty())) {
            throw wrongType(field, "an object");
        }
        return new RabbitEntry(
                path + field + ".", value.isObject() ? value : Json.mapper().createObjectNode());
    }

    /// Empty if it is absent.
    List<RabbitEntry> list(String field) {
        JsonNode value = json.path(field);
        if (json.hasNonNull(field) && !(value.isArray() && value.valueStream().allMatch(JsonNode::isObject))) {
            throw invalid(field, "must be an array of objects");
        }
        return IntStream.range(0, value.size())
                .mapToObj(index -> new RabbitEntry(path + field + "[" + index + "].", value.get(index)))
                .toList();
    }

    /// A modifiable copy.
    Map<String, Object> toMap() {
        return Json.mapper().treeToValue(json, new TypeReference<Map<String, Object>>() {});
    }

    /// The value of a user's field is not shown, because it may be a password.
    Refusal wrongType(String field, String expected) {
        String value = json.path(field).toString();
        String shown = value.length() > SHOWN_CHARS_MAX ? value.substring(0, SHOWN_CHARS_MAX) + "…" : value;
        return invalid(field, "must be " + expected + (path.startsWith("users") ? "" : ", but is " + shown));
    }

    Refusal invalid(String field, String problem) {
        return DefinitionsPlan.invalid("Invalid RabbitMQ definitions: " + path + field + " " + problem);
    }
}
