package dev.stationmaster.engine.schema.json;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Whether two shapes ask the same in the same form. Then nothing has to be understood to compare them.
final class Twins {
    private record Pair(Shape one, Shape other) {}

    private final Set<Pair> assumed = new HashSet<>();

    private Twins() {}

    static boolean same(Shape one, Shape other) {
        return new Twins().isSame(one, other);
    }

    private boolean isSame(Shape one, Shape other) {
        if (one == other || !assumed.add(new Pair(one, other))) {
            return true;
        }
        return one.types == other.types
                && asks(one).equals(asks(other))
                && areSame(one.sameValue(), other.sameValue())
                && areSame(one.inside(), other.inside());
    }

    private boolean areSame(List<Shape> some, List<Shape> others) {
        for (int i = 0; i < some.size(); i++) {
            if (i >= others.size() || !isSame(some.get(i), others.get(i))) {
                return false;
            }
        }
        return some.size() == others.size();
    }

    /// All that a shape asks itself, and which of its parts are there.
    private static List<Object> asks(Shape shape) {
        return List.of(
                shape.choices == null ? "" : shape.choices.keys().keySet(),
                shape.numbers == null ? "" : shape.numbers,
                shape.texts == null ? "" : shape.texts,
                shape.lists == null ? "" : lists(shape.lists),
                shape.objects == null ? "" : objects(shape.objects),
                shape.mixed == null ? "" : mixed(shape.mixed),
                shape.target != null,
                shape.dynamic == null ? "" : "#" + shape.dynamic);
    }

    private static List<Object> lists(Shape.Lists lists) {
        return List.of(
                lists.min(),
                lists.max(),
                lists.isUnique(),
                lists.first().size(),
                has(lists.rest()),
                has(lists.contains()),
                lists.minContains(),
                lists.maxContains(),
                has(lists.unevaluated()));
    }

    private static List<Object> objects(Shape.Objects objects) {
        return List.of(
                List.copyOf(objects.properties().keySet()),
                List.copyOf(objects.patterns().keySet()),
                has(objects.rest()),
                has(objects.names()),
                objects.required(),
                objects.min(),
                objects.max(),
                objects.needs(),
                List.copyOf(objects.shapes().keySet()),
                has(objects.unevaluated()));
    }

    private static List<Object> mixed(Shape.Mixed mixed) {
        return List.of(
                mixed.all().size(),
                mixed.any().size(),
                mixed.one().size(),
                has(mixed.not()),
                has(mixed.condition()),
                has(mixed.then()),
                has(mixed.otherwise()));
    }

    private static boolean has(@Nullable Shape shape) {
        return shape != null;
    }
}
