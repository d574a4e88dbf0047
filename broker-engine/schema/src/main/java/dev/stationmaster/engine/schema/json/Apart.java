package dev.stationmaster.engine.schema.json;

import java.util.Collections;
import java.util.List;

/// Whether no value can fit two of some shapes, as far as that is plain to see: they want other kinds of values, or a
/// property with other choices, as `kind` in many messages.
final class Apart {
    private Apart() {}

    static boolean areApart(List<Shape> shapes) {
        for (int i = 0; i < shapes.size(); i++) {
            for (int j = i + 1; j < shapes.size(); j++) {
                if (!areApart(Known.of(List.of(shapes.get(i))), Known.of(List.of(shapes.get(j))))) {
                    return false;
                }
            }
        }
        return true;
    }

    private static boolean areApart(Known one, Known other) {
        if ((one.types() & other.types()) == 0) {
            return true;
        }
        for (Shape.Choices some : one.parts(shape -> shape.choices)) {
            for (Shape.Choices others : other.parts(shape -> shape.choices)) {
                if (Collections.disjoint(some.keys().keySet(), others.keys().keySet())) {
                    return true;
                }
            }
        }
        return (one.types() & other.types()) == Shape.OBJECT && haveApart(one, other);
    }

    private static boolean haveApart(Known one, Known other) {
        for (Shape.Objects some : one.parts(shape -> shape.objects)) {
            for (Shape.Objects others : other.parts(shape -> shape.objects)) {
                for (String name : some.required()) {
                    Shape mine = some.properties().get(name);
                    Shape theirs = others.properties().get(name);
                    if (mine != null && theirs != null && areApart(List.of(mine, theirs))) {
                        return true;
                    }
                }
            }
        }
        return false;
    }
}
