package dev.stationmaster.gateway.export;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// Times are in seconds. The gateway starts at 100.
class CounterTotalsTest {
    private final CounterTotals totals = new CounterTotals(100_000);

    private long read(String group, long count, long since, long second) {
        long nanos = Duration.ofSeconds(second).toNanos();
        Tags labels = Tags.of("group", group);
        totals.report(
                "acks",
                labels,
                Tags.empty(),
                new Count(count, since * 1000),
                new CounterTotals.ReadAt(nanos, second * 1000));
        totals.expire(nanos);
        return totals.total("acks", labels);
    }

    @Test
    void aTotalStartsAtZeroAndContinuesWhenItsCountRestarts() {
        assertThat(read("a", 40, 50, 101)).isZero();
        assertThat(read("a", 43, 50, 102)).isEqualTo(3);
        assertThat(read("a", 5, 50, 103)).isEqualTo(8);
    }

    @Test
    void aCountIsTakenWholeOnlyIfItIsKnownToHaveBegunAfterTheGateway() {
        assertThat(read("new", 40, 105, 110)).isEqualTo(40);
        assertThat(read("unknown", 40, 0, 110)).isZero();
        assertThat(read("wrong clock", 40, 9_000, 110)).isZero();
    }

    @Test
    void aLateScrapeIsNotMistakenForARestart() {
        read("a", 40, 101, 103);
        assertThat(read("a", 30, 101, 102)).isEqualTo(40);
        assertThat(read("a", 41, 101, 104)).isEqualTo(41);
    }

    @Test
    void aTotalThatWasForgottenRestartsAtZero() {
        read("a", 40, 101, 102);
        read("b", 1, 101, 3_600);
        assertThat(read("a", 30, 101, 3_601)).isZero();
    }
}
