package dev.stationmaster.desktop.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.testing.TestRun;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TypedValuesTest {
    private static final long[] SCALES = {1, 60, 1000, 1024, 3_600_000, 86_400_000, 1_000_000_000, 1L << 30};

    @Test
    void printedDurationsSizesAndRetentionsCanBeTypedBack() {
        Random random = new Random(TestRun.seed());
        for (int i = 0; i < 500; i++) {
            long value = random.nextLong(1, 5000) * SCALES[random.nextInt(SCALES.length)];
            assertThat(millis(TypedValues.formatDuration(value))).isEqualTo(value);
            assertThat(TypedValues.bytes("--size", TypedValues.formatSize(value)))
                    .isEqualTo(value);
            // The ages in tables are rounded.
            assertThat(millis(Figures.span(value))).isBetween(value / 2, value * 2);
            for (String type : List.of("message_age_sec", "messages", "bytes")) {
                assertThat(Retention.parse(Retention.format(type, value))).isEqualTo(new Retention(type, value));
            }
        }
        assertThat(Retention.parse(Retention.format("ack_based", 0)).type()).isEqualTo("ack_based");
    }

    @Test
    void printedTimesCanBeTypedBack() {
        Instant time = Instant.parse("2031-07-09T04:05:06Z");
        for (String printed : List.of(TypedValues.formatTime(time.toEpochMilli()), time.toString())) {
            assertThat(TypedValues.position("--from", printed)).isEqualTo("time:" + time.toEpochMilli());
        }
    }

    @ParameterizedTest
    @CsvSource({"Oldest, oldest", "2026, seq:2026", "1970-01-01 02:00+01:00, time:3600000", "1900-01-01, time:0"})
    void positionIsAKeywordASequenceOrATime(String typed, String position) {
        assertThat(TypedValues.position("--from", typed)).isEqualTo(position);
    }

    @ParameterizedTest
    @CsvSource({"age=1h30m, 5400", "age=2 weeks, 1209600", "bytes=250mb, 250000000", "Bytes = 1.5 KiB, 1536"})
    void retentionTakesTheSharedUnits(String typed, long value) {
        assertThat(Retention.parse(typed).value()).isEqualTo(value);
    }

    @ParameterizedTest
    @ValueSource(strings = {"age=1500ms", "age=0s", "age=", "age", "bytes=1,5GB", "bytes=-1", "messages=1k", "7"})
    void invalidRetentionIsAUsageErrorThatNamesTheOption(String typed) {
        assertThatThrownBy(() -> Retention.parse(typed))
                .hasMessageContaining("--retention")
                .isInstanceOfSatisfying(
                        ClusterException.class,
                        error -> assertThat(error.exitCode()).isEqualTo(2));
    }

    private static long millis(String text) {
        return TypedValues.duration("--for", text, ChronoUnit.MILLIS);
    }
}
