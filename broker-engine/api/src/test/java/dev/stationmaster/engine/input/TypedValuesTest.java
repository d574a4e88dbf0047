package dev.stationmaster.engine.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TypedValuesTest {
    private static final ZoneId TOKYO = ZoneId.of("Asia/Tokyo");
    private static final Instant NOW = Instant.parse("2031-05-06T20:00:00Z");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0            | PT0S
            250ms        | PT0.25S
            1h30m        | PT1H30M
            1.5 h        | PT1H30M
            3 min 20 s   | PT3M20S
            2 Days       | PT48H
            1w           | PT168H
            1\u00a0200 s | PT20M
            999999999d   | PT23999999976H
            """)
    void parsesDurations(String text, Duration expected) {
        assertThat(Durations.parse(text)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                    | expected a number with
            30                    | expected a number with
            -5s                   | expected a number with
            1h30                  | expected a number with
            5 fortnights          | expected a number with
            1,5h                  | 1,5 is ambiguous
            1,500s                | 1,500 is ambiguous
            3M                    | minutes or months
            99999999999999999999d | exceeds the limit of 9223372036854775807 ms
            """)
    void refusesInvalidDurations(String text, String reason) {
        assertThatThrownBy(() -> Durations.parse(text))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageContainingAll("'" + text + "'", reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            4096            | 4096       | 4096
            1,024 B         | 1024       | 1024
            1,048,576 bytes | 1048576    | 1048576
            12\u202f401 B   | 12401      | 12401
            7 kB            | 7000       | 7168
            7KiB            | 7168       | 7168
            1.5gb           | 1500000000 | 1610612736
            64m             | 64000000   | 67108864
            """)
    void parsesSizes(String text, long decimal, long binary) {
        assertThat(Sizes.parse(text)).isEqualTo(decimal);
        assertThat(Sizes.parseBinary(text)).isEqualTo(binary);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            big      | expected a number of bytes
            -1       | expected a number of bytes
            1,5 GB   | 1,5 is ambiguous
            1,500 MB | 1,500 is ambiguous
            1.000    | must be an integer
            99999 PB | exceeds the limit of 9223372036854775807 bytes
            """)
    void refusesInvalidSizes(String text, String reason) {
        assertThatThrownBy(() -> Sizes.parse(text))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageContainingAll("'" + text + "'", reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2029-03-04                   | 2029-03-03T15:00:00Z
            2029-03-04 09:30             | 2029-03-04T00:30:00Z
            2029-03-04 09:30:15.250      | 2029-03-04T00:30:15.250Z
            2029-03-04t09:30:15z         | 2029-03-04T09:30:15Z
            2029-03-04 09:30:15 UTC      | 2029-03-04T09:30:15Z
            2029-03-04T09:30:15,5-0230   | 2029-03-04T12:00:15.500Z
            2029-03-04 09:30:15.1234+01  | 2029-03-04T08:30:15.123400Z
            4:05                         | 2031-05-06T19:05:00Z
            now                          | 2031-05-06T20:00:00Z
            45m                          | 2031-05-06T19:15:00Z
            1 h 30 min ago               | 2031-05-06T18:30:00Z
            """)
    void parsesTimes(String text, Instant expected) {
        assertThat(Instants.parse(text, TOKYO, NOW)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''               | expected 2026-12-24
            03/04/2029       | expected 2026-12-24
            3.4.2029         | expected 2026-12-24
            yesterday        | expected 2026-12-24
            2029-02-30       | FEBRUARY 30
            2029-03-04 25:00 | 25
            """)
    void refusesInvalidTimes(String text, String reason) {
        assertThatThrownBy(() -> Instants.parse(text, TOKYO, NOW))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageContainingAll("'" + text + "'", reason);
    }

    @Test
    void refusesLongTextWithoutRepeatingIt() {
        assertThatThrownBy(() -> Sizes.parse("9".repeat(5000)))
                .hasMessage("Invalid size: 5000 characters exceed the limit of 100");
    }

    @Test
    void nanosecondsSaturate() {
        assertThat(Instants.toEpochNanosSaturated(Instant.parse("2500-01-01T00:00:00Z")))
                .isEqualTo(Long.MAX_VALUE);
        assertThat(Instants.toEpochNanosSaturated(Instant.parse("1500-01-01T00:00:00Z")))
                .isEqualTo(Long.MIN_VALUE);
        assertThat(Instants.toEpochNanosSaturated(Instant.ofEpochSecond(-2, 7))).isEqualTo(-1_999_999_993L);
    }
}
