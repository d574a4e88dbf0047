package dev.stationmaster.engine.schema.json;

import dev.stationmaster.engine.schema.json.Shape.Bound;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// Looks for values that fit one schema and not another, without ever making one: from what is known of a value it
/// follows whether it fits. What does not follow counts as a gap, so some gaps are none; what has no gap is sure.
final class Inclusion {
    private static final int STEPS_MAX = 50_000;
    private static final int GAPS_MAX = 500;

    /// @param text what the other schema asks and the first does not: "must be text"
    record Gap(String field, String text) {}

    /// Where in a message, and what is found there.
    private record Question(Set<Shape> known, Shape wanted) {}

    private final Set<Question> open;
    private final Set<Gap> gaps = new LinkedHashSet<>();
    private final int[] steps;

    private Inclusion(Set<Question> open, int[] steps) {
        this.open = open;
        this.steps = steps;
    }

    /// What `wanted` asks that not every value of `given` has.
    static Set<Gap> gaps(Shape given, Shape wanted) {
        Inclusion inclusion = new Inclusion(new HashSet<>(), new int[1]);
        try {
            inclusion.compare(Known.of(List.of(given)), wanted, "");
        } catch (OutOfTime | StackOverflowError e) {
            if (inclusion.gaps.isEmpty()) {
                inclusion.gap("", "has constraints that are too complex to compare");
            }
        }
        return inclusion.gaps;
    }

    /// Whether all that is known suffices for a shape.
    boolean isWithin(Known known, Shape wanted) {
        Inclusion inclusion = new Inclusion(open, steps);
        inclusion.compare(known, wanted, "");
        return inclusion.gaps.isEmpty();
    }

    void gap(String field, String text) {
        gaps.add(new Gap(field, text));
        if (gaps.size() >= GAPS_MAX) {
            throw new OutOfTime(); // nobody reads on
        }
    }

    void compare(Known known, Shape wanted, String field) {
        if (++steps[0] > STEPS_MAX) {
            throw new OutOfTime();
        }
        if (known.types() == 0 || known.all().stream().anyMatch(shape -> Twins.same(shape, wanted))) {
            return;
        }
        Question question = new Question(known.all(), wanted);
        if (!open.add(question)) {
            return; // asked further up, for a value around this one: it holds here if it holds there
        }
        List<JsonNode> values = known.values();
        List<Known> cases = values == null ? known.cases() : List.of();
        if (values != null) {
            values(values, wanted, field);
        } else if (cases.isEmpty()) {
            own(known, wanted, field);
            mixed(known, wanted, field);
        } else {
            cases.forEach(next -> compare(next, wanted, field));
        }
        open.remove(question);
    }

    private void values(List<JsonNode> values, Shape wanted, String field) {
        String refused = values.stream()
                .filter(value -> !Judge.isFitting(wanted, value))
                .limit(5)
                .map(value -> Values.cut(value.toString()))
                .collect(Collectors.joining(" or "));
        if (!refused.isEmpty()) {
            gap(field, "must not be " + refused);
        }
    }

    private void own(Known known, Shape wanted, String field) {
        int types = known.types();
        if ((types & ~wanted.types) != 0) {
            gap(field, wanted.isNothing() ? "is not allowed" : "must be " + Values.types(wanted.types));
        }
        int shared = types & wanted.types;
        if (wanted.choices != null && shared != 0) {
            gap(field, "must be " + wanted.choices.shown());
            return;
        }
        if (wanted.numbers != null && (shared & Shape.NUMBER) != 0) {
            numbers(known.parts(shape -> shape.numbers), (shared & Shape.FRACTION) == 0, wanted.numbers, field);
        }
        if (wanted.texts != null && (shared & Shape.TEXT) != 0) {
            texts(known.parts(shape -> shape.texts), wanted.texts, field);
        }
        if (wanted.lists != null && (shared & Shape.LIST) != 0) {
            new ListInclusion(this, known.parts(shape -> shape.lists)).compare(wanted.lists, field);
        }
        if (wanted.objects != null && (shared & Shape.OBJECT) != 0) {
            new ObjectInclusion(this, known).compare(wanted.objects, field);
        }
    }

    private void numbers(List<Shape.Numbers> known, boolean isWhole, Shape.Numbers wanted, String field) {
        Bound min = wanted.min();
        if (min != null && known.stream().noneMatch(numbers -> isTighter(numbers.min(), min, isWhole, 1))) {
            gap(field, (min.isExclusive() ? "must be greater than " : "must be at least ") + min.value());
        }
        Bound max = wanted.max();
        if (max != null && known.stream().noneMatch(numbers -> isTighter(numbers.max(), max, isWhole, -1))) {
            gap(field, (max.isExclusive() ? "must be less than " : "must be at most ") + max.value());
        }
        BigDecimal of = wanted.multipleOf();
        boolean isMultiple = of == null
                || (isWhole && BigDecimal.ONE.remainder(of).signum() == 0)
                || known.stream()
                        .anyMatch(numbers -> numbers.multipleOf() != null
                                && numbers.multipleOf().remainder(of).signum() == 0);
        if (!isMultiple) {
            gap(field, "must be a multiple of " + of);
        }
    }

    /// @param sign 1 for a lower bound, -1 for an upper one
    private static boolean isTighter(@Nullable Bound known, Bound wanted, boolean isWhole, int sign) {
        if (known == null) {
            return false;
        }
        BigDecimal mine = isWhole ? reached(known, sign) : known.value();
        BigDecimal others = isWhole ? reached(wanted, sign) : wanted.value();
        int difference = sign > 0 ? mine.compareTo(others) : others.compareTo(mine);
        if (isWhole) {
            return difference >= 0;
        }
        return difference > 0 || (difference == 0 && (known.isExclusive() || !wanted.isExclusive()));
    }

    /// The first whole number that a bound lets pass.
    private static BigDecimal reached(Bound bound, int sign) {
        BigDecimal whole = bound.value().setScale(0, sign > 0 ? RoundingMode.CEILING : RoundingMode.FLOOR);
        boolean isOnIt = bound.isExclusive() && whole.compareTo(bound.value()) == 0;
        return isOnIt ? whole.add(BigDecimal.valueOf(sign)) : whole;
    }

    private void texts(List<Shape.Texts> known, Shape.Texts wanted, String field) {
        if (wanted.min() > 0 && known.stream().noneMatch(texts -> texts.min() >= wanted.min())) {
            gap(field, "must have a length of at least " + wanted.min());
        }
        if (wanted.max() < Long.MAX_VALUE && known.stream().noneMatch(texts -> texts.max() <= wanted.max())) {
            gap(field, "must have a length of at most " + wanted.max());
        }
        Expression pattern = wanted.pattern();
        if (pattern != null && known.stream().noneMatch(texts -> Objects.equals(pattern, texts.pattern()))) {
            gap(field, "must match pattern \"" + Values.cut(pattern.source) + "\"");
        }
        Format format = wanted.format();
        if (format != null && known.stream().noneMatch(texts -> texts.format() == format)) {
            gap(field, "must be " + format.text());
        }
    }

    private void mixed(Known known, Shape wanted, String field) {
        if (wanted.dynamic != null) {
            gap(field, "must match a $dynamicRef (which cannot be compared)");
        } else if (wanted.target != null) {
            compare(known, wanted.target, field);
        }
        if (wanted.mixed == null) {
            return;
        }
        Shape.Mixed mixed = wanted.mixed;
        mixed.all().forEach(part -> compare(known, part, field));
        choices(known, mixed.any(), field);
        choices(known, mixed.one(), field);
        if (mixed.one().size() > 1 && !Apart.areApart(mixed.one())) {
            gap(
                    field,
                    "must match exactly one of " + mixed.one().size()
                            + " overlapping schemas in oneOf (which cannot be compared)");
        }
        if (mixed.not() != null && !isExcluded(known, mixed.not())) {
            gap(field, "must not match the schema in \"not\"");
        }
        if (mixed.condition() != null) {
            condition(known, mixed, mixed.condition(), field);
        }
    }

    /// Each kind of value may fit another choice.
    private void choices(Known known, List<Shape> choices, String field) {
        if (choices.isEmpty() || choices.stream().anyMatch(choice -> isWithin(known, choice))) {
            return;
        }
        for (int type = 1; type < Shape.ANY; type <<= 1) {
            if ((known.types() & type) != 0) {
                Shape only = new Shape("");
                only.types = type;
                Known narrower = known.and(List.of(only));
                if (choices.stream().noneMatch(choice -> isWithin(narrower, choice))) {
                    gap(
                            field,
                            choices.size() == 1
                                    ? "must match the schema in anyOf or oneOf"
                                    : "must match one of the " + choices.size() + " schemas in anyOf or oneOf");
                    return;
                }
            }
        }
    }

    private boolean isExcluded(Known known, Shape unwanted) {
        return (known.types() & unwanted.types) == 0
                || known.parts(shape -> shape.mixed).stream()
                        .anyMatch(mixed -> mixed.not() != null && isWithin(Known.of(List.of(unwanted)), mixed.not()));
    }

    private void condition(Known known, Shape.Mixed wanted, Shape condition, String field) {
        Known isTrue = known.and(List.of(condition));
        Known isFalse = known;
        for (Shape.Mixed mixed : known.parts(shape -> shape.mixed)) {
            if (mixed.condition() != null && Twins.same(mixed.condition(), condition)) {
                isTrue = mixed.then() == null ? isTrue : isTrue.and(List.of(mixed.then()));
                isFalse = mixed.otherwise() == null ? isFalse : isFalse.and(List.of(mixed.otherwise()));
            }
        }
        if (wanted.then() != null) {
            compare(isTrue, wanted.then(), field);
        }
        if (wanted.otherwise() != null && !isWithin(known, condition)) {
            compare(isFalse, wanted.otherwise(), field);
        }
    }
}
