package dev.stationmaster.gateway.notify;

import java.math.BigDecimal;
import java.net.http.HttpHeaders;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/// Parses the `Retry-After` header (RFC 9110, section 10.2.3).
final class RetryAfter {
    /// A misconfigured receiver must not silence its notifications for days.
    private static final long MILLIS_MAX = Duration.ofHours(1).toMillis();

    private RetryAfter() {}

    /// The requested delay, at most one hour; 0 when the header is absent or invalid.
    ///
    /// @param now used when the response has no `Date`, which is preferred because the clocks may differ
    static long millis(HttpHeaders headers, Instant now) {
        String value = headers.firstValue("Retry-After").orElse("").strip();
        if (value.matches("[0-9]{1,40}(\\.[0-9]{1,9})?")) {
            return new BigDecimal(value)
                    .movePointRight(3)
                    .min(BigDecimal.valueOf(MILLIS_MAX))
                    .longValue();
        }
        Instant sent = headers.firstValue("Date").flatMap(RetryAfter::date).orElse(now);
        return date(value)
                .map(until -> Math.clamp(Duration.between(sent, until).toMillis(), 0L, MILLIS_MAX))
                .orElse(0L);
    }

    private static Optional<Instant> date(String text) {
        try {
            return Optional.of(DateTimeFormatter.RFC_1123_DATE_TIME.parse(text, Instant::from));
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
    }
}
