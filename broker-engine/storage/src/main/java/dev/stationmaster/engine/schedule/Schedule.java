package dev.stationmaster.engine.schedule;

import dev.stationmaster.engine.time.GoDuration;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/// When a schedule publishes: the value of a `Nats-Schedule` header. Times are nanoseconds since 1970. Immutable.
public final class Schedule {
    /// In place of a time: there is no further occurrence.
    public static final long NONE = 0;

    private static final String AT = "@at ";
    private static final String EVERY = "@every ";
    private static final long SECOND = 1_000_000_000L;
    private static final int LENGTH_MAX = 1024;

    /// Counting takes time on the group loop, so missed cron occurrences are counted up to here.
    private static final int MISSED_CRON_MAX = 1000;

    private static final Instant LATEST = Instant.parse("2262-01-01T00:00:00Z");
    private static final Map<String, String> SHORTHANDS = Map.of(
            "@yearly", "0 0 0 1 1 *",
            "@annually", "0 0 0 1 1 *",
            "@monthly", "0 0 0 1 * *",
            "@weekly", "0 0 0 * * 0",
            "@daily", "0 0 0 * * *",
            "@midnight", "0 0 0 * * *",
            "@hourly", "0 0 * * * *");

    private sealed interface Pattern {}

    private record Once(long timeNanos) implements Pattern {}

    private record Interval(long nanos) implements Pattern {}

    private record Cron(CronExpression expression, ZoneId zone) implements Pattern {}

    /// What follows an occurrence.
    ///
    /// @param nextNanos in the future, or [#NONE]
    /// @param missed occurrences that are skipped, because a later one is already due
    public record Following(long nextNanos, long missed) {}

    private final Pattern pattern;

    private Schedule(Pattern pattern) {
        this.pattern = pattern;
    }

    /// @param zone for cron expressions only; empty for UTC
    /// @throws IllegalArgumentException with what is wrong
    public static Schedule parse(String text, Optional<ZoneId> zone, CronDialect dialect) {
        if (text.length() > LENGTH_MAX) {
            throw new IllegalArgumentException(text.length() + " characters exceed the limit of " + LENGTH_MAX);
        }
        if (!text.startsWith(AT) && !text.startsWith(EVERY)) {
            if (text.startsWith("@") && !SHORTHANDS.containsKey(text)) {
                throw new IllegalArgumentException("expected @at TIME, @every DURATION or one of "
                        + String.join(", ", new TreeSet<>(SHORTHANDS.keySet())));
            }
            CronExpression expression = CronExpression.parse(SHORTHANDS.getOrDefault(text, text), dialect);
            if (expression.nextAfter(Instant.EPOCH, ZoneOffset.UTC).isEmpty()) {
                throw new IllegalArgumentException("no date matches the expression");
            }
            return new Schedule(new Cron(expression, zone.orElse(ZoneOffset.UTC)));
        }
        if (zone.isPresent()) {
            throw new IllegalArgumentException("a time zone applies only to cron expressions");
        }
        return new Schedule(isOnce(text) ? once(text) : interval(text.substring(EVERY.length())));
    }

    /// Whether the text is for a single occurrence, whose time depends on neither a clock nor time zone rules.
    public static boolean isOnce(String text) {
        return text.startsWith(AT);
    }

    private static Once once(String text) {
        Instant time;
        try {
            time = OffsetDateTime.parse(text.substring(AT.length())).toInstant();
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("expected an RFC 3339 time such as 2030-01-31T09:00:00Z", e);
        }
        if (!time.isBefore(LATEST)) {
            throw new IllegalArgumentException("the time must be before " + LATEST);
        }
        return new Once(time.isAfter(Instant.EPOCH) ? nanos(time) : 1);
    }

    private static Interval interval(String duration) {
        long nanos;
        try {
            nanos = GoDuration.parse(duration);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("expected a duration such as 90s or 1h30m, of at most 292 years", e);
        }
        if (nanos < SECOND) {
            throw new IllegalArgumentException("the interval must be at least 1s");
        }
        return new Interval(nanos);
    }

    /// The zone of an IANA name such as `Europe/Paris`; empty if it is unknown, and for offsets.
    public static Optional<ZoneId> zone(String name) {
        if (name.equals("Local")) {
            return Optional.of(ZoneId.systemDefault());
        }
        return ZoneId.getAvailableZoneIds().contains(name) || name.matches("EST|MST|HST")
                ? Optional.of(ZoneId.of(name, ZoneId.SHORT_IDS))
                : Optional.empty();
    }

    /// The first occurrence of a schedule that starts now. As in nats-server, an interval starts at the nearest second.
    public long first(long nowNanos) {
        return switch (pattern) {
            case Once(long time) -> time;
            case Interval(long nanos) -> later((nowNanos + SECOND / 2) / SECOND * SECOND, nanos);
            case Cron cron -> next(cron, nowNanos);
        };
    }

    /// What follows the occurrence at `dueNanos` if it is published at `nowNanos`.
    public Following following(long dueNanos, long nowNanos) {
        long now = Math.max(dueNanos, nowNanos);
        return switch (pattern) {
            case Once _ -> new Following(NONE, 0);
            case Interval(long nanos) -> {
                long missed = (now - dueNanos) / nanos;
                yield new Following(later(dueNanos + missed * nanos, nanos), missed);
            }
            case Cron cron -> {
                long missed = 0;
                long next = next(cron, dueNanos);
                while (next != NONE && next <= now) {
                    missed++;
                    next = next(cron, missed < MISSED_CRON_MAX ? next : now);
                }
                yield new Following(next, missed);
            }
        };
    }

    private static long later(long time, long interval) {
        return interval < nanos(LATEST) - time ? time + interval : NONE;
    }

    private static long next(Cron cron, long afterNanos) {
        return cron.expression()
                .nextAfter(Instant.ofEpochSecond(0, afterNanos), cron.zone())
                .filter(LATEST::isAfter)
                .map(Schedule::nanos)
                .orElse(NONE);
    }

    private static long nanos(Instant time) {
        return time.getEpochSecond() * SECOND + time.getNano();
    }
}
