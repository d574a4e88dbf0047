package dev.stationmaster.gateway.topic;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TopicRatesTest {
    private static final long NOW = 1_000_005_000;

    private final TopicRates rates = new TopicRates();

    @Test
    void aSteadyRateStaysAndEndsWithTheWindow() {
        for (long at = NOW - 60_000; at < NOW; at += 1_000) {
            rates.add("a", 2, at);
        }
        rates.onCaughtUp(NOW);
        assertThat(rates.perSecond("a", NOW)).isEqualTo(2);
        assertThat(rates.perSecond("b", NOW)).isZero();

        rates.onCaughtUp(NOW + 30_000);
        assertThat(rates.perSecond("a", NOW + 30_000)).isZero();
        assertThat(rates.size()).isZero();
    }

    @Test
    void aRateIsUnknownBeforeCountingAndWhileItLags() {
        assertThat(rates.perSecond("a", NOW)).isNaN();

        rates.restart(NOW);
        rates.onCaughtUp(NOW + 500);
        assertThat(rates.perSecond("a", NOW + 500)).isNaN();

        rates.add("a", 6, NOW + 1_000);
        rates.onCaughtUp(NOW + 2_000);
        assertThat(rates.perSecond("a", NOW + 2_000)).isEqualTo(3);
        assertThat(rates.perSecond("a", NOW + 20_000)).isNaN();
    }
}
