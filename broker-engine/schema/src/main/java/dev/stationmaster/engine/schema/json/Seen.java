package dev.stationmaster.engine.schema.json;

import java.util.BitSet;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/// Which parts of a value some schema has already spoken of, for `unevaluatedProperties` and `unevaluatedItems`.
///
/// Looks at the value anew instead of taking notes on the first look: few schemas ask, and the others stay quick.
record Seen(Judge judge, Effort effort) {
    void properties(Shape shape, JsonNode value, Set<String> seen) {
        effort.spend(50 + 10L * value.size());
        Shape.Objects objects = shape.objects;
        if (objects != null) {
            for (Map.Entry<String, JsonNode> property : value.properties()) {
                String name = property.getKey();
                boolean isSpokenOf = objects.properties().containsKey(name)
                        || objects.rest() != null
                        || objects.patterns().keySet().stream().anyMatch(pattern -> pattern.isIn(name, effort));
                if (isSpokenOf) {
                    seen.add(name);
                }
            }
        }
        for (Shape next : judge.followed(shape, value)) {
            properties(next, value, seen);
            if (next.objects != null && next.objects.unevaluated() != null) {
                value.propertyNames().forEach(seen::add);
            }
        }
    }

    void items(Shape shape, JsonNode value, BitSet seen) {
        effort.spend(50 + value.size());
        Shape.Lists lists = shape.lists;
        if (lists != null) {
            seen.set(
                    0,
                    lists.rest() != null ? value.size() : Math.min(lists.first().size(), value.size()));
            for (int i = 0; lists.contains() != null && lists.isContainedSeen() && i < value.size(); i++) {
                if (judge.check(lists.contains(), value.get(i)) == null) {
                    seen.set(i);
                }
            }
        }
        for (Shape next : judge.followed(shape, value)) {
            items(next, value, seen);
            if (next.lists != null && next.lists.unevaluated() != null) {
                seen.set(0, value.size());
            }
        }
    }
}
