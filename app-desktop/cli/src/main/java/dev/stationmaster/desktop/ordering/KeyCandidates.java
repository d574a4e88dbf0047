package dev.stationmaster.desktop.ordering;

import dev.stationmaster.engine.contract.filter.FieldPath;
import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.engine.message.DeliveryPolicy;
import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.OrderKey;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.contract.MessagesView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.TokenStreamContext;

/// Finds the parts of messages that could be an order key, each written as an [OrderKey].
public final class KeyCandidates {
    public static final String OWN_KEY = "key";
    public static final String SUBJECT = "subject";

    private static final int FIELDS_MAX = 50;

    private KeyCandidates() {}

    /// A likely key has several values that repeat, each in one partition only.
    public static List<String> rank(List<MessagesView.Message> sample) {
        Map<String, Map<String, Set<Integer>>> partitions = new LinkedHashMap<>();
        for (MessagesView.Message message : sample) {
            fieldsOf(message)
                    .forEach((name, value) -> partitions
                            .computeIfAbsent(name, _ -> new HashMap<>())
                            .computeIfAbsent(value, _ -> new HashSet<>())
                            .add(message.partition()));
        }
        Comparator<Map<String, Set<Integer>>> likelyFirst = Comparator.<Map<String, Set<Integer>>, Boolean>comparing(
                        byValue -> byValue.size() < 2 || byValue.size() > sample.size() / 2)
                .thenComparing(byValue -> byValue.values().stream().anyMatch(some -> some.size() > 1));
        return partitions.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(likelyFirst))
                .map(Map.Entry::getKey)
                .limit(FIELDS_MAX)
                .toList();
    }

    /// The message's own key and subject, its scalar JSON fields outside arrays, then its headers.
    private static Map<String, String> fieldsOf(MessagesView.Message message) {
        Map<String, String> found = new LinkedHashMap<>();
        byte[] headers = HeaderBlock.of(message.headers().stream()
                .map(header -> new HeaderBlock.Header(header.name(), header.value()))
                .toList());
        for (String source : List.of(OWN_KEY, SUBJECT)) {
            String value = OrderKey.parse(source).of(message.subject(), headers, new byte[0]);
            if (!value.isEmpty()) {
                found.put(source, value);
            }
        }
        if (!message.topic().isEmpty()) {
            found.putIfAbsent(OWN_KEY, message.topic());
        }
        try (JsonParser parser = Json.mapper().createParser(message.readable())) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token == JsonToken.START_ARRAY) {
                    parser.skipChildren();
                } else if (token.isScalarValue()
                        && token != JsonToken.VALUE_NULL
                        && parser.streamReadContext().inObject()) {
                    offer(found, pathOf(parser.streamReadContext()), parser.getString());
                }
            }
        } catch (JacksonException _) {
            // The payload is not JSON, or only its head was read: the fields before the error still count.
        }
        message.headers().forEach(header -> offer(found, "headers." + header.name(), header.value()));
        return found;
    }

    /// With `body.` before a name that would mean something else.
    private static String pathOf(TokenStreamContext field) {
        List<String> steps = new ArrayList<>();
        for (TokenStreamContext at = field; at.inObject(); at = at.getParent()) {
            steps.addFirst(at.currentName());
        }
        String path = new FieldPath(steps).toString();
        return List.of(OWN_KEY, SUBJECT, "topic", DeliveryPolicy.OFF).contains(path) ? "body." + path : path;
    }

    private static void offer(Map<String, String> found, String source, String value) {
        try {
            found.putIfAbsent(OrderKey.parse(source).toString(), value);
        } catch (InvalidInputException _) {
            // A group cannot be ordered by a name like this.
        }
    }
}
