package dev.stationmaster.desktop.control;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// The time axis of a chart, with ticks at round local times.
record TimeAxis(long startMillis, long endMillis) {
    private static final List<Duration> INTERVALS = Stream.of(1, 2, 5, 10, 15, 30, 60, 120, 180, 360, 720, 1440, 2880)
            .map(Duration::ofMinutes)
            .toList();
    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm", Locale.ROOT);
    private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern("MMM d", Locale.ENGLISH);

    record Tick(long atMillis, String label) {}

    /// 0 at the start and 1 at the end.
    double fraction(long atMillis) {
        return (atMillis - startMillis) / (double) (endMillis - startMillis);
    }

    long timeAt(double fraction) {
        return startMillis + Math.round(fraction * (endMillis - startMillis));
    }

    /// Midnight is labeled with its date.
    List<Tick> ticks(int countMax, ZoneId zone) {
        Duration interval = INTERVALS.stream()
                .filter(each -> each.toMillis() * countMax >= endMillis - startMillis)
                .findFirst()
                .orElse(INTERVALS.getLast());
        List<Tick> ticks = new ArrayList<>();
        LocalDateTime time =
                Instant.ofEpochMilli(startMillis).atZone(zone).toLocalDate().atStartOfDay();
        for (; millis(time, zone) <= endMillis; time = time.plus(interval)) {
            // A local time that a change to daylight saving time skips has no offset.
            if (millis(time, zone) >= startMillis
                    && !zone.getRules().getValidOffsets(time).isEmpty()) {
                boolean isMidnight = time.getHour() == 0 && time.getMinute() == 0;
                ticks.add(new Tick(millis(time, zone), (isMidnight ? DATE : CLOCK).format(time)));
            }
        }
        return ticks;
    }

    private static long millis(LocalDateTime time, ZoneId zone) {
        return time.atZone(zone).toInstant().toEpochMilli();
    }
}
