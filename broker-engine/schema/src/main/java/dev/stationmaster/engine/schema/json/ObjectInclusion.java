package dev.stationmaster.engine.schema.json;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.node.StringNode;

/// The part of an [Inclusion] that knows objects.
final class ObjectInclusion {
    private final Inclusion inclusion;
    private final Known whole;
    private final List<Shape.Objects> known;
    private final Set<String> required = new LinkedHashSet<>();
    private final Set<String> names = new LinkedHashSet<>();
    private final Effort effort = new Effort();

    ObjectInclusion(Inclusion inclusion, Known whole) {
        this.inclusion = inclusion;
        this.whole = whole;
        this.known = whole.parts(shape -> shape.objects);
        known.forEach(objects -> required.addAll(objects.required()));
    }

    void compare(Shape.Objects wanted, String field) {
        names.addAll(wanted.properties().keySet());
        known.forEach(objects -> names.addAll(objects.properties().keySet()));
        for (String name : wanted.required()) {
            if (!required.contains(name)) {
                inclusion.gap(in(field, name), "is required");
            }
        }
        sizes(wanted, field);
        for (String name : names) {
            for (Shape part : said(wanted, name)) {
                inclusion.compare(of(name), part, in(field, name));
            }
        }
        others(wanted, field);
        if (wanted.names() != null) {
            names(wanted.names(), field);
        }
        dependent(wanted, field);
        if (wanted.unevaluated() != null) {
            inclusion.gap(field, "must match unevaluatedProperties (which cannot be compared)");
        }
    }

    private static String in(String field, String name) {
        return field + Fault.step(name, field.isEmpty());
    }

    private void sizes(Shape.Objects wanted, String field) {
        long least = required.size();
        long most = Long.MAX_VALUE;
        for (Shape.Objects objects : known) {
            least = Math.max(least, objects.min());
            most = Math.min(most, isClosed(objects) ? objects.properties().size() : objects.max());
        }
        if (wanted.min() > least) {
            inclusion.gap(field, "must have " + wanted.min() + " or more properties");
        }
        if (wanted.max() < most) {
            inclusion.gap(field, "must have " + wanted.max() + " or fewer properties");
        }
    }

    private static boolean isClosed(Shape.Objects objects) {
        return objects.rest() != null
                && objects.rest().isNothing()
                && objects.patterns().isEmpty();
    }

    /// What an object says of a property.
    private List<Shape> said(Shape.Objects objects, String name) {
        List<Shape> found = new ArrayList<>();
        if (objects.properties().containsKey(name)) {
            found.add(objects.properties().get(name));
        }
        objects.patterns().forEach((pattern, shape) -> {
            if (pattern.isIn(name, effort)) {
                found.add(shape);
            }
        });
        if (found.isEmpty() && objects.rest() != null) {
            found.add(objects.rest());
        }
        return found;
    }

    private Known of(String name) {
        return Known.of(
                known.stream().flatMap(objects -> said(objects, name).stream()).toList());
    }

    /// Properties that neither side names.
    private void others(Shape.Objects wanted, String field) {
        String other = field.isEmpty() ? "*" : field + ".*";
        wanted.patterns().forEach((pattern, shape) -> {
            List<Shape> shapes = new ArrayList<>();
            for (Shape.Objects objects : known) {
                Shape same = objects.patterns().get(pattern);
                if (same != null) {
                    shapes.add(same);
                } else if (objects.patterns().isEmpty() && objects.rest() != null) {
                    shapes.add(objects.rest());
                }
            }
            inclusion.compare(Known.of(shapes), shape, other);
        });
        if (wanted.rest() == null) {
            return;
        }
        inclusion.compare(rest(), wanted.rest(), other);
        for (Shape.Objects objects : known) {
            objects.patterns().forEach((pattern, shape) -> {
                if (!wanted.patterns().containsKey(pattern)) {
                    inclusion.compare(Known.of(List.of(shape)), wanted.rest(), other);
                }
            });
        }
    }

    private Known rest() {
        List<Shape> shapes = new ArrayList<>();
        for (Shape.Objects objects : known) {
            if (objects.rest() != null) {
                shapes.add(objects.rest());
            }
        }
        return Known.of(shapes);
    }

    private void names(Shape wanted, String field) {
        boolean isKnown = known.stream()
                .anyMatch(objects ->
                        (objects.names() != null && inclusion.isWithin(Known.of(List.of(objects.names())), wanted))
                                || (isClosed(objects)
                                        && objects.properties().keySet().stream()
                                                .allMatch(name -> Judge.isFitting(wanted, StringNode.valueOf(name)))));
        if (!isKnown) {
            inclusion.gap(field, "must have property names that match propertyNames");
        }
    }

    private void dependent(Shape.Objects wanted, String field) {
        wanted.needs().forEach((name, needed) -> {
            boolean isNever = of(name).types() == 0;
            for (String other : isNever ? Set.<String>of() : needed) {
                boolean isThere = required.contains(other)
                        || known.stream()
                                .anyMatch(objects -> objects.needs()
                                        .getOrDefault(name, Set.of())
                                        .contains(other));
                if (!isThere) {
                    inclusion.gap(in(field, other), "is required when " + name + " is present");
                }
            }
        });
        for (Map.Entry<String, Shape> shape : wanted.shapes().entrySet()) {
            List<Shape> alike = new ArrayList<>();
            known.forEach(objects -> {
                if (objects.shapes().containsKey(shape.getKey())) {
                    alike.add(objects.shapes().get(shape.getKey()));
                }
            });
            if (of(shape.getKey()).types() != 0) {
                inclusion.compare(whole.and(alike), shape.getValue(), field);
            }
        }
    }
}
