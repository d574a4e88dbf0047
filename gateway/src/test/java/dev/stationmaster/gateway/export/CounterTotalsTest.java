package dev.stationmaster.gateway.export;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class CounterTotalsTest {
    private final CounterTotals totals = new CounterTotals();

    private long read(String group, long count, long second) {
        long nanos = Duration.ofSeconds(second).toNanos();
        long total = totals.total("acks", Tags.of("group", group), count, nanos);
        totals.expire(nanos);
        return total;
    }

    @Test
    void aTotalContinuesWhenTheLeaderStartsAtZero() {
        assertThat(read("a", 40, 1)).isEqualTo(40);
        assertThat(read("b", 7, 1)).isEqualTo(7);
        assertThat(read("a", 0, 2)).isEqualTo(40);
        assertThat(read("a", 5, 3)).isEqualTo(45);
        assertThat(read("a", 2, 60)).isEqualTo(47);
        assertThat(read("b", 7, 60)).isEqualTo(7);
    }

    @Test
    void aLateScrapeIsNotMistakenForARestart() {
        read("a", 40, 2);
        assertThat(read("a", 30, 1)).isEqualTo(40);
        assertThat(read("a", 41, 3)).isEqualTo(41);
    }

    @Test
    void aDeletedGroupIsForgotten() {
        read("a", 40, 1);
        read("b", 1, 3_600);
        assertThat(read("a", 3, 3_601)).isEqualTo(3);
    }
}
