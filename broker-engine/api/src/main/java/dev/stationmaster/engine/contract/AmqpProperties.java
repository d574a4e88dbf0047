package dev.stationmaster.engine.contract;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/// What an AMQP publisher sent besides the body.
///
/// @param exchange `""` for the default exchange
/// @param properties those that are set, by their names in the AMQP specification, such as `priority` and `reply-to`
/// @param headers tables are maps, arrays are lists, timestamps are ISO 8601 and bytes are Base64
/// @param headerTypes the AMQP type of each header, such as `string`, `int32` or `table`
public record AmqpProperties(
        String exchange,
        String routingKey,
        Map<String, Object> properties,
        Map<String, @Nullable Object> headers,
        Map<String, String> headerTypes) {
    /// The header in which a message stores them.
    public static final String HEADER = "sm-amqp";

    /// Precedes the name of a property in a filter and in [#rows].
    private static final String PREFIX = "amqp.";

    /// One value for display.
    ///
    /// @param name as it follows `headers.` in a filter
    /// @param type of a header that is not a string; otherwise `""`
    public record Row(String name, String value, String type) {}

    public AmqpProperties {
        properties = Collections.unmodifiableMap(new LinkedHashMap<>(properties));
        headers = Collections.unmodifiableMap(new LinkedHashMap<>(headers));
        headerTypes = Collections.unmodifiableMap(new LinkedHashMap<>(headerTypes));
    }

    /// @param header the value of [#HEADER]
    /// @return empty if that is null or not valid
    public static Optional<AmqpProperties> decode(@Nullable String header) {
        return Optional.ofNullable(header).flatMap(AmqpEnvelope::decode).map(AmqpEnvelope::toProperties);
    }

    /// The exchange, the routing key and the properties, each as `amqp.NAME`, and then the headers. A header that
    /// holds tables has a row for each of their fields, such as `x-death[0].reason`.
    public List<Row> rows() {
        List<Row> rows = new ArrayList<>();
        allProperties().forEach((name, value) -> rows.add(new Row(PREFIX + name, text(value), "")));
        headers.forEach((name, value) -> {
            String type = headerTypes.getOrDefault(name, "");
            addRows(rows, name, value, type.equals("string") ? "" : type);
        });
        return rows;
    }

    private static void addRows(List<Row> rows, String name, @Nullable Object value, String type) {
        if (value instanceof Map<?, ?> table && !table.isEmpty()) {
            table.forEach((field, inner) -> addRows(rows, name + "." + field, inner, ""));
        } else if (value instanceof List<?> array && array.stream().anyMatch(Map.class::isInstance)) {
            for (int i = 0; i < array.size(); i++) {
                addRows(rows, name + "[" + i + "]", array.get(i), "");
            }
        } else {
            rows.add(new Row(name, text(value), type));
        }
    }

    /// Whether [#rows] has what a stored header of this name holds.
    public boolean covers(String header) {
        return header.equals(HEADER)
                || headers.containsKey(header)
                || (AmqpEnvelope.COPIED_PROPERTIES.contains(header) && properties.containsKey(header));
    }

    /// The values at a path such as `amqp.priority`, `x-death.reason` or `x-death.[0].reason`, in any case. Arrays
    /// are looked through.
    public List<@Nullable Object> find(String path) {
        List<@Nullable Object> found = new ArrayList<>();
        if (path.regionMatches(true, 0, PREFIX, 0, PREFIX.length())) {
            find(allProperties(), path.substring(PREFIX.length()), found);
        }
        find(headers, path, found);
        return found;
    }

    private static void find(@Nullable Object value, String path, List<@Nullable Object> found) {
        if (value instanceof List<?> array && !array.isEmpty()) {
            for (int i = 0; i < array.size(); i++) {
                find(array.get(i), path, found);
                descend("[" + i + "]", array.get(i), path, found);
            }
        } else if (path.isEmpty()) {
            found.add(value);
        } else if (value instanceof Map<?, ?> table) {
            table.forEach((name, inner) -> descend(name.toString(), inner, path, found));
        }
    }

    private static void descend(String name, @Nullable Object value, String path, List<@Nullable Object> found) {
        if (path.equalsIgnoreCase(name)) {
            find(value, "", found);
        } else if (path.regionMatches(true, 0, name + ".", 0, name.length() + 1)) {
            find(value, path.substring(name.length() + 1), found);
        }
    }

    private Map<String, Object> allProperties() {
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("exchange", exchange);
        all.put("routing-key", routingKey);
        all.putAll(properties);
        return all;
    }

    /// One line: a string as it is if it has no padding or control characters, and anything else as JSON.
    static String text(@Nullable Object value) {
        return value instanceof String text && !text.isEmpty() && isPlain(text)
                ? text
                : JsonMapper.shared().writeValueAsString(value);
    }

    static boolean isPlain(String text) {
        return text.equals(text.strip()) && text.chars().noneMatch(Character::isISOControl);
    }
}
