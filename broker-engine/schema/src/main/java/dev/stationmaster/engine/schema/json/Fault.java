package dev.stationmaster.engine.schema.json;

import dev.stationmaster.engine.schema.Violation;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/// A rule that a value breaks. Most faults are found while choices are tried and are thrown away, so the words wait
/// until
/// somebody asks. The way to the value grows from its end, as the look at the message goes back up.
final class Fault {
    private static final Pattern PLAIN = Pattern.compile("[\\p{L}_$@][\\p{L}\\p{N}_$@-]*");
    private static final int STEPS_SHOWN_MAX = 20;
    private static final Set<String> CHOOSING = Set.of("type", "const", "enum");

    private final String rule;
    private final Supplier<String> complaint;
    private final Deque<Object> way = new ArrayDeque<>(4);

    /// @param complaint follows the name of the value: "must be a number, found a string"
    Fault(String rule, Supplier<String> complaint) {
        this.rule = rule;
        this.complaint = complaint;
    }

    Fault in(String property) {
        way.addFirst(property);
        return this;
    }

    Fault at(int index) {
        way.addFirst(index);
        return this;
    }

    int depth() {
        return way.size();
    }

    /// How near the value came to what it was held against: by how deep the fault is, and by whether it is of those
    /// that
    /// tell one choice from another.
    int closeness() {
        return 2 * way.size() + (CHOOSING.contains(rule) ? 0 : 1);
    }

    Violation violation() {
        String field = field();
        return new Violation(rule, field, (field.isEmpty() ? "the message" : field) + " " + complaint.get());
    }

    private String field() {
        StringBuilder field = new StringBuilder();
        int shown = 0;
        for (Object step : way) {
            if (++shown > STEPS_SHOWN_MAX) {
                return field.append('…').toString();
            }
            field.append(step instanceof String name ? step(name, field.isEmpty()) : "[" + step + "]");
        }
        return field.toString();
    }

    /// The next part of a path, as in `order.lines` and `prices["per kg"]`.
    static String step(String name, boolean isFirst) {
        if (PLAIN.matcher(name).matches()) {
            return (isFirst ? "" : ".") + Values.cut(name);
        }
        return "[\"" + Values.cut(name) + "\"]";
    }
}
