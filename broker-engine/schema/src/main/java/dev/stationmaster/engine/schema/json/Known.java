package dev.stationmaster.engine.schema.json;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.NullNode;

/// What is known of a value: it fits all of these shapes.
///
/// @param all with what they refer to
/// @param tried those whose `anyOf` and `oneOf` are already taken apart: one of their choices is among the shapes
record Known(Set<Shape> all, Set<Shape> tried) {
    static Known of(Collection<Shape> shapes) {
        return new Known(Set.of(), Set.of()).and(shapes);
    }

    Known and(Collection<Shape> more) {
        Set<Shape> shapes = new LinkedHashSet<>(all);
        more.forEach(shape -> add(shape, shapes));
        return new Known(shapes, tried);
    }

    private static void add(Shape shape, Set<Shape> shapes) {
        if (shapes.add(shape)) {
            if (shape.target != null && shape.dynamic == null) {
                add(shape.target, shapes);
            }
            if (shape.mixed != null) {
                shape.mixed.all().forEach(part -> add(part, shapes));
            }
        }
    }

    int types() {
        int types = Shape.ANY;
        for (Shape shape : all) {
            types &= shape.types;
        }
        return types;
    }

    /// The choices of which one holds; the value is known better with each of them. Empty when there is no choice left.
    List<Known> cases() {
        for (Shape shape : all) {
            if (shape.mixed != null && !tried.contains(shape)) {
                List<Shape> choices = shape.mixed.any().isEmpty() ? shape.mixed.one() : shape.mixed.any();
                if (!choices.isEmpty()) {
                    Set<Shape> nowTried = new LinkedHashSet<>(tried);
                    nowTried.add(shape);
                    return choices.stream()
                            .map(choice -> new Known(all, nowTried).and(List.of(choice)))
                            .toList();
                }
            }
        }
        return List.of();
    }

    /// All values that it can be, when they can be told; null else.
    @Nullable
    List<JsonNode> values() {
        Stream<JsonNode> values = null;
        for (Shape shape : all) {
            if (shape.choices != null) {
                values = shape.choices.keys().values().stream();
            }
        }
        if (values == null && (types() & ~(Shape.BOOLEAN | Shape.NULL)) == 0) {
            values = Stream.of(BooleanNode.TRUE, BooleanNode.FALSE, NullNode.instance);
        }
        return values == null ? null : values.filter(this::isFitting).toList();
    }

    private boolean isFitting(JsonNode value) {
        return all.stream().allMatch(shape -> Judge.isFitting(shape, value));
    }

    /// What the shapes say in one of their parts.
    <T> List<T> parts(Function<Shape, @Nullable T> part) {
        List<T> found = new ArrayList<>();
        for (Shape shape : all) {
            T value = part.apply(shape);
            if (Objects.nonNull(value)) {
                found.add(value);
            }
        }
        return found;
    }
}
