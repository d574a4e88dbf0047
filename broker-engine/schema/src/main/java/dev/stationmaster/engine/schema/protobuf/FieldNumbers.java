package dev.stationmaster.engine.schema.protobuf;

import com.squareup.wire.schema.internal.parser.FieldElement;
import com.squareup.wire.schema.internal.parser.ReservedElement;
import dev.stationmaster.engine.schema.SchemaFault;
import dev.stationmaster.engine.schema.protobuf.ProtoSource.Place;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kotlin.ranges.IntRange;

/// The numbers and names that a message's fields may still take.
final class FieldNumbers {
    private static final int MAX = 536_870_911;
    static final Range OWN_USE = new Range(19_000, 19_999);

    /// Both ends belong to it.
    record Range(int first, int last) {
        boolean has(int number) {
            return first <= number && number <= last;
        }

        @Override
        public String toString() {
            return first == last ? Integer.toString(first) : first + " to " + last;
        }
    }

    private final String message;
    private final List<Range> reserved = new ArrayList<>();
    private final Set<String> reservedNames = new HashSet<>();
    private final Map<Integer, String> taken = new HashMap<>();

    FieldNumbers(String message, List<ReservedElement> reserveds) {
        this.message = message;
        for (ReservedElement element : reserveds) {
            reserved.addAll(ranges(element.getValues()));
            reservedNames.addAll(names(element.getValues()));
        }
    }

    static List<String> names(List<?> values) {
        return values.stream()
                .filter(String.class::isInstance)
                .map(String.class::cast)
                .toList();
    }

    static List<Range> ranges(List<?> values) {
        List<Range> ranges = new ArrayList<>();
        for (Object value : values) {
            if (value instanceof Integer number) {
                ranges.add(new Range(number, number));
            } else if (value instanceof IntRange range) {
                ranges.add(new Range(range.getFirst(), range.getLast()));
            }
        }
        return ranges;
    }

    void take(FieldElement field) throws SchemaFault {
        int number = field.getTag();
        String name = field.getName();
        String fault = fault(name, number);
        if (!fault.isEmpty()) {
            throw Place.of(field.getLocation()).fault(fault, message + "." + name);
        }
        taken.put(number, name);
    }

    private String fault(String name, int number) {
        if (number < 1 || number > MAX) {
            return "the number of field " + name + " must be between 1 and " + MAX + ", found " + number;
        }
        if (OWN_USE.has(number)) {
            return "field " + name + " uses number " + number
                    + ", but 19000 to 19999 are reserved for the Protobuf library";
        }
        String other = taken.get(number);
        if (other != null) {
            return "field " + name + " uses number " + number + ", which is already used by field " + other;
        }
        if (reserved.stream().anyMatch(range -> range.has(number))) {
            return "field " + name + " uses reserved number " + number;
        }
        return reservedNames.contains(name) ? "field name " + name + " is reserved" : "";
    }
}
