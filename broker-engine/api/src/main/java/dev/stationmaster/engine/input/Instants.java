package dev.stationmaster.engine.input;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Parses points in time: a date, a date and time, a time of today, `now`, or a duration before now (`15m`,
/// `2 h ago`). Dates are year first; `01/02/2026` is refused because its meaning depends on the country.
public final class Instants {
    private static final String KIND = "time";
    private static final String EXPECTED =
            "expected 2026-12-24, 2026-12-24 18:00, 2026-12-24T18:00:00Z, 18:00, or a duration such as 15m";
    private static final Pattern ABSOLUTE = Pattern.compile("(?:(?<date>[0-9]{4}-[0-9]{2}-[0-9]{2})(?:[T ]|$))?"
            + "(?:(?<time>[0-9]{1,2}:[0-9]{2}(?::[0-9]{2}(?:[.,][0-9]{1,9})?)?)"
            + " ?(?<offset>Z|UTC|GMT|[+-][0-9]{2}(?::?[0-9]{2})?)?)?");
    private static final Pattern RELATIVE = Pattern.compile("([0-9][^:/-]*?[a-zA-Z])(?: ago)?");
    private static final Instant NANOS_MAX = Instant.EPOCH.plusNanos(Long.MAX_VALUE);
    private static final Instant NANOS_MIN = Instant.EPOCH.plusNanos(Long.MIN_VALUE);

    private Instants() {}

    /// The result fits a `long` of epoch milliseconds. A local time that occurs twice when daylight saving time ends
    /// is the earlier one.
    ///
    /// @param zone applies when the text has no offset
    /// @throws InvalidInputException when the text is not a time
    public static Instant parse(String text, ZoneId zone, Instant now) {
        String normalized = TypedText.normalize(KIND, text);
        if (normalized.equalsIgnoreCase("now")) {
            return now;
        }
        Matcher absolute = ABSOLUTE.matcher(normalized.toUpperCase(Locale.ROOT));
        if (!normalized.isEmpty() && absolute.matches()) {
            try {
                return absolute(absolute, zoneOf(absolute.group("offset"), zone), now);
            } catch (DateTimeException e) {
                Throwable reason = e.getCause() == null ? e : e.getCause();
                throw TypedText.invalid(KIND, text, String.valueOf(reason.getMessage()));
            }
        }
        Matcher relative = RELATIVE.matcher(normalized);
        if (!relative.matches()) {
            throw TypedText.invalid(KIND, text, EXPECTED);
        }
        return now.minus(Durations.parse(relative.group(1)));
    }

    /// Nanoseconds since 1970, clamped to the range of a `long` (the years 1677 to 2262).
    public static long toEpochNanosSaturated(Instant instant) {
        if (!instant.isBefore(NANOS_MAX)) {
            return Long.MAX_VALUE;
        }
        if (!instant.isAfter(NANOS_MIN)) {
            return Long.MIN_VALUE;
        }
        return instant.getEpochSecond() * 1_000_000_000L + instant.getNano();
    }

    private static Instant absolute(Matcher parts, ZoneId zone, Instant now) {
        String dateText = parts.group("date");
        String timeText = parts.group("time");
        LocalDate date = dateText == null ? LocalDate.ofInstant(now, zone) : LocalDate.parse(dateText);
        if (timeText == null) {
            return date.atStartOfDay(zone).toInstant();
        }
        String padded = timeText.indexOf(':') == 1 ? "0" + timeText : timeText;
        return date.atTime(LocalTime.parse(padded.replace(',', '.')))
                .atZone(zone)
                .toInstant();
    }

    private static ZoneId zoneOf(@Nullable String offset, ZoneId fallback) {
        if (offset == null) {
            return fallback;
        }
        return Character.isLetter(offset.charAt(0)) ? ZoneOffset.UTC : ZoneOffset.of(offset);
    }
}
