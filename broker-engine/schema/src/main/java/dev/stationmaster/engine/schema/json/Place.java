package dev.stationmaster.engine.schema.json;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.databind.json.JsonMapper;

/// Where something stands in a text, from 1. Looked for only when there is a fault, so that reading keeps no places.
record Place(int line, int column) {
    private static final Place UNKNOWN = new Place(0, 0);

    /// " at line 1, column 5", or nothing when it is not known.
    String words() {
        return line == 0 ? "" : " at line " + line + ", column " + column;
    }

    static Place of(@Nullable TokenStreamLocation location) {
        return location == null
                ? UNKNOWN
                : new Place(Math.max(0, location.getLineNr()), Math.max(0, location.getColumnNr()));
    }

    /// @param pointer JSON pointer of a value; for a property the place is that of its name
    static Place of(JsonMapper mapper, String text, String pointer) {
        Deque<String> open = new ArrayDeque<>();
        Deque<Integer> indexes = new ArrayDeque<>();
        try (JsonParser parser = mapper.createParser(text)) {
            Place name = UNKNOWN;
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token == JsonToken.PROPERTY_NAME) {
                    name = of(parser.currentTokenLocation());
                    open.addLast(pointer(open) + "/" + escaped(parser.currentName()));
                    continue;
                }
                if (token == JsonToken.END_OBJECT || token == JsonToken.END_ARRAY) {
                    indexes.removeLast();
                    leave(open, indexes);
                    continue;
                }
                boolean isInList = !indexes.isEmpty() && indexes.getLast() >= 0;
                if (isInList) {
                    int index = indexes.removeLast();
                    indexes.addLast(index + 1);
                    open.addLast(pointer(open) + "/" + index);
                }
                if (pointer(open).equals(pointer)) {
                    return isInList || open.isEmpty() ? of(parser.currentTokenLocation()) : name;
                }
                if (token == JsonToken.START_OBJECT || token == JsonToken.START_ARRAY) {
                    indexes.addLast(token == JsonToken.START_ARRAY ? 0 : -1);
                } else {
                    leave(open, indexes);
                }
            }
        } catch (JacksonException e) {
            return UNKNOWN; // it was read before; a place is not worth more than that
        }
        return UNKNOWN;
    }

    private static void leave(Deque<String> open, Deque<Integer> indexes) {
        if (!indexes.isEmpty()) {
            open.removeLast();
        }
    }

    private static String pointer(Deque<String> open) {
        return open.isEmpty() ? "" : open.getLast();
    }

    static String escaped(String name) {
        return name.replace("~", "~0").replace("/", "~1");
    }
}
