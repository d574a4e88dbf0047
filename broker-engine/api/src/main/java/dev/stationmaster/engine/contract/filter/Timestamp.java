package dev.stationmaster.engine.contract.filter;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// An ISO 8601 date or time in a field or header. A date alone is its midnight.
record Timestamp(LocalDateTime local, @Nullable ZoneOffset offset) {
    private static final Pattern ISO = Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)"
            + "(?:[T ](\\d\\d:\\d\\d(?::\\d\\d(?:\\.\\d{1,9})?)?)(Z|[+-]\\d\\d(?::?\\d\\d)?)?)?");

    /// Null when the text is something else.
    static @Nullable Timestamp parse(String text) {
        Matcher parts = ISO.matcher(text);
        if (!parts.matches()) {
            return null;
        }
        try {
            LocalTime time = parts.group(2) == null ? LocalTime.MIDNIGHT : LocalTime.parse(parts.group(2));
            return new Timestamp(
                    LocalDate.parse(parts.group(1)).atTime(time),
                    parts.group(3) == null ? null : ZoneOffset.of(parts.group(3)));
        } catch (DateTimeException _) {
            return null;
        }
    }

    /// As instants when both have an offset, else as they are written.
    int compare(Timestamp other) {
        return offset == null || other.offset == null
                ? local.compareTo(other.local)
                : local.toInstant(offset).compareTo(other.local.toInstant(other.offset));
    }
}
