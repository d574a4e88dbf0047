package dev.stationmaster.engine.schema.json;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A [Shape] as a [Glance] needs it. Outlines refer to one another in circles: [#of] fills them, and nobody changes
/// them afterwards.
final class Outline {
    private static final Spellings NO_NAMES = new Spellings(List.of());

    /// Of a value of which nothing is asked.
    static final Outline ANY = new Outline(Shape.of(true));

    final Shape shape;
    final int types;

    /// Whether all that it asks can be seen while the bytes go by once.
    final boolean isPlain;

    /// Property names, the required ones first.
    Spellings names = NO_NAMES;

    /// In the order of the names.
    Outline[] properties = {};

    /// A bit for each required one among the names.
    long required;

    /// Of properties without a name here.
    Outline rest = this;

    Outline items = this;

    /// The texts among its choices, null where it has no choices.
    @Nullable
    Spellings choices;

    /// What its pattern asks, if that can be told from the bytes.
    @Nullable
    Run run;

    /// Numbers between these two fit; of others it takes a closer look to tell.
    double above = Double.NEGATIVE_INFINITY;

    double below = Double.POSITIVE_INFINITY;

    private Outline(Shape shape) {
        this.shape = shape;
        types = shape.types;
        isPlain = shape.target == null
                && shape.mixed == null
                && (shape.choices == null || shape.choices.texts().size() <= Spellings.COUNT_MAX)
                && (shape.objects == null || isPlain(shape.objects))
                && (shape.lists == null || isPlain(shape.lists));
    }

    private static boolean isPlain(Shape.Objects objects) {
        return objects.patterns().isEmpty()
                && objects.names() == null
                && objects.min() == 0
                && objects.max() == Long.MAX_VALUE
                && objects.needs().isEmpty()
                && objects.shapes().isEmpty()
                && objects.unevaluated() == null
                && objects.required().size() <= Long.SIZE
                && objects.properties().size() <= Spellings.COUNT_MAX;
    }

    private static boolean isPlain(Shape.Lists lists) {
        return !lists.isUnique() && lists.first().isEmpty() && lists.contains() == null && lists.unevaluated() == null;
    }

    static Outline of(Shape root) {
        Map<Shape, Outline> known = new HashMap<>();
        Deque<Outline> empty = new ArrayDeque<>();
        Function<Shape, Outline> outlines = shape -> known.computeIfAbsent(meant(shape), meant -> {
            empty.add(new Outline(meant));
            return empty.getLast();
        });
        Outline outline = outlines.apply(root);
        while (!empty.isEmpty()) {
            Outline next = empty.removeFirst();
            if (next.isPlain) {
                next.fillInside(outlines);
                next.fillOwn();
            }
        }
        return outline;
    }

    /// What a shape refers to, if it does nothing else.
    private static Shape meant(Shape shape) {
        boolean asksNothing = shape.types == Shape.ANY
                && shape.choices == null
                && shape.numbers == null
                && shape.texts == null
                && shape.lists == null
                && shape.objects == null
                && shape.mixed == null;
        return asksNothing && shape.target != null ? shape.target : shape;
    }

    private void fillInside(Function<Shape, Outline> outlines) {
        Shape.Objects objects = shape.objects == null ? Shape.Objects.EMPTY : shape.objects;
        items = shape.lists == null || shape.lists.rest() == null ? ANY : outlines.apply(shape.lists.rest());
        rest = objects.rest() == null ? ANY : outlines.apply(objects.rest());
        List<String> all = Stream.concat(objects.required().stream(), objects.properties().keySet().stream())
                .distinct()
                .toList();
        names = new Spellings(all);

        properties = new Outline[all.size()];
        for (int i = 0; i < properties.length; i++) {
            String name = all.get(i);
            Shape named = objects.properties().get(name);
            properties[i] = named == null ? rest : outlines.apply(named);
            required |= objects.required().contains(name) ? 1L << i : 0;
        }
    }

    private void fillOwn() {
        Shape.Numbers numbers = shape.numbers;
        if (numbers != null && numbers.min() != null) {
            above = numbers.min().near();
        }
        if (numbers != null && numbers.max() != null) {
            below = numbers.max().near();
        }
        if (shape.texts != null && shape.texts.pattern() != null) {
            run = Run.of(shape.texts.pattern());
        }
        if (shape.choices != null) {
            choices = new Spellings(List.copyOf(shape.choices.texts()));
        }
        if (shape.choices != null || (numbers != null && numbers.multipleOf() != null)) {
            above = Double.POSITIVE_INFINITY;
        }
    }
}
