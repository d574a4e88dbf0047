package dev.stationmaster.desktop.feature.station;

import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.engine.contract.filter.FilterSyntaxException;
import dev.stationmaster.engine.contract.filter.MessageFilter;
import dev.stationmaster.gateway.contract.MessagesView.Message;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The payload fields and headers of messages, named as in a filter.
final class FieldColumns {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final Pattern PLAIN_NAME = Pattern.compile("[\\p{L}_$][\\p{L}\\p{N}_$-]*");
    private static final int SAMPLE_SIZE = 50;
    private static final int DEPTH_MAX = 4;
    private static final int FIELDS_MAX = 60;

    private FieldColumns() {}

    /// The fields of the first messages: payload fields with nested ones as `customer.name`, then headers.
    static List<String> of(List<Message> messages) {
        List<Message> sample = messages.subList(0, Math.min(SAMPLE_SIZE, messages.size()));
        Set<String> fields = new LinkedHashSet<>();
        for (Message message : sample) {
            try {
                collect("", JSON.readTree(message.readable()), 0, fields);
            } catch (JacksonException _) {
                // A payload that is not JSON has no fields.
            }
        }
        sample.forEach(message -> message.headers().forEach(header -> fields.add("headers." + quoted(header.name()))));
        return fields.stream()
                .filter(field -> reader(field).isPresent())
                .limit(FIELDS_MAX)
                .toList();
    }

    /// Reads the values of a field from a message; empty if the name is not valid.
    static Optional<Function<Message, String>> reader(String field) {
        try {
            MessageFilter exists = MessageFilter.parse(field + " exists", Figures.zone());
            return Optional.of(message -> message.truncated() && exists.readsPayload()
                    ? "…"
                    : String.join(
                            ", ",
                            exists.explain(new ViewedMessage(message))
                                    .getFirst()
                                    .values()));
        } catch (FilterSyntaxException _) {
            return Optional.empty();
        }
    }

    private static void collect(String path, JsonNode node, int depth, Set<String> fields) {
        if (node.isObject() && depth < DEPTH_MAX) {
            node.properties()
                    .forEach(property ->
                            collect(child(path, property.getKey()), property.getValue(), depth + 1, fields));
        } else if (node.isArray() && !node.isEmpty() && depth < DEPTH_MAX && !path.isEmpty()) {
            collect(path, node.get(0), depth + 1, fields);
        } else if (!path.isEmpty()) {
            fields.add(path);
        }
    }

    private static String child(String path, String name) {
        if (!path.isEmpty()) {
            return path + "." + quoted(name);
        }
        return PLAIN_NAME.matcher(name).matches() ? MessageFilter.bodyField(name) : "body." + quoted(name);
    }

    private static String quoted(String name) {
        return PLAIN_NAME.matcher(name).matches() ? name : JSON.writeValueAsString(name);
    }
}
