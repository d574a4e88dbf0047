package dev.stationmaster.engine.schedule;

import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.HeaderBlock.Header;
import dev.stationmaster.engine.subject.SubjectPattern;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/// The headers that define a schedule, and those of its occurrences. An absent header is `""`.
public record ScheduleHeaders(
        String pattern, String timeZone, String target, String source, String ttl, String rollup) {
    public static final String PATTERN = "Nats-Schedule";
    public static final String TIME_ZONE = "Nats-Schedule-Time-Zone";
    public static final String TARGET = "Nats-Schedule-Target";
    public static final String SOURCE = "Nats-Schedule-Source";
    public static final String TTL = "Nats-Schedule-TTL";
    public static final String ROLLUP = "Nats-Schedule-Rollup";

    /// The user of the cluster who created the schedule. The broker sets it. Its prefix keeps it off the occurrences in
    /// every release.
    public static final String AUTHOR = "Nats-Schedule-Author";

    /// On an occurrence: the subject of its schedule.
    public static final String SCHEDULER = "Nats-Scheduler";

    /// On an occurrence: the time of the next one, or [#PURGE].
    public static final String NEXT = "Nats-Schedule-Next";

    /// On an occurrence: how many earlier ones were skipped.
    public static final String MISSED = "Stationmaster-Schedule-Missed";

    public static final String PURGE = "purge";

    /// In place of a stream's `.final`: where a station keeps its pending schedules.
    public static final String STATION_SUFFIX = ".scheduled";

    public static final String MESSAGE_ROLLUP = "Nats-Rollup";

    public static final int SUBJECT_LENGTH_MAX = 4096;

    /// Prefixes, in lower case, of the headers that were meant for storing the schedule itself.
    private static final List<String> NOT_COPIED = List.of(
            "nats-schedule",
            "nats-expected-",
            "nats-batch-",
            "nats-msg-id",
            "nats-ttl",
            "nats-rollup",
            "stationmaster-schedule-missed");

    /// The headers whose names begin with [#PATTERN], in any case, that have a meaning.
    private static final Set<String> KNOWN =
            Set.of(PATTERN, TIME_ZONE, TARGET, SOURCE, TTL, ROLLUP, AUTHOR, SCHEDULER, NEXT);

    /// The first name that looks like that of a schedule's header but is not, such as `Nats-Schedule-Timezone`.
    public static Optional<String> misspelled(byte[] headers) {
        return HeaderBlock.headersOf(headers, PATTERN).stream()
                .map(Header::name)
                .filter(name -> !KNOWN.contains(name))
                .findFirst();
    }

    public static ScheduleHeaders of(byte[] headers) {
        return new ScheduleHeaders(
                value(headers, PATTERN),
                value(headers, TIME_ZONE),
                value(headers, TARGET),
                value(headers, SOURCE),
                value(headers, TTL),
                value(headers, ROLLUP));
    }

    /// The first value of a header, `""` if it is absent.
    public static String value(byte[] headers, String name) {
        String value = HeaderBlock.value(headers, name);
        return value == null ? "" : value;
    }

    /// The block without the headers that define a schedule or mark an occurrence, for a copy of a message.
    public static byte[] removeAll(byte[] headers) {
        List<Header> kept = new ArrayList<>(HeaderBlock.exactHeaders(headers));
        return kept.removeIf(header -> header.name().startsWith(PATTERN)) ? HeaderBlock.of(kept) : headers;
    }

    /// Whether a header may name this subject: a literal one that fits a record.
    public static boolean isValidSubject(String subject) {
        return subject.length() <= SUBJECT_LENGTH_MAX && SubjectPattern.isValidSubject(subject);
    }

    /// @throws IllegalArgumentException if the pattern or the time zone is invalid
    public Schedule schedule(CronDialect dialect) {
        return Schedule.parse(
                pattern,
                timeZone.isEmpty()
                        ? Optional.empty()
                        : Optional.of(Schedule.zone(timeZone)
                                .orElseThrow(() -> new IllegalArgumentException("unknown time zone " + timeZone))),
                dialect);
    }

    /// The subject of the occurrences of a schedule that is stored on `subject`.
    public String targetOf(String subject) {
        return target.isEmpty() && subject.endsWith(STATION_SUFFIX)
                ? subject.substring(0, subject.length() - STATION_SUFFIX.length()) + ".final"
                : target;
    }

    /// The headers of an occurrence.
    ///
    /// @param content the headers of the message whose payload is published
    /// @param station whether `msg-id` is a message ID, which is not copied
    public byte[] occurrence(byte[] content, String scheduler, Schedule.Following following, boolean station) {
        List<Header> headers = new ArrayList<>(HeaderBlock.exactHeaders(content));
        headers.removeIf(header -> {
            String name = header.name().toLowerCase(Locale.ROOT);
            return NOT_COPIED.stream().anyMatch(name::startsWith) || (station && name.equals("msg-id"));
        });
        long next = following.nextNanos();
        headers.add(new Header(SCHEDULER, scheduler));
        headers.add(new Header(
                NEXT,
                next == Schedule.NONE ? PURGE : Instant.ofEpochSecond(0, next).toString()));
        if (!ttl.isEmpty()) {
            headers.add(new Header(MessageTtl.HEADER, ttl));
        }
        if (!rollup.isEmpty()) {
            headers.add(new Header(MESSAGE_ROLLUP, rollup));
        }
        if (following.missed() > 0) {
            headers.add(new Header(MISSED, Long.toString(following.missed())));
        }
        return HeaderBlock.of(headers);
    }
}
