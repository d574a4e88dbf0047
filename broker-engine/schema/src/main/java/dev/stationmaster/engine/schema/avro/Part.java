package dev.stationmaster.engine.schema.avro;

import dev.stationmaster.engine.schema.SchemaFault;
import dev.stationmaster.engine.schema.SchemaLimits;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;

/// A value of a JSON text and its place.
///
/// @param value a map or list of parts, or a text; anything else as it is written
record Part(Object value, int line, int column) {
    private static final int CHARS_MAX = 512 * 1024;
    private static final int DEPTH_MAX = 200;
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .streamReadConstraints(
                    StreamReadConstraints.builder().maxNestingDepth(DEPTH_MAX).build())
            .build();

    /// What is neither text nor has parts.
    record Literal(String written) {}

    static Part read(String text) throws SchemaFault {
        if (text.isBlank()) {
            throw new SchemaFault("the schema is empty", 0, 0, "");
        }
        SchemaLimits.check("the schema has", text.length(), "characters", CHARS_MAX);
        try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), text)) {
            parser.nextToken();
            Part part = read(parser);
            if (parser.nextToken() != null) {
                throw at(parser.currentTokenLocation(), "unexpected content after the end of the schema");
            }
            return part;
        } catch (JacksonException e) {
            throw at(e.getLocation(), "the schema " + problem(e));
        }
    }

    /// What is wrong with a text that is no JSON, without the parser's remarks about itself.
    static String problem(JacksonException e) {
        return e instanceof StreamConstraintsException
                ? "cannot be parsed: " + SchemaLimits.describeJsonLimit(e.getOriginalMessage())
                : "is not valid JSON: " + e.getOriginalMessage().replaceAll("(?s) \\(start marker at.*", "");
    }

    private static SchemaFault at(@Nullable TokenStreamLocation place, String text) {
        return place == null
                ? new SchemaFault(text, 0, 0, "")
                : new SchemaFault(text, place.getLineNr(), place.getColumnNr(), "");
    }

    private static Part read(JsonParser parser) {
        TokenStreamLocation place = parser.currentTokenLocation();
        Object value = switch (parser.currentToken()) {
            case START_OBJECT -> {
                Map<String, Part> parts = new LinkedHashMap<>();
                while (parser.nextToken() != JsonToken.END_OBJECT) {
                    String name = parser.currentName();
                    parser.nextToken();
                    parts.put(name, read(parser));
                }
                yield parts;
            }
            case START_ARRAY -> {
                List<Part> parts = new ArrayList<>();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    parts.add(read(parser));
                }
                yield parts;
            }
            case VALUE_STRING -> parser.getString();
            default -> new Literal(parser.getString());
        };
        return new Part(value, place.getLineNr(), place.getColumnNr());
    }

    @Nullable
    String text() {
        return value instanceof String text ? text : null;
    }

    @Nullable
    Part get(String name) {
        return value instanceof Map<?, ?> parts ? (Part) parts.get(name) : null;
    }

    /// The text that a part of this one is, null when it is none.
    @Nullable
    String text(String name) {
        Part part = get(name);
        return part == null ? null : part.text();
    }

    /// Its items, none when it is no list.
    @SuppressWarnings("unchecked")
    List<Part> items() {
        return value instanceof List<?> items ? (List<Part>) items : List.of();
    }

    SchemaFault fault(String text, String field) {
        return new SchemaFault(text, line, column, field);
    }
}
