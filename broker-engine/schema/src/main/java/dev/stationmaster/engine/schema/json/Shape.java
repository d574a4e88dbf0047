package dev.stationmaster.engine.schema.json;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// What a value has to be: one schema of a text, whatever draft it was written in.
///
/// Shapes refer to one another in circles, so they are filled after they are made: by [ShapeReader], and never changed
/// afterwards. A part that is null asks nothing.
final class Shape {
    static final int OBJECT = 1;
    static final int LIST = 2;
    static final int TEXT = 4;
    static final int BOOLEAN = 8;
    static final int NULL = 16;
    static final int WHOLE = 32;
    static final int FRACTION = 64;
    static final int NUMBER = WHOLE | FRACTION;
    static final int ANY = 127;

    /// Where it stands in its text, as a JSON pointer.
    final String pointer;

    /// Kinds of values that are allowed, of the constants above.
    int types = ANY;

    @Nullable
    Choices choices;

    @Nullable
    Numbers numbers;

    @Nullable
    Texts texts;

    @Nullable
    Lists lists;

    @Nullable
    Objects objects;

    @Nullable
    Mixed mixed;

    /// What `$ref` names.
    @Nullable
    Shape target;

    /// Name of the `$dynamicAnchor` by which the target may be replaced.
    @Nullable
    String dynamic;

    /// Dynamic anchors of the text or part of a text in which this stands.
    Map<String, Shape> anchors = Map.of();

    Shape(String pointer) {
        this.pointer = pointer;
    }

    static Shape of(boolean allowed) {
        Shape shape = new Shape("");
        shape.types = allowed ? ANY : 0;
        return shape;
    }

    boolean isNothing() {
        return types == 0;
    }

    /// Schemas that the same value is held against, beside what its own words ask.
    List<Shape> sameValue() {
        List<Shape> found = new ArrayList<>();
        add(found, target);
        if (mixed != null) {
            found.addAll(mixed.all());
            found.addAll(mixed.any());
            found.addAll(mixed.one());
            add(found, mixed.not());
            add(found, mixed.condition());
            add(found, mixed.then());
            add(found, mixed.otherwise());
        }
        if (objects != null) {
            found.addAll(objects.shapes().values());
        }
        return found;
    }

    /// Schemas that the values in it are held against, and the names of its properties.
    List<Shape> inside() {
        List<Shape> found = new ArrayList<>();
        if (lists != null) {
            found.addAll(lists.first());
            add(found, lists.rest());
            add(found, lists.contains());
            add(found, lists.unevaluated());
        }
        if (objects != null) {
            found.addAll(objects.properties().values());
            found.addAll(objects.patterns().values());
            add(found, objects.rest());
            add(found, objects.names());
            add(found, objects.unevaluated());
        }
        return found;
    }

    private static void add(List<Shape> found, @Nullable Shape shape) {
        if (shape != null) {
            found.add(shape);
        }
    }

    /// The values of `enum` and `const`.
    ///
    /// @param keys [Values#key] of each, in the order of the text
    record Choices(String rule, Map<String, JsonNode> keys, Set<String> texts) {
        private static final int SHOWN_MAX = 10;

        static Choices of(String rule, Iterable<JsonNode> values) {
            Map<String, JsonNode> keys = new LinkedHashMap<>();
            Set<String> texts = new HashSet<>();
            for (JsonNode value : values) {
                keys.put(Values.key(value, new Effort()), value);
                if (value.isString()) {
                    texts.add(value.stringValue());
                }
            }
            return new Choices(rule, keys, texts);
        }

        /// `"red"`, or `one of "red", "blue"`.
        String shown() {
            String list = keys.values().stream()
                    .limit(SHOWN_MAX)
                    .map(value -> Values.cut(value.toString()))
                    .collect(Collectors.joining(", "));
            return (keys.size() == 1 ? "" : "one of ") + list + (keys.size() > SHOWN_MAX ? ", …" : "");
        }
    }

    /// @param near the same as a double, for the quick look
    record Bound(BigDecimal value, double near, boolean isExclusive) {}

    record Numbers(
            @Nullable Bound min,
            @Nullable Bound max,
            @Nullable BigDecimal multipleOf) {}

    record Texts(
            long min,
            long max,
            @Nullable Expression pattern,
            @Nullable Format format) {}

    /// @param first what the first values have to be, one by one
    /// @param rest what all after them have to be
    /// @param isContainedSeen whether values that fit `contains` count as looked at for `unevaluated`
    record Lists(
            long min,
            long max,
            boolean isUnique,
            List<Shape> first,
            @Nullable Shape rest,
            @Nullable Shape contains,
            long minContains,
            long maxContains,
            boolean isContainedSeen,
            @Nullable Shape unevaluated) {

        /// Where no other schema speaks of the list.
        Lists settled() {
            boolean isOpen = unevaluated != null && (contains == null || !isContainedSeen);
            return isOpen
                    ? new Lists(
                            min,
                            max,
                            isUnique,
                            first,
                            rest == null ? unevaluated : rest,
                            contains,
                            minContains,
                            maxContains,
                            isContainedSeen,
                            null)
                    : this;
        }
    }

    /// @param rest what properties have to be that neither `properties` nor `patterns` name
    /// @param needs names that have to be there when another is
    /// @param shapes what the object has to be when a name is there
    record Objects(
            Map<String, Shape> properties,
            Map<Expression, Shape> patterns,
            @Nullable Shape rest,
            @Nullable Shape names,
            Set<String> required,
            long min,
            long max,
            Map<String, Set<String>> needs,
            Map<String, Shape> shapes,
            @Nullable Shape unevaluated) {
        static final Objects EMPTY =
                new Objects(Map.of(), Map.of(), null, null, Set.of(), 0, Long.MAX_VALUE, Map.of(), Map.of(), null);

        /// Where no other schema speaks of the object.
        Objects settled() {
            return unevaluated == null
                    ? this
                    : new Objects(
                            properties,
                            patterns,
                            rest == null ? unevaluated : rest,
                            names,
                            required,
                            min,
                            max,
                            needs,
                            shapes,
                            null);
        }
    }

    record Mixed(
            List<Shape> all,
            List<Shape> any,
            List<Shape> one,
            @Nullable Shape not,
            @Nullable Shape condition,
            @Nullable Shape then,
            @Nullable Shape otherwise) {
        static final Mixed EMPTY = new Mixed(List.of(), List.of(), List.of(), null, null, null, null);
    }
}
