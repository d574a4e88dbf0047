package dev.stationmaster.engine.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScheduleTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            @every 90s         |               | 2027-01-01T00:00:00Z | 2027-01-01T00:00:01Z | 2027-01-01T00:01:30Z | 0
            @every 90s         |               | 2027-01-01T00:00:00Z | 2027-01-01T00:05:00Z | 2027-01-01T00:06:00Z | 3
            @hourly            |               | 2027-01-01T00:00:00Z | 2027-01-01T02:30:00Z | 2027-01-01T03:00:00Z | 2
            0 0 9 * * mon-fri  |               | 2027-01-01T09:00:00Z | 2027-01-01T09:00:00Z | 2027-01-04T09:00:00Z | 0
            0 0 0 15 * fri     |               | 2027-01-01T00:00:00Z | 2027-01-01T00:00:00Z | 2027-01-08T00:00:00Z | 0
            0 0 0 29 feb *     |               | 2028-02-29T00:00:00Z | 2028-02-29T00:00:00Z | 2032-02-29T00:00:00Z | 0
            10/20 * * * * *    |               | 2027-01-01T00:00:50Z | 2027-01-01T00:00:50Z | 2027-01-01T00:01:10Z | 0
            0 30 2 * * *       | Europe/Berlin | 2027-03-27T01:30:00Z | 2027-03-27T01:30:00Z | 2027-03-29T00:30:00Z | 0
            0 30 2 * * *       | Europe/Berlin | 2027-10-31T00:30:00Z | 2027-10-31T00:30:00Z | 2027-10-31T01:30:00Z | 0
            """)
    void theNextOccurrenceIsInTheFutureAndSkippedOnesAreCounted(
            String pattern, String zone, Instant due, Instant now, Instant next, long missed) {
        Schedule schedule = Schedule.parse(pattern, Optional.ofNullable(zone).flatMap(Schedule::zone));

        assertThat(schedule.following(nanos(due), nanos(now))).isEqualTo(new Schedule.Following(nanos(next), missed));
    }

    private static long nanos(Instant time) {
        return time.getEpochSecond() * 1_000_000_000L;
    }
}
