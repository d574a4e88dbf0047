package dev.stationmaster.engine.schema.json;

import dev.stationmaster.engine.schema.SchemaFault;
import dev.stationmaster.engine.schema.SchemaText;
import dev.stationmaster.engine.schema.json.Library.Spot;
import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// Makes shapes of a text and refuses what is no schema.
///
/// Shapes are handed out empty and filled one after the other, so neither circles nor long chains of references nest.
final class ShapeReader {
    private static final List<String> REMARKS = List.of("title", "description", "$comment", "format");

    private final Library library;
    private final IdentityHashMap<JsonNode, Shape> shapes = new IdentityHashMap<>();
    private final Deque<Spot> open = new ArrayDeque<>();

    /// The dynamic anchors of each home, shared by all of its shapes.
    private final IdentityHashMap<Library.Home, Map<String, Shape>> anchorsByHome = new IdentityHashMap<>();

    private boolean isDynamic;

    private ShapeReader(Library library) {
        this.library = library;
    }

    /// @param isDynamic whether a `$dynamicRef` is in it, so that the way to it counts
    /// @param references names of the registered schemas that it uses
    record Result(Shape root, boolean isDynamic, Set<String> references) {}

    static Result read(SchemaText schema) throws SchemaFault {
        Library library = new Library(schema);
        ShapeReader reader = new ShapeReader(library);
        Shape root = reader.shape(library.main());
        Map<Shape, Spot> filled = new LinkedHashMap<>();
        for (Spot next = reader.open.poll(); next != null; next = reader.open.poll()) {
            Shape shape = reader.shape(next);
            reader.fill(shape, next);
            filled.put(shape, next);
        }
        Circles.refuse(filled);
        return new Result(root, reader.isDynamic, library.usedSchemas());
    }

    private Shape shape(Spot spot) throws SchemaFault {
        JsonNode node = spot.node();
        if (node.isBoolean() && spot.home().draft() != Draft.DRAFT_4) {
            return Shape.of(node.booleanValue());
        }
        if (!node.isObject()) {
            throw spot.fault("a schema must be an object, found " + Values.shown(node));
        }
        Shape known = shapes.get(node);
        if (known != null) {
            return known;
        }
        Shape made = new Shape(spot.pointer());
        shapes.put(node, made);
        open.add(library.settled(spot));
        return made;
    }

    private void fill(Shape shape, Spot spot) throws SchemaFault {
        Words words = new Words(spot);
        List<Shape> others = references(shape, words);
        for (String word : List.of("definitions", "$defs")) {
            named(words, word);
        }
        if (words.has("$ref") && spot.home().draft().isReferenceAlone()) {
            return;
        }
        for (String word : REMARKS) {
            var _ = words.text(word);
        }
        shape.types = words.types();
        shape.choices = choices(words);
        shape.numbers = numbers(words);
        shape.texts = texts(words);
        shape.lists = lists(words);
        shape.objects = objects(words);
        shape.mixed = mixed(words, others);
        if (shape.sameValue().isEmpty()) { // then unevaluated… says the same as additional…
            shape.lists = shape.lists == null ? null : shape.lists.settled();
            shape.objects = shape.objects == null ? null : shape.objects.settled();
        }
    }

    /// @return what else the value has to be, where more than one reference stands in a schema
    private List<Shape> references(Shape shape, Words words) throws SchemaFault {
        Map<String, Shape> anchors = anchorsByHome.get(words.spot().home());
        if (anchors == null) {
            anchors = new LinkedHashMap<>();
            for (Map.Entry<String, Spot> anchor : words.spot().home().dynamic().entrySet()) {
                anchors.put(anchor.getKey(), shape(anchor.getValue()));
            }
            anchorsByHome.put(words.spot().home(), anchors);
        }
        shape.anchors = anchors;
        List<Shape> others = new ArrayList<>();
        for (String word : List.of("$ref", "$dynamicRef", "$recursiveRef")) {
            if (words.text(word) == null) {
                continue;
            }
            Shape holder = shape;
            if (shape.target != null) {
                holder = new Shape(shape.pointer);
                holder.anchors = anchors;
                others.add(holder);
            }
            Spot found = library.find(words.spot().in(word));
            holder.target = shape(found);
            holder.dynamic =
                    word.equals("$ref") ? null : anchor(words.spot().node().path(word), found);
            isDynamic |= holder.dynamic != null;
        }
        return others;
    }

    /// By which name what was found may be replaced on the way to it: only if the reference itself used that name.
    private static @Nullable String anchor(JsonNode reference, Spot found) {
        String name = reference.stringValue().replaceFirst("^[^#]*#?", "");
        Spot anchor = found.home().dynamic().get(name);
        return anchor != null && anchor.pointer().equals(found.pointer()) ? name : null;
    }

    private static Shape.@Nullable Choices choices(Words words) throws SchemaFault {
        if (words.has("enum") && !words.node("enum").isArray()) {
            throw words.wrong("enum", "an array");
        }
        Shape.Choices choices = words.has("enum") ? Shape.Choices.of("enum", words.node("enum")) : null;
        if (!words.has("const")) {
            return choices;
        }
        JsonNode constant = words.node("const");
        boolean isChoice = choices == null || choices.keys().containsKey(Values.key(constant, new Effort()));
        return Shape.Choices.of("const", isChoice ? List.of(constant) : List.of());
    }

    private static Shape.@Nullable Numbers numbers(Words words) throws SchemaFault {
        Shape.Bound min = bound(words, "minimum", "exclusiveMinimum", true);
        Shape.Bound max = bound(words, "maximum", "exclusiveMaximum", false);
        BigDecimal multipleOf = words.number("multipleOf");
        if (multipleOf != null && multipleOf.signum() <= 0) {
            throw words.wrong("multipleOf", "a number greater than 0");
        }
        return min == null && max == null && multipleOf == null ? null : new Shape.Numbers(min, max, multipleOf);
    }

    /// The tighter of both words. In draft 04 the second is true or false and says how the first is meant.
    private static Shape.@Nullable Bound bound(Words words, String open, String exclusive, boolean isLower)
            throws SchemaFault {
        BigDecimal limit = words.number(open);
        Draft draft = words.spot().home().draft();
        boolean isFlag = draft == Draft.DRAFT_4
                || (draft == Draft.UNSAID && words.node(exclusive).isBoolean());
        if (isFlag) {
            boolean isExclusive = words.isTrue(exclusive);
            return limit == null ? null : new Shape.Bound(limit, limit.doubleValue(), isExclusive);
        }
        BigDecimal beyond = words.number(exclusive);
        boolean isTighter = beyond != null
                && (limit == null || (isLower ? beyond.compareTo(limit) >= 0 : beyond.compareTo(limit) <= 0));
        if (beyond != null && isTighter) {
            return new Shape.Bound(beyond, beyond.doubleValue(), true);
        }
        return limit == null ? null : new Shape.Bound(limit, limit.doubleValue(), false);
    }

    private static Shape.@Nullable Texts texts(Words words) throws SchemaFault {
        long min = words.count("minLength", 0);
        long max = words.count("maxLength", Long.MAX_VALUE);
        String pattern = words.text("pattern");
        String format = words.text("format");
        Expression expression = pattern == null ? null : expression(words.spot().in("pattern"), pattern);
        Format known = format == null ? null : Format.of(format).orElse(null);
        boolean isEmpty = min == 0 && max == Long.MAX_VALUE && expression == null && known == null;
        return isEmpty ? null : new Shape.Texts(min, max, expression, known);
    }

    private static Expression expression(Spot spot, String pattern) throws SchemaFault {
        try {
            return new Expression(pattern);
        } catch (PatternSyntaxException e) {
            throw spot.fault("\"" + Values.cut(pattern) + "\" is not a valid regular expression: "
                    + e.getDescription().substring(0, 1).toLowerCase(java.util.Locale.ROOT)
                    + e.getDescription().substring(1));
        }
    }

    private Shape.@Nullable Lists lists(Words words) throws SchemaFault {
        boolean isOldForm = words.node("items").isArray();
        if (isOldForm && words.spot().home().draft() == Draft.DRAFT_2020) {
            throw words.wrong("items", "a single schema (use prefixItems for tuples in draft 2020-12)");
        }
        List<Shape> first = isOldForm ? schemas(words, "items") : schemas(words, "prefixItems");
        Shape rest = isOldForm ? schema(words, "additionalItems") : schema(words, "items");
        Shape contains = schema(words, "contains");
        Shape unevaluated = schema(words, "unevaluatedItems");
        long min = words.count("minItems", 0);
        long max = words.count("maxItems", Long.MAX_VALUE);
        long minContains = words.count("minContains", 1);
        long maxContains = words.count("maxContains", Long.MAX_VALUE);
        boolean isUnique = words.isTrue("uniqueItems");
        boolean isEmpty = first.isEmpty()
                && rest == null
                && contains == null
                && unevaluated == null
                && min == 0
                && max == Long.MAX_VALUE
                && !isUnique;
        return isEmpty
                ? null
                : new Shape.Lists(
                        min,
                        max,
                        isUnique,
                        first,
                        rest,
                        contains,
                        minContains,
                        maxContains,
                        words.spot().home().draft() != Draft.DRAFT_2019,
                        unevaluated);
    }

    private Shape.@Nullable Objects objects(Words words) throws SchemaFault {
        Map<String, Shape> properties = named(words, "properties");
        Map<Expression, Shape> patterns = new LinkedHashMap<>();
        for (Map.Entry<String, Shape> pattern :
                named(words, "patternProperties").entrySet()) {
            Spot spot = words.spot().in("patternProperties").in(pattern.getKey());
            patterns.put(expression(spot, pattern.getKey()), pattern.getValue());
        }
        Set<String> required = words.has("required") ? words.names("required") : Set.of();
        Map<String, Set<String>> needs = new LinkedHashMap<>();
        Map<String, Shape> shapes = new LinkedHashMap<>(named(words, "dependentSchemas"));
        for (String word : List.of("dependentRequired", "dependencies")) {
            needs(words, word, needs, shapes);
        }
        Shape.Objects objects = new Shape.Objects(
                properties,
                patterns,
                schema(words, "additionalProperties"),
                schema(words, "propertyNames"),
                required,
                words.count("minProperties", 0),
                words.count("maxProperties", Long.MAX_VALUE),
                needs,
                shapes,
                schema(words, "unevaluatedProperties"));
        return objects.equals(Shape.Objects.EMPTY) ? null : objects;
    }

    /// `dependencies` has lists of names and schemas side by side.
    private void needs(Words words, String word, Map<String, Set<String>> needs, Map<String, Shape> shapes)
            throws SchemaFault {
        if (!words.has(word)) {
            return;
        }
        if (!words.node(word).isObject()) {
            throw words.wrong(word, "an object");
        }
        Spot map = words.spot().in(word);
        for (String name : map.node().propertyNames()) {
            Spot spot = map.in(name);
            if (spot.node().isArray() || word.equals("dependentRequired")) {
                needs.put(name, Words.names(spot, word));
            } else {
                shapes.put(name, shape(spot));
            }
        }
    }

    private Shape.@Nullable Mixed mixed(Words words, List<Shape> others) throws SchemaFault {
        List<Shape> all = new ArrayList<>(others);
        all.addAll(some(words, "allOf"));
        Shape.Mixed mixed = new Shape.Mixed(
                all,
                some(words, "anyOf"),
                some(words, "oneOf"),
                schema(words, "not"),
                schema(words, "if"),
                schema(words, "then"),
                schema(words, "else"));
        return mixed.equals(Shape.Mixed.EMPTY) ? null : mixed;
    }

    private List<Shape> some(Words words, String word) throws SchemaFault {
        if (words.has(word) && words.node(word).isArray() && words.node(word).isEmpty()) {
            throw words.spot().in(word).fault(word + " must have at least one schema");
        }
        return schemas(words, word);
    }

    private @Nullable Shape schema(Words words, String word) throws SchemaFault {
        if (!words.has(word)) {
            return null;
        }
        boolean isOldFlag = words.node(word).isBoolean() && word.startsWith("additional"); // the one place in draft 04
        return isOldFlag ? Shape.of(words.isTrue(word)) : shape(words.spot().in(word));
    }

    private List<Shape> schemas(Words words, String word) throws SchemaFault {
        if (!words.has(word)) {
            return List.of();
        }
        if (!words.node(word).isArray()) {
            throw words.wrong(word, "an array of schemas");
        }
        List<Shape> schemas = new ArrayList<>();
        for (int i = 0; i < words.node(word).size(); i++) {
            schemas.add(shape(words.spot().in(word).at(i)));
        }
        return schemas;
    }

    private Map<String, Shape> named(Words words, String word) throws SchemaFault {
        if (!words.has(word)) {
            return Map.of();
        }
        if (!words.node(word).isObject()) {
            throw words.wrong(word, "an object whose values are schemas");
        }
        Map<String, Shape> schemas = new LinkedHashMap<>();
        for (String name : words.node(word).propertyNames()) {
            schemas.put(name, shape(words.spot().in(word).in(name)));
        }
        return schemas;
    }
}
