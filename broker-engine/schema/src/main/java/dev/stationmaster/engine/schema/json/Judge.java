package dev.stationmaster.engine.schema.json;

import dev.stationmaster.engine.schema.json.Shape.Bound;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/// One look at a message: holds its values against shapes until the first that does not fit.
///
/// Confined to its caller. Ends by [OutOfTime] where it would take too long.
final class Judge {
    /// Fits a thread's usual stack of 1 MB several times over.
    private static final int DEPTH_MAX = 2_000;

    private final Effort effort;
    private final boolean isDynamic;
    private int depth;
    private @Nullable Scope scope;

    /// The shapes on the way to the one at hand, for `$dynamicRef`.
    private record Scope(Shape shape, @Nullable Scope before) {}

    Judge(boolean isDynamic, Effort effort) {
        this.isDynamic = isDynamic;
        this.effort = effort;
    }

    /// For a value that stands in a schema.
    static boolean isFitting(Shape shape, JsonNode value) {
        return new Judge(true, new Effort()).check(shape, value) == null;
    }

    /// @return null when the value fits
    @Nullable
    Fault check(Shape shape, JsonNode value) {
        effort.spend(5);
        if (++depth > DEPTH_MAX) {
            throw new OutOfTime();
        }
        Scope before = scope;
        if (isDynamic) {
            scope = new Scope(shape, before);
        }
        Fault fault = own(shape, value);
        if (fault == null && shape.target != null) {
            fault = check(target(shape, shape.target), value);
        }
        if (fault == null && shape.mixed != null) {
            fault = mixed(shape.mixed, value);
        }
        if (fault == null && value.isContainer()) {
            fault = unevaluated(shape, value);
        }
        scope = before;
        depth--;
        effort.spend(fault == null ? 0 : 10);
        return fault;
    }

    private boolean fits(Shape shape, JsonNode value) {
        return check(shape, value) == null;
    }

    /// What a reference names; a dynamic one the outermost anchor of its name on the way here.
    private Shape target(Shape shape, Shape target) {
        if (shape.dynamic == null) {
            return target;
        }
        Shape found = target;
        for (Scope next = scope; next != null; next = next.before()) {
            found = next.shape().anchors.getOrDefault(shape.dynamic, found);
        }
        return found;
    }

    private @Nullable Fault own(Shape shape, JsonNode value) {
        int type = Values.type(value);
        if ((shape.types & type) == 0) {
            return wrongType(shape, value);
        }
        if (shape.choices != null) {
            Fault fault = choices(shape.choices, type, value);
            if (fault != null) {
                return fault;
            }
        }
        return switch (type) {
            case Shape.OBJECT -> shape.objects == null ? null : object(shape.objects, value);
            case Shape.LIST -> shape.lists == null ? null : list(shape.lists, value);
            case Shape.TEXT -> shape.texts == null ? null : text(shape.texts, value.stringValue());
            case Shape.WHOLE, Shape.FRACTION -> shape.numbers == null ? null : number(shape.numbers, value);
            default -> null;
        };
    }

    private static Fault wrongType(Shape shape, JsonNode value) {
        return shape.isNothing()
                ? new Fault("false", () -> "is not allowed")
                : new Fault("type", () -> "must be " + Values.types(shape.types) + ", found " + Values.shown(value));
    }

    private @Nullable Fault choices(Shape.Choices choices, int type, JsonNode value) {
        boolean isOne = type == Shape.TEXT
                ? choices.texts().contains(value.stringValue())
                : choices.keys().size() > choices.texts().size()
                        && choices.keys().containsKey(Values.key(value, effort));
        return isOne
                ? null
                : new Fault(
                        choices.rule(), () -> "must be " + choices.shown() + ", found " + Values.cut(value.toString()));
    }

    @Nullable
    Fault text(Shape.Texts texts, String value) {
        effort.spend(value.length() / 16);
        if (value.length() / 2 < texts.min() || value.length() > texts.max()) {
            int length = value.codePointCount(0, value.length());
            if (length < texts.min()) {
                return new Fault("minLength", () -> "must have at least " + letters(texts.min()) + ", found " + length);
            }
            if (length > texts.max()) {
                return new Fault("maxLength", () -> "must have at most " + letters(texts.max()) + ", found " + length);
            }
        }
        Expression pattern = texts.pattern();
        if (pattern != null && !pattern.isIn(value, effort)) {
            return new Fault(
                    "pattern", () -> "must match pattern \"" + pattern + "\", found \"" + Values.cut(value) + "\"");
        }
        Format format = texts.format();
        return format == null || format.fits(value)
                ? null
                : new Fault("format", () -> "must be " + format.text() + ", found \"" + Values.cut(value) + "\"");
    }

    private static String letters(long count) {
        return count == 1 ? "1 character" : count + " characters";
    }

    private static @Nullable Fault number(Shape.Numbers numbers, JsonNode value) {
        Bound min = numbers.min();
        if (min != null && isBeyond(value, min, -1)) {
            return min.isExclusive()
                    ? new Fault("exclusiveMinimum", () -> "must be greater than " + min.value() + ", found " + value)
                    : new Fault("minimum", () -> "must be at least " + min.value() + ", found " + value);
        }
        Bound max = numbers.max();
        if (max != null && isBeyond(value, max, 1)) {
            return max.isExclusive()
                    ? new Fault("exclusiveMaximum", () -> "must be less than " + max.value() + ", found " + value)
                    : new Fault("maximum", () -> "must be at most " + max.value() + ", found " + value);
        }
        BigDecimal multipleOf = numbers.multipleOf();
        return multipleOf == null || isMultiple(value, multipleOf)
                ? null
                : new Fault("multipleOf", () -> "must be a multiple of " + multipleOf + ", found " + value);
    }

    private static boolean isBeyond(JsonNode value, Bound bound, int sign) {
        int difference = Double.compare(Values.near(value), bound.near());
        if (difference == 0 && !Values.isEndless(value)) {
            difference = value.decimalValue().compareTo(bound.value());
        }
        return difference == 0 ? bound.isExclusive() : Integer.signum(difference) == sign;
    }

    private static boolean isMultiple(JsonNode value, BigDecimal of) {
        return !Values.isEndless(value) && value.decimalValue().remainder(of).signum() == 0;
    }

    private @Nullable Fault list(Shape.Lists lists, JsonNode value) {
        int size = value.size();
        if (size < lists.min()) {
            return new Fault("minItems", () -> "must have at least " + values(lists.min()) + ", found " + size);
        }
        if (size > lists.max()) {
            return new Fault("maxItems", () -> "must have at most " + values(lists.max()) + ", found " + size);
        }
        int firstCount = lists.first().size();
        for (int i = 0; i < size && (i < firstCount || lists.rest() != null); i++) {
            Shape shape = i < firstCount ? lists.first().get(i) : lists.rest();
            if (shape != null && shape.isNothing()) {
                return new Fault("items", () -> "is not allowed").at(i);
            }
            Fault fault = shape == null ? null : check(shape, value.get(i));
            if (fault != null) {
                return fault.at(i);
            }
        }
        Fault fault = lists.isUnique() ? unique(value) : null;
        return fault == null && lists.contains() != null ? contained(lists, lists.contains(), value) : fault;
    }

    private static String values(long count) {
        return count == 1 ? "1 item" : count + " items";
    }

    private static String properties(long count) {
        return count == 1 ? "1 property" : count + " properties";
    }

    private @Nullable Fault unique(JsonNode value) {
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < value.size(); i++) {
            if (!seen.add(Values.key(value.get(i), effort))) {
                return new Fault("uniqueItems", () -> "duplicates an earlier item; items must be unique").at(i);
            }
        }
        return null;
    }

    private @Nullable Fault contained(Shape.Lists lists, Shape shape, JsonNode value) {
        long count = 0;
        for (JsonNode child : value) {
            count += fits(shape, child) ? 1 : 0;
        }
        long found = count;
        if (count < lists.minContains()) {
            return new Fault(
                    "contains",
                    () -> "must have at least " + values(lists.minContains()) + " matching \"contains\", found "
                            + found);
        }
        return count <= lists.maxContains()
                ? null
                : new Fault(
                        "maxContains",
                        () -> "must have at most " + values(lists.maxContains()) + " matching \"contains\", found "
                                + found);
    }

    private @Nullable Fault object(Shape.Objects objects, JsonNode value) {
        effort.spend(objects.required().size() + value.size());
        for (String name : objects.required()) {
            if (!value.has(name)) {
                return new Fault("required", () -> "is required but missing").in(name);
            }
        }
        int size = value.size();
        if (size < objects.min()) {
            return new Fault(
                    "minProperties", () -> "must have at least " + properties(objects.min()) + ", found " + size);
        }
        if (size > objects.max()) {
            return new Fault(
                    "maxProperties", () -> "must have at most " + properties(objects.max()) + ", found " + size);
        }
        for (Map.Entry<String, JsonNode> property : value.properties()) {
            Fault fault = property(objects, property.getKey(), property.getValue());
            if (fault != null) {
                return fault;
            }
        }
        return objects.needs().isEmpty() && objects.shapes().isEmpty() ? null : dependent(objects, value);
    }

    private @Nullable Fault property(Shape.Objects objects, String name, JsonNode value) {
        Shape shape = objects.properties().get(name);
        Fault fault = shape == null ? null : check(shape, value);
        boolean isNamed = shape != null;
        if (!objects.patterns().isEmpty()) {
            for (Map.Entry<Expression, Shape> pattern : objects.patterns().entrySet()) {
                if (fault == null && pattern.getKey().isIn(name, effort)) {
                    isNamed = true;
                    fault = check(pattern.getValue(), value);
                }
            }
        }
        if (fault == null && !isNamed && objects.rest() != null) {
            fault = objects.rest().isNothing()
                    ? new Fault("additionalProperties", () -> "is not allowed (additional property)")
                    : check(objects.rest(), value);
        }
        if (fault == null && objects.names() != null && !fits(objects.names(), StringNode.valueOf(name))) {
            fault = new Fault("propertyNames", () -> "is not a valid property name");
        }
        return fault == null ? null : fault.in(name);
    }

    private @Nullable Fault dependent(Shape.Objects objects, JsonNode value) {
        for (Map.Entry<String, Set<String>> need : objects.needs().entrySet()) {
            for (String name : value.has(need.getKey()) ? need.getValue() : Set.<String>of()) {
                if (!value.has(name)) {
                    return new Fault("dependentRequired", () -> "is required when " + need.getKey() + " is present")
                            .in(name);
                }
            }
        }
        for (Map.Entry<String, Shape> shape : objects.shapes().entrySet()) {
            Fault fault = value.has(shape.getKey()) ? check(shape.getValue(), value) : null;
            if (fault != null) {
                return fault;
            }
        }
        return null;
    }

    private @Nullable Fault mixed(Shape.Mixed mixed, JsonNode value) {
        for (Shape shape : mixed.all()) {
            Fault fault = check(shape, value);
            if (fault != null) {
                return fault;
            }
        }
        Fault fault = mixed.any().isEmpty() ? null : any("anyOf", mixed.any(), value);
        if (fault == null && !mixed.one().isEmpty()) {
            fault = one(mixed.one(), value);
        }
        if (fault == null && mixed.not() != null && fits(mixed.not(), value)) {
            fault = new Fault("not", () -> "must not match the schema in \"not\"");
        }
        if (fault == null && mixed.condition() != null) {
            Shape next = fits(mixed.condition(), value) ? mixed.then() : mixed.otherwise();
            fault = next == null ? null : check(next, value);
        }
        return fault;
    }

    /// Of all choices people mean the one that the value comes closest to: its fault is told, if there is one such.
    private @Nullable Fault any(String rule, List<Shape> shapes, JsonNode value) {
        Fault closest = null;
        boolean isAlone = true;
        for (Shape shape : shapes) {
            Fault fault = check(shape, value);
            if (fault == null) {
                return null;
            }
            int difference = closest == null ? 1 : fault.closeness() - closest.closeness();
            isAlone = difference > 0 || (isAlone && difference < 0);
            closest = difference > 0 ? fault : closest;
        }
        if (closest != null && (isAlone || closest.depth() > 0)) {
            return closest;
        }
        int types = 0;
        for (Shape shape : shapes) {
            types |= shape.types & (shape.target == null ? Shape.ANY : shape.target.types);
        }
        int allowed = types;
        return (types & Values.type(value)) == 0 && types != 0
                ? new Fault("type", () -> "must be " + Values.types(allowed) + ", found " + Values.shown(value))
                : new Fault(rule, () -> "matches none of the " + shapes.size() + " schemas in " + rule);
    }

    private @Nullable Fault one(List<Shape> shapes, JsonNode value) {
        int count = 0;
        for (Shape shape : shapes) {
            count += fits(shape, value) ? 1 : 0;
        }
        if (count == 0) {
            return any("oneOf", shapes, value);
        }
        return count == 1
                ? null
                : new Fault("oneOf", () -> "must match exactly one schema in oneOf, but matches several");
    }

    private @Nullable Fault unevaluated(Shape shape, JsonNode value) {
        Shape rest = value.isObject()
                ? shape.objects == null ? null : shape.objects.unevaluated()
                : shape.lists == null ? null : shape.lists.unevaluated();
        if (rest == null) {
            return null;
        }
        if (value.isObject()) {
            Set<String> seen = new HashSet<>();
            new Seen(this, effort).properties(shape, value, seen);
            for (Map.Entry<String, JsonNode> property : value.properties()) {
                if (!seen.contains(property.getKey()) && !fits(rest, property.getValue())) {
                    return new Fault("unevaluatedProperties", () -> "is not allowed").in(property.getKey());
                }
            }
            return null;
        }
        BitSet seen = new BitSet();
        new Seen(this, effort).items(shape, value, seen);
        for (int i = seen.nextClearBit(0); i < value.size(); i = seen.nextClearBit(i + 1)) {
            if (!fits(rest, value.get(i))) {
                return new Fault("unevaluatedItems", () -> "is not allowed").at(i);
            }
        }
        return null;
    }

    /// The shapes that count for a value beside a shape's own words: those that the value fits.
    List<Shape> followed(Shape shape, JsonNode value) {
        List<Shape> found = new ArrayList<>();
        if (shape.target != null) {
            found.add(target(shape, shape.target));
        }
        if (shape.mixed != null) {
            found.addAll(shape.mixed.all());
            found.addAll(shape.mixed.any());
            found.addAll(shape.mixed.one());
            if (shape.mixed.condition() != null) {
                boolean isTrue = fits(shape.mixed.condition(), value);
                Shape next = isTrue ? shape.mixed.then() : shape.mixed.otherwise();
                found.add(isTrue ? shape.mixed.condition() : Shape.of(true));
                found.add(next == null ? Shape.of(true) : next);
            }
        }
        if (shape.objects != null && value.isObject()) {
            shape.objects.shapes().forEach((name, dependent) -> {
                if (value.has(name)) {
                    found.add(dependent);
                }
            });
        }
        found.removeIf(next -> !fits(next, value));
        return found;
    }
}
