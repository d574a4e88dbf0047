package dev.stationmaster.engine.input;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses durations such as `90s`, `1h30m`, `1.5 h`, `2 days` and `3 min 20 s`. A unit is required except for `0`.
public final class Durations {
    private static final String KIND = "duration";
    private static final String EXPECTED = "expected a number with ms, s, m, h, d or w, such as 90s or 1h30m";
    private static final Pattern PART = Pattern.compile(" ?(" + TypedText.NUMBER + ") ?([a-zA-Zµμ]+)");
    private static final BigDecimal NANOS_PER_SECOND = BigDecimal.valueOf(1_000_000_000L);
    private static final long MILLIS_MAX = Long.MAX_VALUE;

    private Durations() {}

    /// The result is not negative and fits a `long` of milliseconds, but not always one of nanoseconds.
    ///
    /// @throws InvalidInputException when the text is not a duration
    public static Duration parse(String text) {
        String normalized = TypedText.normalize(KIND, text);
        if (normalized.equals("0")) {
            return Duration.ZERO;
        }
        Matcher part = PART.matcher(normalized);
        BigDecimal nanos = BigDecimal.ZERO;
        int position = 0;
        do {
            if (!part.region(position, normalized.length()).lookingAt()) {
                throw TypedText.invalid(KIND, text, EXPECTED);
            }
            BigDecimal unit = BigDecimal.valueOf(unitNanos(text, part.group(2)));
            nanos = nanos.add(TypedText.number(KIND, text, part.group(1), false).multiply(unit));
            position = part.end();
        } while (position < normalized.length());
        if (nanos.movePointLeft(6).compareTo(BigDecimal.valueOf(MILLIS_MAX)) > 0) {
            throw TypedText.invalid(KIND, text, "exceeds the limit of " + MILLIS_MAX + " ms");
        }
        BigDecimal[] seconds = nanos.divideAndRemainder(NANOS_PER_SECOND);
        return Duration.ofSeconds(seconds[0].longValue(), seconds[1].longValue());
    }

    private static long unitNanos(String text, String unit) {
        if (unit.equals("M")) {
            throw TypedText.invalid(KIND, text, "M could mean minutes or months; use m for minutes or d for days");
        }
        return switch (unit.toLowerCase(Locale.ROOT)) {
            case "ns" -> 1;
            case "us", "µs", "μs" -> 1_000;
            case "ms", "millisecond", "milliseconds" -> 1_000_000;
            case "s", "sec", "secs", "second", "seconds" -> 1_000_000_000L;
            case "m", "min", "mins", "minute", "minutes" -> 60_000_000_000L;
            case "h", "hr", "hrs", "hour", "hours" -> 3_600_000_000_000L;
            case "d", "day", "days" -> 86_400_000_000_000L;
            case "w", "week", "weeks" -> 604_800_000_000_000L;
            default -> throw TypedText.invalid(KIND, text, EXPECTED);
        };
    }
}
