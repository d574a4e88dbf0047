package dev.stationmaster.engine.contract.filter;

import dev.stationmaster.engine.contract.filter.Field.Kind;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;

/// The way to fields of a payload, written as in a filter: `order.lines[0].amount`, names with other signs in quotes.
/// Arrays are looked through: `lines.amount` is the field of each line.
///
/// What a filter knows of the message itself, such as `size`, is a field of the payload here, for nothing else could be
/// meant.
///
/// @param steps the names on the way, an element as `[0]`; never empty
public record FieldPath(List<String> steps) {
    /// What a path cannot begin with, unless `body` stands before it.
    static final Set<String> WORDS = Set.of("body", "header", "headers");

    public FieldPath {
        steps = List.copyOf(steps);
        if (steps.isEmpty()) {
            throw new IllegalArgumentException("a field path must not be empty");
        }
    }

    /// @throws FilterSyntaxException when the text is anything but a path
    public static FieldPath parse(String text) {
        return new FieldPath(new FilterParser(text, ZoneOffset.UTC, true).bodyPath());
    }

    /// Whether a step leads to an element of an array.
    public static boolean isIndex(String step) {
        return Field.isIndex(step);
    }

    @Override
    public String toString() {
        String first = steps.getFirst();
        return Field.written(isIndex(first) || WORDS.contains(first) ? Kind.BODY.word : "", steps);
    }
}
