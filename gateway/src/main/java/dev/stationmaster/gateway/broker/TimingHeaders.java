package dev.stationmaster.gateway.broker;

import dev.stationmaster.engine.input.Durations;
import dev.stationmaster.engine.input.Instants;
import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.gateway.contract.MessageTiming;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Translates a [MessageTiming] into the headers that the brokers read.
///
/// @param defaultZone of a time without an offset, if the timing names no time zone
/// @param label turns `delay`, `at`, `every`, `cron`, `time-zone` or `ttl` into the name that the user knows
public record TimingHeaders(ZoneId defaultZone, UnaryOperator<String> label) {
    public static final String TTL = "Nats-TTL";
    public static final String SCHEDULE = "Nats-Schedule";
    public static final String SCHEDULE_TTL = "Nats-Schedule-TTL";
    public static final String TIME_ZONE = "Nats-Schedule-Time-Zone";

    /// The user for whom the gateway creates a schedule; it stops publishing when that user is deleted.
    public static final String AUTHOR = "Nats-Schedule-Author";

    /// Set by the brokers on a message that a schedule published.
    public static final String SCHEDULER = "Nats-Scheduler";

    private static final Duration DURATION_MAX = Duration.ofDays(36_500);

    /// A time that has only just passed is the result of latency or clock skew, not a mistake.
    private static final Duration PAST_MAX = Duration.ofMinutes(1);

    /// JetStream's errors for an invalid TTL, and for a schedule's pattern, target, TTL, rollup, source and time zone.
    private static final Set<Integer> INVALID_CODES = Set.of(10165, 10189, 10190, 10191, 10192, 10203, 10223);

    /// Whether a broker refuses an invalid schedule or TTL with this `err_code`.
    static boolean isInvalidTiming(int errorCode) {
        return INVALID_CODES.contains(errorCode);
    }

    /// Where the stream of a station's partition keeps its pending schedules.
    public static String scheduleSubject(String stream) {
        return stream + ".scheduled";
    }

    /// Whether the header defines a schedule or describes an occurrence of one. A copy of the message must not have it:
    /// the brokers would schedule the copy, or refuse it.
    public static boolean isScheduling(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        return lower.startsWith("nats-schedule") || lower.equals("stationmaster-schedule-missed");
    }

    /// Returns `headers` followed by those of the timing.
    ///
    /// @throws InvalidInputException naming the option that is wrong
    public List<Map.Entry<String, String>> append(
            List<Map.Entry<String, String>> headers, MessageTiming timing, Instant now) {
        List<Map.Entry<String, String>> all = new ArrayList<>(headers);
        for (Map.Entry<String, String> added : of(timing, now)) {
            if (headers.stream().anyMatch(header -> header.getKey().equalsIgnoreCase(added.getKey()))) {
                throw new InvalidInputException(
                        "Header " + added.getKey() + " is also set by an option; remove one of them");
            }
            all.add(added);
        }
        return all;
    }

    /// @throws InvalidInputException naming the option that is wrong
    public List<Map.Entry<String, String>> of(MessageTiming timing, Instant now) {
        if (Stream.of(timing.delay(), timing.at(), timing.every(), timing.cron())
                        .filter(Objects::nonNull)
                        .count()
                > 1) {
            throw new InvalidInputException("Only one of " + label.apply("delay") + ", " + label.apply("at") + ", "
                    + label.apply("every") + " and " + label.apply("cron") + " can be used");
        }
        if (timing.timeZone() != null && timing.at() == null && timing.cron() == null) {
            throw new InvalidInputException(
                    label.apply("time-zone") + " requires " + label.apply("at") + " or " + label.apply("cron"));
        }
        Optional<ZoneId> zone = parse("time-zone", timing.timeZone(), TimingHeaders::zone);
        List<Map.Entry<String, String>> headers = new ArrayList<>();
        parse("delay", timing.delay(), text -> "@at " + now.plus(duration(text)).truncatedTo(ChronoUnit.MILLIS))
                .or(() -> parse("at", timing.at(), text -> "@at " + time(text, zone.orElse(defaultZone), now)))
                .or(() -> parse("every", timing.every(), text -> "@every " + format(wholeSeconds(text))))
                .or(() -> parse("cron", timing.cron(), TimingHeaders::cron))
                .ifPresent(rule -> headers.add(Map.entry(SCHEDULE, rule)));
        if (timing.cron() != null) {
            zone.ifPresent(id -> headers.add(Map.entry(TIME_ZONE, id.getId())));
        }
        parse("ttl", timing.ttl(), TimingHeaders::wholeSeconds)
                .ifPresent(ttl -> headers.add(Map.entry(timing.schedules() ? SCHEDULE_TTL : TTL, format(ttl))));
        return headers;
    }

    /// When a message with this value of [#TTL] expires; empty for `never` and for a value that is not a TTL.
    public static Optional<Long> expiryMillis(long storedMillis, String ttl) {
        try {
            Duration duration = duration(ttl.matches("[0-9]+") ? ttl + "s" : ttl);
            return duration.toSeconds() < 1 ? Optional.empty() : Optional.of(storedMillis + duration.toMillis());
        } catch (InvalidInputException _) {
            return Optional.empty();
        }
    }

    /// A duration in the form of the headers, such as `90s`.
    public static String format(Duration duration) {
        return duration.toSeconds() + "s";
    }

    /// @throws InvalidInputException unless the text is a whole number of seconds, at least one
    public static Duration wholeSeconds(String text) {
        Duration duration = duration(text);
        if (duration.toSeconds() < 1 || duration.toNanosPart() != 0) {
            throw new InvalidInputException("'" + text + "' must be a whole number of seconds, at least 1s");
        }
        return duration;
    }

    private <T> Optional<T> parse(String option, @Nullable String text, Function<String, T> parser) {
        try {
            return Optional.ofNullable(text).map(String::strip).map(parser);
        } catch (InvalidInputException e) {
            throw new InvalidInputException(label.apply(option) + ": " + e.getMessage(), e);
        }
    }

    private static Duration duration(String text) {
        Duration duration = Durations.parse(text);
        if (duration.compareTo(DURATION_MAX) > 0) {
            throw new InvalidInputException("'" + text + "' exceeds the limit of " + DURATION_MAX.toDays() + "d");
        }
        return duration;
    }

    private static Instant time(String text, ZoneId zone, Instant now) {
        // Instants would read a duration as a time before now.
        if (!text.contains(":") && !text.contains("-")) {
            throw new InvalidInputException(
                    "'" + text + "' is not a time; expected 2030-12-24 18:00, 2030-12-24T18:00:00Z or 18:00");
        }
        Instant time = Instants.parse(text, zone, now);
        if (time.isBefore(now.minus(PAST_MAX))) {
            throw new InvalidInputException("'" + text + "' is in the past (" + time + ")");
        }
        if (time.isAfter(now.plus(DURATION_MAX))) {
            throw new InvalidInputException("'" + text + "' is more than " + DURATION_MAX.toDays() + " days from now");
        }
        return time;
    }

    private static String cron(String text) {
        String[] fields = text.split("\\s+", -1);
        if (fields.length == 1 && text.startsWith("@")) {
            return text;
        }
        if (fields.length != 5 && fields.length != 6) {
            throw new InvalidInputException(
                    "'" + text
                            + "' must have 5 fields (minute, hour, day, month, weekday), 6 with the seconds first, or be a name such as @daily");
        }
        return (fields.length == 5 ? "0 " : "") + String.join(" ", fields);
    }

    private static ZoneId zone(String text) {
        return ZoneId.getAvailableZoneIds().stream()
                .filter(text::equalsIgnoreCase)
                .findFirst()
                .map(ZoneId::of)
                .orElseThrow(() -> new InvalidInputException(
                        "'" + text + "' is not a time zone; expected a name such as Europe/Berlin or UTC"));
    }
}
