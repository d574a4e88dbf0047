package dev.stationmaster.engine.schema.json;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The part of an [Inclusion] that knows lists.
record ListInclusion(Inclusion inclusion, List<Shape.Lists> known) {
    void compare(Shape.Lists wanted, String field) {
        long most = known.stream().mapToLong(Shape.Lists::max).min().orElse(Long.MAX_VALUE);
        if (wanted.min() > 0 && known.stream().noneMatch(lists -> lists.min() >= wanted.min())) {
            inclusion.gap(field, "must have " + wanted.min() + " or more items");
        }
        if (wanted.max() < most) {
            inclusion.gap(field, "must have " + wanted.max() + " or fewer items");
        }
        if (wanted.isUnique() && known.stream().noneMatch(Shape.Lists::isUnique) && most > 1) {
            inclusion.gap(field, "must not have duplicate items");
        }
        items(wanted, most, field);
        if (wanted.contains() != null) {
            contains(wanted, wanted.contains(), field);
        }
        if (wanted.unevaluated() != null) {
            inclusion.gap(field, "must match unevaluatedItems (which cannot be compared)");
        }
    }

    private void items(Shape.Lists wanted, long most, String field) {
        int counted = wanted.first().size();
        for (Shape.Lists lists : known) {
            counted = Math.max(counted, lists.first().size());
        }
        for (int i = 0; i < Math.min(counted, most); i++) {
            Shape shape = item(wanted, i);
            if (shape != null) {
                inclusion.compare(at(i), shape, field + "[" + i + "]");
            }
        }
        if (wanted.rest() != null && most > counted) {
            inclusion.compare(at(counted), wanted.rest(), field + "[]");
        }
    }

    private Known at(int index) {
        List<Shape> shapes = new ArrayList<>();
        for (Shape.Lists lists : known) {
            Shape shape = item(lists, index);
            if (shape != null) {
                shapes.add(shape);
            }
        }
        return Known.of(shapes);
    }

    private static @Nullable Shape item(Shape.Lists lists, int index) {
        return index < lists.first().size() ? lists.first().get(index) : lists.rest();
    }

    private void contains(Shape.Lists wanted, Shape shape, String field) {
        boolean isEnough = wanted.minContains() == 0
                || known.stream()
                        .anyMatch(lists -> lists.contains() != null
                                && lists.minContains() >= wanted.minContains()
                                && inclusion.isWithin(Known.of(List.of(lists.contains())), shape));
        if (!isEnough) {
            inclusion.gap(field, "must have " + wanted.minContains() + " or more items matching \"contains\"");
        }
        boolean isFew = wanted.maxContains() == Long.MAX_VALUE
                || known.stream()
                        .anyMatch(lists -> lists.contains() != null
                                && lists.maxContains() <= wanted.maxContains()
                                && inclusion.isWithin(Known.of(List.of(shape)), lists.contains()));
        if (!isFew) {
            inclusion.gap(field, "must have " + wanted.maxContains() + " or fewer items matching \"contains\"");
        }
    }
}
