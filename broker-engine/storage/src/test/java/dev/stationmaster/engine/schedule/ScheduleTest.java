package dev.stationmaster.engine.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
        Schedule schedule =
                Schedule.parse(pattern, Optional.ofNullable(zone).flatMap(Schedule::zone), CronDialect.NATS);

        assertThat(schedule.following(nanos(due), nanos(now))).isEqualTo(new Schedule.Following(nanos(next), missed));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 30 2 * * *      | Europe/Berlin       | 2027-03-27T01:30:00Z | 2027-03-28T01:00:00Z 2027-03-29T00:30:00Z
            0 30 2 * * *      | Europe/Berlin       | 2027-10-30T00:30:00Z | 2027-10-31T00:30:00Z 2027-11-01T01:30:00Z
            0 30 2 * * *      | Europe/Berlin       | 2027-10-31T01:10:00Z | 2027-11-01T01:30:00Z
            0 0,30 2,3 * * *  | Europe/Berlin       | 2027-03-28T00:00:00Z | 2027-03-28T01:00:00Z 2027-03-28T01:30:00Z
            0 30 * * * *      | Europe/Berlin       | 2027-10-31T00:00:00Z | 2027-10-31T00:30:00Z 2027-10-31T01:30:00Z
            0 30 0-23 * * *   | Europe/Berlin       | 2027-10-31T00:00:00Z | 2027-10-31T00:30:00Z 2027-10-31T01:30:00Z
            0 */30 2 * * *    | Europe/Berlin       | 2027-10-31T00:10:00Z | 2027-10-31T00:30:00Z 2027-10-31T01:00:00Z
            @daily            | America/Santiago    | 2024-09-07T04:00:00Z | 2024-09-08T04:00:00Z 2024-09-09T03:00:00Z
            0 15 2 * * *      | Australia/Lord_Howe | 2024-10-05T00:00:00Z | 2024-10-05T15:30:00Z 2024-10-06T15:15:00Z
            0 0 9 * * 7       | UTC                 | 2027-01-01T00:00:00Z | 2027-01-03T09:00:00Z 2027-01-10T09:00:00Z
            0 0 9 * * 6-7     | UTC                 | 2027-01-02T10:00:00Z | 2027-01-03T09:00:00Z 2027-01-09T09:00:00Z
            0 0 9 * * sat-sun | UTC                 | 2027-01-02T10:00:00Z | 2027-01-03T09:00:00Z 2027-01-09T09:00:00Z
            0 0 9 * * 1/2     | UTC                 | 2027-01-02T00:00:00Z | 2027-01-04T09:00:00Z 2027-01-06T09:00:00Z
            """)
    void aStationReadsCronAsACrontabDoes(String pattern, String zone, Instant start, String occurrences) {
        Schedule schedule = Schedule.parse(pattern, Schedule.zone(zone), CronDialect.CRONTAB);

        long time = nanos(start);
        for (String expected : occurrences.split(" ", -1)) {
            time = schedule.following(time, time).nextNanos();
            assertThat(Instant.ofEpochSecond(0, time)).hasToString(expected);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            0 0 9 * * 7 | NATS    | day of week '7' must be between 0 and 6
            0 0 9 * * 8 | CRONTAB | day of week '8' must be between 0 and 7
            0 0 5-0 * * * | CRONTAB | hour '5-0' must be an ascending range
            @dayly      | CRONTAB | one of @annually, @daily
            """)
    void anErrorNamesWhatIsAllowed(String pattern, CronDialect dialect, String expected) {
        assertThatThrownBy(() -> Schedule.parse(pattern, Optional.empty(), dialect))
                .hasMessageContaining(expected);
    }

    private static long nanos(Instant time) {
        return time.getEpochSecond() * 1_000_000_000L;
    }
}
