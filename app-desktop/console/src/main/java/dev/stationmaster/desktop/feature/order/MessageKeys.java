package dev.stationmaster.desktop.feature.order;

import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.link.MessageQuery;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.contract.MessagePlace;
import dev.stationmaster.gateway.contract.MessagesView;
import dev.stationmaster.gateway.contract.OrderView;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/// The keys of delivered messages. Clients do not send the partition key, so a JSON field or a header stands for it.
///
/// @param field such as `customer.id` or `header.region`; `""` if the messages have none
/// @param fields that the station's newest messages have, the most likely key first
/// @param values `""` for a message that lacks the field or was deleted
record MessageKeys(String field, List<String> fields, Map<MessagePlace, String> values) {
    static final MessageKeys NONE = new MessageKeys("", List.of(), Map.of());

    private static final int PAGE_MESSAGES = 1_000;
    private static final int PAGES_MAX = 3;
    private static final int FIELDS_MAX = 50;
    private static final int VALUE_CHARS_MAX = 200;

    MessageKeys withField(String other) {
        return new MessageKeys(other, fields, Map.of());
    }

    /// Reads the keys that are missing for the marks of `view`, a few pages for each partition. Blocks.
    MessageKeys load(ConsoleLink link, String station, OrderView view) {
        List<String> known = fields.isEmpty()
                ? rank(link.messages(station, MessageQuery.NEWEST).messages())
                : fields;
        if (known.isEmpty()) {
            return NONE;
        }
        MessageKeys next = new MessageKeys(field.isEmpty() ? known.getFirst() : field, known, new HashMap<>());
        for (OrderView.Lane lane : view.lanes()) {
            TreeSet<Long> missing = new TreeSet<>();
            for (OrderView.Mark mark : lane.marks()) {
                MessagePlace place = new MessagePlace(lane.partition(), mark.sequence());
                String value = values.get(place);
                if (value == null) {
                    missing.add(mark.sequence());
                } else {
                    next.values.put(place, value);
                }
            }
            for (int page = 0; page < PAGES_MAX && !missing.isEmpty(); page++) {
                next.readPage(link, station, lane.partition(), missing);
            }
        }
        return next;
    }

    private void readPage(ConsoleLink link, String station, int partition, TreeSet<Long> missing) {
        long first = missing.first();
        int limit = (int) (missing.headSet(first + PAGE_MESSAGES).last() - first + 1);
        List<MessagesView.Message> messages = link.messages(station, new MessageQuery(partition, "seq:" + first, limit))
                .messages();
        for (MessagesView.Message message : messages) {
            if (missing.remove(message.sequence())) {
                values.put(
                        new MessagePlace(partition, message.sequence()),
                        fieldsOf(message).getOrDefault(field, ""));
            }
        }
        Set<Long> deleted = messages.isEmpty()
                ? missing
                : missing.headSet(messages.getLast().sequence());
        deleted.forEach(sequence -> values.put(new MessagePlace(partition, sequence), ""));
        deleted.clear();
    }

    /// A likely key has several values that repeat, each in one partition only.
    static List<String> rank(List<MessagesView.Message> sample) {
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

    /// The scalar JSON fields outside arrays, then the headers.
    private static Map<String, String> fieldsOf(MessagesView.Message message) {
        Map<String, String> found = new LinkedHashMap<>();
        try (JsonParser parser = Json.mapper().createParser(message.readable())) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token == JsonToken.START_ARRAY) {
                    parser.skipChildren();
                } else if (token.isScalarValue()
                        && token != JsonToken.VALUE_NULL
                        && parser.streamReadContext().inObject()) {
                    String pointer = parser.streamReadContext().pathAsPointer().toString();
                    found.put(pointer.substring(1).replace('/', '.'), shorten(parser.getString()));
                }
            }
        } catch (JacksonException _) {
            // The payload is not JSON, or only its head was read: the fields before the error still count.
        }
        message.headers().forEach(header -> found.putIfAbsent("header." + header.name(), shorten(header.value())));
        return found;
    }

    private static String shorten(String value) {
        return value.length() <= VALUE_CHARS_MAX ? value : value.substring(0, VALUE_CHARS_MAX) + "…";
    }
}
