package dev.stationmaster.engine.schedule;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// A cron expression with six fields: second, minute, hour, day of month, month and day of week. Each set of values is
/// a bit mask.
///
/// @param eitherDay whether both day fields are restricted, so that one of them is enough
record CronExpression(
        long seconds, long minutes, long hours, long daysOfMonth, long months, long daysOfWeek, boolean eitherDay) {
    private static final int FIELDS = 6;

    /// February 29 can be eight years away.
    private static final int YEARS_MAX = 8;

    private static final List<String> MONTHS =
            List.of("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec");
    private static final List<String> DAYS = List.of("sun", "mon", "tue", "wed", "thu", "fri", "sat");

    /// @throws IllegalArgumentException with the field, its value and the allowed range
    static CronExpression parse(String text) {
        String[] fields = text.strip().toLowerCase(Locale.ROOT).split("\\s+", -1);
        if (fields.length != FIELDS) {
            throw new IllegalArgumentException("a cron expression has 6 fields (second, minute, hour, day of month,"
                    + " month, day of week), but this one has " + fields.length);
        }
        return new CronExpression(
                new Field("second", 0, 59, List.of()).parse(fields[0]),
                new Field("minute", 0, 59, List.of()).parse(fields[1]),
                new Field("hour", 0, 23, List.of()).parse(fields[2]),
                new Field("day of month", 1, 31, List.of()).parse(fields[3]),
                new Field("month", 1, 12, MONTHS).parse(fields[4]),
                new Field("day of week", 0, 6, DAYS).parse(fields[5]),
                isRestricted(fields[3]) && isRestricted(fields[5]));
    }

    private static boolean isRestricted(String field) {
        return !field.matches("(.*,)?[*?](/1)?(,.*)?");
    }

    /// The first matching second after the instant; empty if no date matches. A local time that a daylight saving
    /// change skips does not occur, and one that it repeats occurs twice.
    Optional<Instant> nextAfter(Instant after, ZoneId zone) {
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
    private record Field(String name, int min, int max, List<String> names) {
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
            int to = ends.length == 2 ? value(ends[1]) : all || stepped ? max : from;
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
            if (value < min || value > max) {
                throw new IllegalArgumentException(name + " '" + text + "' must be between " + min + " and " + max);
            }
            return value;
        }

        private static int number(String text) {
            return text.matches("[0-9]{1,6}") ? Integer.parseInt(text) : -1;
        }
    }
}
