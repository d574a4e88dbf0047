package dev.stationmaster.engine.contract.filter;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;

/// Finds fields in JSON in one pass, without building a tree. Arrays are looked through: `items.sku` has the value of
/// each item. Immutable.
final class BodyFields {
    private static final int DEPTH_MAX = 500;

    /// One odd value must not hide the other fields: Python writes `NaN`, and numbers are read only as text here.
    private static final JsonFactory JSON = JsonFactory.builder()
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(DEPTH_MAX)
                    .maxNumberLength(Integer.MAX_VALUE)
                    .build())
            .build();

    /// A step on the way to fields, by what comes next.
    private static final class Step {
        final Map<String, Step> next = new TreeMap<>();
        final List<Integer> fields = new ArrayList<>();
    }

    private final List<Field> fields;
    private final Step root = new Step();

    /// @param fields of [Field.Kind#BODY], each once
    BodyFields(Stream<Field> fields) {
        this.fields = fields.toList();
        for (int number = 0; number < this.fields.size(); number++) {
            Step at = root;
            for (String step : this.fields.get(number).path()) {
                at = at.next.computeIfAbsent(UnicodeText.normalize(step), name -> new Step());
            }
            at.fields.add(number);
        }
    }

    /// Where the values of this field stand in what [#of] gives.
    int number(Field field) {
        return fields.indexOf(field);
    }

    /// The values by field; none at all where the payload is no JSON.
    List<List<Value>> of(byte[] payload) {
        List<List<Value>> values = nothing();
        if (!beginsLikeJson(payload)) {
            return values;
        }
        try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), payload)) {
            parser.nextToken();
            read(parser, List.of(root), values);
        } catch (JacksonException _) {
            return nothing();
        }
        return values;
    }

    private List<List<Value>> nothing() {
        List<List<Value>> values = new ArrayList<>(fields.size());
        fields.forEach(field -> values.add(new ArrayList<>(1)));
        return values;
    }

    /// So that a million texts do not cost a million exceptions.
    static boolean beginsLikeJson(byte[] payload) {
        for (byte sign : payload) {
            if (sign > ' ') {
                return sign == '{' || sign == '[';
            }
        }
        return false;
    }

    /// Reads the value that begins at the current token, to its end.
    private static void read(JsonParser parser, List<Step> at, List<List<Value>> values) {
        switch (parser.currentToken()) {
            case START_OBJECT -> {
                add(at, Value.OBJECT, values);
                for (String name = parser.nextName(); name != null; name = parser.nextName()) {
                    parser.nextToken();
                    follow(parser, next(at, UnicodeText.normalize(name), false), values);
                }
            }
            case START_ARRAY -> {
                int count = 0;
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    follow(parser, next(at, "[" + count++ + "]", true), values);
                }
                if (count == 0) {
                    add(at, Value.EMPTY_ARRAY, values);
                }
            }
            case VALUE_NULL -> add(at, Value.NULL, values);
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> {
                String number = parser.getString();
                boolean isFinite = Character.isDigit(number.charAt(number.length() - 1));
                add(at, new Value(isFinite ? Value.Type.NUMBER : Value.Type.TEXT, number), values);
            }
            default -> add(at, Value.of(parser.getString()), values);
        }
    }

    private static void follow(JsonParser parser, List<Step> at, List<List<Value>> values) {
        if (at.isEmpty()) {
            parser.skipChildren();
        } else {
            read(parser, at, values);
        }
    }

    /// @param stay whether what is wanted here is also wanted of each element
    private static List<Step> next(List<Step> at, String name, boolean stay) {
        List<Step> next = stay ? new ArrayList<>(at) : new ArrayList<>(1);
        for (Step step : at) {
            Step there = step.next.get(name);
            if (there != null) {
                next.add(there);
            }
        }
        return next;
    }

    private static void add(List<Step> at, Value value, List<List<Value>> values) {
        for (Step step : at) {
            step.fields.forEach(number -> values.get(number).add(value));
        }
    }
}
