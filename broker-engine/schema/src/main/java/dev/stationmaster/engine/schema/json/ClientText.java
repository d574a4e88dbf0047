package dev.stationmaster.engine.schema.json;

import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Writes shapes in the one dialect that all clients read: draft-07 with its exact address, no word or format of
/// others.
///
/// What cannot be said in it is left out, so the text lets more pass than the schema, never less. Where less asked
/// would
/// mean less allowed (`not`, `if`, `oneOf`), a part that is not exact takes the whole word with it.
final class ClientText {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    /// Clients agree on these: what passes [Format] passes them.
    private static final Set<Format> FORMATS = EnumSet.of(Format.DATE, Format.DATE_TIME, Format.IPV4, Format.UUID);
    private static final BigDecimal MULTIPLE_MAX = BigDecimal.valueOf(1L << 53);

    /// Names that every JavaScript object seems to have: the npm client finds them where they are not.
    private static final Set<String> INHERITED = Set.of(
            "constructor",
            "hasOwnProperty",
            "isPrototypeOf",
            "propertyIsEnumerable",
            "toLocaleString",
            "toString",
            "valueOf",
            "__proto__",
            "__defineGetter__",
            "__defineSetter__",
            "__lookupGetter__",
            "__lookupSetter__");

    private final Shape root;
    private final Map<Shape, String> names = new LinkedHashMap<>();
    private final Set<String> used = new HashSet<>();
    private final Deque<Shape> open = new ArrayDeque<>();

    ClientText(Shape root) {
        this.root = root;
    }

    String write() {
        ObjectNode text = NODES.objectNode();
        text.put("$schema", "http://json-schema.org/draft-07/schema#");
        text.setAll(object(root));
        ObjectNode definitions = NODES.objectNode();
        for (Shape next = open.poll(); next != null; next = open.poll()) {
            definitions.set(names.get(next), schema(next));
        }
        if (!definitions.isEmpty()) {
            text.set("definitions", definitions);
        }
        return text.toString();
    }

    private JsonNode schema(Shape shape) {
        return shape.isNothing() ? NODES.booleanNode(false) : object(shape);
    }

    private ObjectNode object(Shape shape) {
        ObjectNode out = NODES.objectNode();
        if (shape.isNothing() || (shape.choices != null && shape.choices.keys().isEmpty())) {
            return out.set("not", NODES.objectNode());
        }
        types(shape.types, out);
        if (shape.choices != null) {
            out.putArray("enum").addAll(shape.choices.keys().values());
        }
        if (shape.numbers != null) {
            numbers(shape.numbers, out);
        }
        if (shape.texts != null) {
            texts(shape.texts, out);
        }
        if (shape.lists != null) {
            lists(shape.lists, out);
        }
        ArrayNode all = NODES.arrayNode();
        if (shape.objects != null) {
            objects(shape.objects, out, all);
        }
        if (shape.mixed != null) {
            mixed(shape.mixed, out, all);
        }
        if (shape.target != null && shape.dynamic == null) {
            ObjectNode reference = NODES.objectNode().put("$ref", reference(shape.target));
            if (out.isEmpty() && all.isEmpty()) {
                return reference;
            }
            all.add(reference); // draft-07 passes over what stands beside a reference
        }
        if (!all.isEmpty()) {
            out.set("allOf", all);
        }
        return out;
    }

    private String reference(Shape target) {
        if (target == root) {
            return "#";
        }
        String name = names.get(target);
        if (name == null) {
            String plain = target.pointer.replaceFirst("^.*/", "").replaceAll("[^A-Za-z0-9_]", "_");
            name = plain.isEmpty() || !used.add(plain) ? plain + "_" + names.size() : plain;
            used.add(name);
            names.put(target, name);
            open.add(target);
        }
        return "#/definitions/" + name;
    }

    private static void types(int types, ObjectNode out) {
        if (types == Shape.ANY) {
            return;
        }
        ArrayNode list = NODES.arrayNode();
        for (Map.Entry<String, Integer> type : Words.TYPES.entrySet()) {
            boolean isPartOfNumber = type.getValue() == Shape.WHOLE && (types & Shape.FRACTION) != 0;
            if ((types & type.getValue()) == type.getValue() && !isPartOfNumber) {
                list.add(type.getKey());
            }
        }
        out.set("type", list.size() == 1 ? list.get(0) : list);
    }

    private static void numbers(Shape.Numbers numbers, ObjectNode out) {
        if (numbers.min() != null) {
            out.put(
                    numbers.min().isExclusive() ? "exclusiveMinimum" : "minimum",
                    numbers.min().value());
        }
        if (numbers.max() != null) {
            out.put(
                    numbers.max().isExclusive() ? "exclusiveMaximum" : "maximum",
                    numbers.max().value());
        }
        if (isPlainMultiple(numbers)) {
            out.put("multipleOf", numbers.multipleOf());
        }
    }

    /// Clients divide with binary fractions, in which 19.99 is no multiple of 0.01.
    private static boolean isPlainMultiple(Shape.Numbers numbers) {
        BigDecimal of = numbers.multipleOf();
        return of != null && of.stripTrailingZeros().scale() <= 0 && of.compareTo(MULTIPLE_MAX) < 0;
    }

    private static void texts(Shape.Texts texts, ObjectNode out) {
        if (texts.min() > 0) {
            out.put("minLength", texts.min());
        }
        if (texts.max() < Long.MAX_VALUE) {
            out.put("maxLength", texts.max());
        }
        if (texts.pattern() != null && texts.pattern().portable != null) {
            out.put("pattern", texts.pattern().portable);
        }
        if (texts.format() != null && FORMATS.contains(texts.format())) {
            out.put("format", texts.format().word());
        }
    }

    private void lists(Shape.Lists lists, ObjectNode out) {
        if (lists.min() > 0) {
            out.put("minItems", lists.min());
        }
        if (lists.max() < Long.MAX_VALUE) {
            out.put("maxItems", lists.max());
        }
        if (lists.isUnique()) {
            out.put("uniqueItems", true);
        }
        if (!lists.first().isEmpty()) {
            out.set("items", list(lists.first()));
        }
        if (lists.rest() != null) {
            out.set(lists.first().isEmpty() ? "items" : "additionalItems", schema(lists.rest()));
        }
        if (lists.contains() != null && lists.minContains() > 0) {
            out.set("contains", schema(lists.contains()));
        }
    }

    private ArrayNode list(List<Shape> shapes) {
        ArrayNode out = NODES.arrayNode();
        shapes.forEach(shape -> out.add(schema(shape)));
        return out;
    }

    private void objects(Shape.Objects objects, ObjectNode out, ArrayNode all) {
        if (!objects.required().isEmpty()) {
            objects.required().forEach(out.putArray("required")::add);
        }
        if (objects.min() > 0) {
            out.put("minProperties", objects.min());
        }
        if (objects.max() < Long.MAX_VALUE) {
            out.put("maxProperties", objects.max());
        }
        if (objects.names() != null) {
            out.set("propertyNames", schema(objects.names()));
        }
        ObjectNode dependencies = NODES.objectNode();
        objects.shapes().forEach((name, dependent) -> dependencies.set(name, schema(dependent)));
        objects.needs().forEach((name, needed) -> {
            if (dependencies.has(name)) {
                all.add(NODES.objectNode()
                        .set("dependencies", NODES.objectNode().set(name, names(needed))));
            } else {
                dependencies.set(name, names(needed));
            }
        });
        dependencies.remove(INHERITED);
        if (!dependencies.isEmpty()) {
            out.set("dependencies", dependencies);
        }
        properties(objects, out, all);
    }

    private static ArrayNode names(Set<String> names) {
        ArrayNode out = NODES.arrayNode();
        names.forEach(out::add);
        return out;
    }

    /// The npm client refuses a name that a pattern matches too: then both stand apart.
    private void properties(Shape.Objects objects, ObjectNode out, ArrayNode all) {
        ObjectNode properties = NODES.objectNode();
        ObjectNode patterns = NODES.objectNode();
        objects.properties().forEach((name, property) -> {
            if (INHERITED.contains(name)) {
                patterns.set("^" + quoted(name) + "$", schema(property));
            } else {
                properties.set(name, schema(property));
            }
        });
        if (!properties.isEmpty()) {
            out.set("properties", properties);
        }
        boolean isPortable = true;
        boolean isApart = false;
        for (Map.Entry<Expression, Shape> pattern : objects.patterns().entrySet()) {
            if (pattern.getKey().portable == null) {
                isPortable = false;
                continue;
            }
            patterns.set(pattern.getKey().portable, schema(pattern.getValue()));
            isApart |= properties.propertyNames().stream()
                    .anyMatch(name -> pattern.getKey().isIn(name, new Effort()));
        }
        ObjectNode holder = isApart ? all.addObject() : out;
        if (objects.rest() != null && isPortable) {
            holder.set("additionalProperties", schema(objects.rest()));
            if (isApart) {
                properties.propertyNames().forEach(name -> patterns.putObject("^" + quoted(name) + "$"));
            }
        }
        if (!patterns.isEmpty()) {
            holder.set("patternProperties", patterns);
        }
    }

    private static String quoted(String name) {
        return name.replaceAll("[\\\\^$.*+?()\\[\\]{}|]", "\\\\$0");
    }

    private void mixed(Shape.Mixed mixed, ObjectNode out, ArrayNode all) {
        mixed.all().forEach(shape -> all.add(schema(shape)));
        if (!mixed.any().isEmpty()) {
            out.set("anyOf", list(mixed.any()));
        }
        if (!mixed.one().isEmpty()) {
            boolean isExact = mixed.one().stream().allMatch(ClientText::isExact);
            if (isExact) {
                out.set("oneOf", list(mixed.one()));
            } else {
                all.addObject().set("anyOf", list(mixed.one()));
            }
        }
        if (mixed.not() != null && isExact(mixed.not())) {
            out.set("not", schema(mixed.not()));
        }
        if (mixed.condition() != null
                && (mixed.then() != null || mixed.otherwise() != null)
                && isExact(mixed.condition())) {
            out.set("if", schema(mixed.condition()));
            if (mixed.then() != null) {
                out.set("then", schema(mixed.then()));
            }
            if (mixed.otherwise() != null) {
                out.set("else", schema(mixed.otherwise()));
            }
        }
    }

    /// Whether the text says all that a schema asks, down to its last part.
    private static boolean isExact(Shape start) {
        Set<Shape> seen = new HashSet<>();
        Deque<Shape> open = new ArrayDeque<>(List.of(start));
        for (Shape next = open.poll(); next != null; next = open.poll()) {
            if (seen.add(next)) {
                if (!isSaid(next)) {
                    return false;
                }
                open.addAll(next.sameValue());
                open.addAll(next.inside());
            }
        }
        return true;
    }

    private static boolean isSaid(Shape shape) {
        Shape.Numbers numbers = shape.numbers;
        Shape.Texts texts = shape.texts;
        Shape.Lists lists = shape.lists;
        Shape.Objects objects = shape.objects;
        return shape.dynamic == null
                && (numbers == null || numbers.multipleOf() == null || isPlainMultiple(numbers))
                && (texts == null || (texts.format() == null && isPortable(texts.pattern())))
                && (lists == null
                        || (lists.unevaluated() == null
                                && lists.minContains() < 2
                                && lists.maxContains() == Long.MAX_VALUE))
                && (objects == null
                        || (objects.unevaluated() == null
                                && Collections.disjoint(objects.required(), INHERITED)
                                && objects.patterns().keySet().stream().allMatch(ClientText::isPortable)));
    }

    private static boolean isPortable(@Nullable Expression expression) {
        return expression == null || expression.portable != null;
    }
}
