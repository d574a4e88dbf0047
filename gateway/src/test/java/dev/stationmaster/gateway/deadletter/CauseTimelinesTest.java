package dev.stationmaster.gateway.deadletter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.contract.DeadLettersView.CauseTimeline;
import dev.stationmaster.metadata.DeadLetter;
import dev.stationmaster.metadata.DeadLetterStore;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.NewDeadLetter;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CauseTimelinesTest {
    private static final Instant NOW = Instant.parse("2026-03-02T12:00:30Z");

    private final DeadLetterStore store = MetadataStores.inMemory().deadLetters();

    @Test
    void theStepsReachFromTheOldestDeadLetterOfTheStationUntilNow() {
        add("orders", 1, NOW.minusSeconds(47 * 60));
        add("orders", 2, NOW);
        add("orders", 3, NOW.plusSeconds(90));
        add("secret", 4, NOW.minusSeconds(86_400));

        Map<CauseTimelines.Key, CauseTimeline> timelines = new CauseTimelines().read(store, "orders", 3, NOW);

        assertThat(timelines).containsOnlyKeys(new CauseTimelines.Key("orders", "boom"));
        CauseTimeline timeline = timelines.values().iterator().next();
        assertThat(timeline.stepMillis()).isEqualTo(60_000);
        assertThat(timeline.lastStepMillis()).isEqualTo(NOW.minusSeconds(30).toEpochMilli());
        assertThat(timeline.counts()).hasSize(48).startsWith(1L, 0L).endsWith(0L, 2L);
    }

    private void add(String station, long sequence, Instant at) {
        store.add(new NewDeadLetter(
                station, 1, 1, sequence, DeadLetter.Kind.POISON, "g", "boom", 1, "", Map.of(), new byte[1], at, at));
    }
}
