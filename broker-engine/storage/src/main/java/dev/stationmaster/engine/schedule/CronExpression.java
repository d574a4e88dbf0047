package dev.stationmaster.engine.schedule;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// A cron expression with six fields: second, minute, hour, day of month, month and day of week. Each set of values is
/// a bit mask.
///
/// @param eitherDay whether both day fields are restricted, so that one of them is enough
/// @param oncePerLocalTime whether each matching time of day occurs once, also when daylight saving time skips or
///     repeats it
record CronExpression(
        long seconds,
        long minutes,
        long hours,
        long daysOfMonth,
        long months,
        long daysOfWeek,
        boolean eitherDay,
        boolean oncePerLocalTime) {
    private static final long ALL_HOURS = (1L << 24) - 1;
    private static final int SECOND_SUNDAY = 7;
    private static final int FIELDS = 6;

    /// February 29 can be eight years away.
    private static final int YEARS_MAX = 8;

    private static final List<String> MONTHS =
            List.of("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec");
    private static final List<String> DAYS = List.of("sun", "mon", "tue", "wed", "thu", "fri", "sat");

    /// @throws IllegalArgumentException with the field, its value and the allowed range
    static CronExpression parse(String text, CronDialect dialect) {
        String[] fields = text.strip().toLowerCase(Locale.ROOT).split("\\s+", -1);
        if (fields.length != FIELDS) {
            throw new IllegalArgumentException("a cron expression has 6 fields (second, minute, hour, day of month,"
                    + " month, day of week), but this one has " + fields.length);
        }
        boolean isCrontab = dialect == CronDialect.CRONTAB;
        long hours = new Field("hour", 0, 23, List.of()).parse(fields[2]);
        long daysOfWeek = new Field("day of week", 0, 6, DAYS, isCrontab ? SECOND_SUNDAY : 6).parse(fields[5]);
        return new CronExpression(
                new Field("second", 0, 59, List.of()).parse(fields[0]),
                new Field("minute", 0, 59, List.of()).parse(fields[1]),
                hours,
                new Field("day of month", 1, 31, List.of()).parse(fields[3]),
                new Field("month", 1, 12, MONTHS).parse(fields[4]),
                has(daysOfWeek, SECOND_SUNDAY) ? daysOfWeek | 1 : daysOfWeek,
                isRestricted(fields[3]) && isRestricted(fields[5]),
                isCrontab && hours != ALL_HOURS && !hasWildcard(fields[1]) && !hasWildcard(fields[2]));
    }

    private static boolean hasWildcard(String field) {
        return field.contains("*") || field.contains("?");
    }

    private static boolean isRestricted(String field) {
        return !field.matches("(.*,)?[*?](/1)?(,.*)?");
    }

    /// The first occurrence after the instant; empty if no date matches.
    Optional<Instant> nextAfter(Instant after, ZoneId zone) {
        if (!oncePerLocalTime) {
            return nextOnClock(after, zone);
        }
        // UTC stands in for a calendar on which every local time exists once.
        Optional<Instant> local =
                Optional.of(after.atZone(zone).toLocalDateTime().toInstant(ZoneOffset.UTC));
        Optional<Instant> next;
        do {
            local = local.flatMap(time -> nextOnClock(time, ZoneOffset.UTC));
            next = local.map(time -> firstReached(LocalDateTime.ofInstant(time, ZoneOffset.UTC), zone));
        } while (next.isPresent() && !next.get().isAfter(after));
        return next;
    }

    /// When the zone's clocks first show or pass this time.
    private static Instant firstReached(LocalDateTime time, ZoneId zone) {
        ZoneOffsetTransition change = zone.getRules().getTransition(time);
        return change != null && change.isGap()
                ? change.getInstant()
                : time.atZone(zone).toInstant();
    }

    /// The first matching second that the zone's clocks show after the instant. A local time that a daylight saving
    /// change skips does not occur, and one that it repeats occurs twice.
    private Optional<Instant> nextOnClock(Instant after, ZoneId zone) {
        ZonedDateTime time =
                after.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1).atZone(zone);
        int lastYear = time.getYear() + YEARS_MAX;
        while (time.getYear() <= lastYear) {
            if (!has(months, time.getMonthValue()) || !matchesDay(time)) {
                ZonedDateTime nextDay = time.toLocalDate().plusDays(1).atStartOfDay(zone);
                // A change shortly after midnight can repeat the end of a day after the next one has begun.
                time = nextDay.isAfter(time) ? nextDay : time.plusSeconds(1);
            } else if (!has(hours, time.getHour()) || !has(minutes, time.getMinute())) {
                time = time.plusSeconds(60 - time.getSecond());
            } else if (!has(seconds, time.getSecond())) {
                time = time.plusSeconds(1);
            } else {
                return Optional.of(time.toInstant());
            }
        }
        return Optional.empty();
    }

    private boolean matchesDay(ZonedDateTime time) {
        boolean ofMonth = has(daysOfMonth, time.getDayOfMonth());
        boolean ofWeek = has(daysOfWeek, time.getDayOfWeek().getValue() % 7);
        return eitherDay ? ofMonth || ofWeek : ofMonth && ofWeek;
    }

    private static boolean has(long mask, int value) {
        return (mask & (1L << value)) != 0;
    }

    /// @param names of the values from `min` on
    /// @param max where `*` and open ranges end
    /// @param writtenMax the highest value that may be written; above `max`, it is another name of `min`
    private record Field(String name, int min, int max, List<String> names, int writtenMax) {
        Field(String name, int min, int max, List<String> names) {
            this(name, min, max, names, max);
        }

        long parse(String list) {
            long mask = 0;
            for (String item : list.split(",", -1)) {
                mask |= range(item);
            }
            return mask;
        }

        private long range(String item) {
            String[] rangeAndStep = item.split("/", 2);
            String[] ends = rangeAndStep[0].split("-", 2);
            boolean stepped = rangeAndStep.length == 2;
            boolean all = rangeAndStep[0].equals("*") || rangeAndStep[0].equals("?");
            int from = all ? min : value(ends[0]);
            int to = ends.length == 2 ? value(ends[1]) : all || stepped ? Math.max(from, max) : from;
            if (to == min && from > min && writtenMax > max) {
                to = writtenMax;
            }
            int step = stepped ? number(rangeAndStep[1]) : 1;
            if (from > to || step < 1) {
                throw new IllegalArgumentException(
                        name + " '" + item + "' must be an ascending range with a step of at least 1");
            }
            long mask = 0;
            for (int value = from; value <= to; value += step) {
                mask |= 1L << value;
            }
            return mask;
        }

        private int value(String text) {
            int value = names.contains(text) ? min + names.indexOf(text) : number(text);
            if (value < min || value > writtenMax) {
                throw new IllegalArgumentException(
                        name + " '" + text + "' must be between " + min + " and " + writtenMax);
            }
            return value;
        }

        private static int number(String text) {
            return text.matches("[0-9]{1,6}") ? Integer.parseInt(text) : -1;
        }
    }
}
