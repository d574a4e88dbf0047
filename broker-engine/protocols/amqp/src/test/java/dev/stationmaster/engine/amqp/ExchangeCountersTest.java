package dev.stationmaster.engine.amqp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.amqpcodec.FieldTable;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ExchangeCountersTest {
    private static final Exchange EVENTS = new Exchange("events", Exchange.Type.TOPIC, true, false, false);
    private static final TrafficReport.Request DROPS = new TrafficReport.Request(null);

    private final Set<String> declared = new HashSet<>(Set.of("events"));
    private final AtomicLong dropped = new AtomicLong();
    private final AtomicLong returned = new AtomicLong();
    private Instant now = Instant.EPOCH;
    private final ExchangeCounters counters =
            new ExchangeCounters(declared::contains, dropped::addAndGet, returned::addAndGet, () -> now, 0);

    @Test
    void ratesFollowTheLastSecondsAndCountOneCopyForEachDestination() {
        for (int second = 0; second < 5; second++) {
            for (int i = 0; i < 10; i++) {
                counters.onExchange(EVENTS);
                counters.onBinding(binding("orders"), true);
                counters.onBinding(binding("orders"), false);
            }
            pass(1);
        }
        assertThat(report().countsOf("events").perSecond()).isEqualTo(10);
        assertThat(report().ratesByEdge()).containsOnly(Map.entry(RouteEdge.of(binding("orders")), 10.0));

        pass(3);
        assertThat(report().countsOf("events").perSecond()).isZero();
        pass(ExchangeCounters.IDLE_SAMPLES_MAX);
        assertThat(report().edges()).isEmpty();
        assertThat(report().countsOf("events").received()).isEqualTo(50);
    }

    @Test
    void dropsAreRecentUntilAnHourPassesWithoutOne() {
        counters.onUnroutable("events", "a", false);
        now = now.plus(Duration.ofMinutes(59));
        counters.onUnroutable("events", "b", false);
        counters.onUnroutable("events", "returned", true);
        assertThat(counters.report(DROPS).countsOf("events").recentDrops())
                .isEqualTo(new TrafficReport.Unroutable(2, 0, now.toEpochMilli(), "b"));

        now = now.plus(Duration.ofHours(1));
        assertThat(counters.report(DROPS).exchanges()).isEmpty();
        counters.onUnroutable("events", "c", false);

        assertThat(report().countsOf("events").recentDrops().count()).isEqualTo(1);
        assertThat(report().countsOf("events").dropped()).isEqualTo(3);
        assertThat(List.of(dropped.get(), returned.get())).containsExactly(3L, 1L);
    }

    @Test
    void aDeletedExchangeIsKeptOnlyWhileItsDropsAreRecent() {
        counters.onUnroutable("events", "a", false);
        declared.clear();
        pass(2 * ExchangeCounters.IDLE_SAMPLES_MAX);
        assertThat(report().exchanges()).containsOnlyKeys("events");

        now = now.plus(Duration.ofHours(1));
        pass(1);
        assertThat(report().exchanges()).isEmpty();
    }

    @Test
    void memoryAndReportsAreBoundedButTheMetricCountsEverything() {
        for (int i = 0; i <= ExchangeCounters.EXCHANGES_MAX; i++) {
            counters.onUnroutable("gone-" + i, "", false);
            counters.onBinding(binding("queue-" + i), true);
        }
        assertThat(report().exchanges()).hasSize(ExchangeCounters.EXCHANGES_MAX);
        assertThat(dropped).hasValue(ExchangeCounters.EXCHANGES_MAX + 1);

        pass(1);
        assertThat(report().exchanges()).isEmpty();
        assertThat(report().edges()).hasSize(ExchangeCounters.REPORTED_EDGES_MAX);
        assertThat(report().hasAllEdges()).isFalse();
    }

    private TrafficReport report() {
        return counters.report(new TrafficReport.Request("/"));
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            now = now.plusSeconds(1);
            counters.sample(TimeUnit.SECONDS.toNanos(now.getEpochSecond()));
        }
    }

    private static Binding binding(String queue) {
        return new Binding("events", queue, false, "#", FieldTable.EMPTY, "root");
    }
}
