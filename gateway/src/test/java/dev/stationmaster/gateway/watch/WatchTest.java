package dev.stationmaster.gateway.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.contract.EventKind;
import dev.stationmaster.gateway.events.Events;
import dev.stationmaster.gateway.history.History;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// How often the cluster is looked at.
class WatchTest {
    private static Duration pauseAfter(Duration look, List<Integer> missingNodes, List<String> missingGroups) {
        ClusterReply cluster = new ClusterReply("c", 1, 1, "always", List.of(), List.of(), missingNodes);
        Sample sample =
                new Sample(1, 1, Optional.of(cluster), Optional.of(List.of()), Map.of(), Map.of(), missingGroups);
        return Duration.ofNanos(Watch.pauseNanos(look.toNanos(), sample));
    }

    @Test
    void aClusterThatTakesLongToAskIsAskedLessOften() {
        assertThat(pauseAfter(Duration.ofMillis(100), List.of(), List.of())).isEqualTo(Duration.ofMillis(900));
        assertThat(pauseAfter(Duration.ofSeconds(2), List.of(), List.of())).isEqualTo(Duration.ofSeconds(4));
    }

    @Test
    void aNodeThatDoesNotAnswerDelaysNoNews() {
        Duration waited = Duration.ofMillis(1500);
        assertThat(pauseAfter(waited, List.of(3), List.of())).isZero();
        assertThat(pauseAfter(waited, List.of(), List.of("r3-1"))).isZero();
        assertThat(Watch.pauseNanos(waited.toNanos(), Sample.NONE)).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSleepIsReportedAsAGap(boolean isMonotonicClockRunning, @TempDir Path directory) {
        long start = 1_800_000_000_000L;
        Duration sleep = Duration.ofHours(8);
        try (History history = History.open(directory.resolve("history"));
                Events events = Events.open(directory.resolve("events"), start);
                Watch watch = new Watch(null, history, events, OptionalLong::empty, directory)) {
            watch.take(sample(1, start));
            watch.take(sample(isMonotonicClockRunning ? sleep.toNanos() : 2, start + sleep.toMillis()));

            assertThat(events.newest(9, event -> event.kind() == EventKind.UNWATCHED))
                    .hasSize(1);
        }
    }

    @Test
    void oneMissedResponseOnEachSideOfASleepIsNoOutage() {
        Doubts doubts = new Doubts();
        long awake = Duration.ofHours(8).toMillis();
        doubts.lostSince("node 1", true, 0, 1000);

        assertThat(doubts.lostSince("node 1", true, 0, awake)).isZero();
        assertThat(doubts.lostSince("node 1", true, 0, awake + 4000)).isEqualTo(awake);
    }

    @Test
    void aClockThatIsSetBackHidesNoOutage() {
        Doubts doubts = new Doubts();
        doubts.lostSince("node 1", true, 0, Duration.ofDays(30).toMillis());
        doubts.lostSince("node 1", true, 0, 1000);

        assertThat(doubts.lostSince("node 1", true, 0, 5000)).isEqualTo(1000);
    }

    private static Sample sample(long nanos, long millis) {
        return new Sample(nanos, millis, Optional.empty(), Optional.of(List.of()), Map.of(), Map.of(), List.of());
    }
}
