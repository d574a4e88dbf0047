package dev.stationmaster.gateway.topic;

import dev.stationmaster.engine.contract.filter.FieldPath;
import dev.stationmaster.engine.contract.filter.FilterSyntaxException;
import dev.stationmaster.engine.contract.filter.PayloadField;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// Finds the numbers in payloads. A number in quotes counts too, and so do `true`, `false`, `on` and `off`, as 1 and 0.
final class NumericFields {
    private static final int FIELDS_MAX = 200;
    private static final int DEPTH_MAX = 10;
    private static final int NUMBER_CHARS_MAX = 64;
    private static final Pattern NUMBER = Pattern.compile("[-+]?([0-9]+\\.?[0-9]*|\\.[0-9]+)([eE][-+]?[0-9]+)?");

    private NumericFields() {}

    /// The paths of the numbers in a JSON payload, in its order; `""` if the payload is a number itself.
    static List<String> pathsIn(byte[] payload) {
        if (whole(payload).isPresent()) {
            return List.of("");
        }
        List<String> paths = new ArrayList<>();
        try {
            collect(Json.mapper().readTree(payload), new ArrayList<>(), paths);
        } catch (JacksonException _) {
            return List.of();
        }
        return paths;
    }

    private static void collect(JsonNode node, List<String> steps, List<String> paths) {
        if (paths.size() >= FIELDS_MAX || steps.size() > DEPTH_MAX) {
            return;
        }
        if (node.isValueNode() && !steps.isEmpty() && parse(node.asString("")).isPresent()) {
            paths.add(new FieldPath(steps).toString());
        }
        for (int i = 0; node.isArray() && i < node.size(); i++) {
            steps.add("[" + i + "]");
            collect(node.get(i), steps, paths);
            steps.removeLast();
        }
        for (Map.Entry<String, JsonNode> property : node.properties()) {
            steps.add(property.getKey());
            collect(property.getValue(), steps, paths);
            steps.removeLast();
        }
    }

    /// @param path `""` for the payload itself
    /// @throws Refusal if the path is invalid
    static Function<byte[], Optional<Double>> reader(String path) {
        if (path.isEmpty()) {
            return NumericFields::whole;
        }
        try {
            PayloadField field = new PayloadField(FieldPath.parse(path));
            return payload -> field.read(payload).flatMap(NumericFields::parse);
        } catch (FilterSyntaxException e) {
            throw Refusal.invalid("Invalid field '" + path + "' at character " + (e.from() + 1) + ": " + e.reason());
        }
    }

    private static Optional<Double> whole(byte[] payload) {
        return payload.length > NUMBER_CHARS_MAX
                ? Optional.empty()
                : parse(new String(payload, StandardCharsets.UTF_8).replace("\"", ""));
    }

    private static Optional<Double> parse(String text) {
        String word = text.length() > NUMBER_CHARS_MAX ? "" : text.strip().toLowerCase(Locale.ROOT);
        return switch (word) {
            case "true", "on" -> Optional.of(1.0);
            case "false", "off" -> Optional.of(0.0);
            default ->
                NUMBER.matcher(word).matches()
                        ? Optional.of(Double.parseDouble(word)).filter(Double::isFinite)
                        : Optional.empty();
        };
    }
}
