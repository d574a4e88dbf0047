package dev.stationmaster.gateway.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.contract.EventView;
import dev.stationmaster.gateway.contract.RemovalCause;
import dev.stationmaster.gateway.events.Events;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnreadEventsTest {
    private static final long MINUTE = 60_000;

    @TempDir
    Path directory;

    private final SimulatedStation station = new SimulatedStation();
    private final SimulatedStation.Group group = station.group("archive");
    private Events events;
    private UnreadEvents unread;

    @BeforeEach
    void open() {
        events = Events.open(directory.resolve("events"), station.nowMillis());
        restart();
    }

    @AfterEach
    void close() {
        events.close();
    }

    @Test
    void eachRemovalIsReportedOnceAlsoAcrossRestarts() {
        expired(1, 30);
        group.removed(2, 1, RemovalCause.PURGE, 7, station.nowMillis());
        assertThat(after(1000))
                .containsExactly(
                        "37 unread messages of group archive on orders were removed: 30 expired by age, 7 purged");

        restart();
        assertThat(after(5 * MINUTE)).isEmpty();

        expired(1, 31);
        restart();
        assertThat(after(1000))
                .containsExactly(
                        "1 unread message of group archive on orders was removed: 1 expired by age; 38 in total");
    }

    @Test
    void continuingRemovalsAreReportedLessOftenAndNoneIsLeftOut() {
        List<Long> counts = new ArrayList<>();
        for (int second = 1; second <= 1000; second++) {
            expired(1, Math.min(second, 500));
            after(1000).forEach(text -> counts.add(Long.parseLong(text.substring(0, text.indexOf(' ')))));
        }

        assertThat(counts).containsExactly(1L, 60L, 120L, 240L, 79L);
    }

    @Test
    void aPartitionThatWasSilentRepeatsNothing() {
        expired(1, 30);
        after(1000);

        station.silent.addAll(List.of(1, 2, 3));
        assertThat(after(5 * MINUTE)).isEmpty();
        station.silent.clear();
        assertThat(after(5 * MINUTE)).isEmpty();
    }

    @Test
    void lowerCountsAfterARestoreAndANewLedgerAreCountedFromTheirStart() {
        expired(1, 30);
        after(1000);

        expired(1, 10);
        assertThat(after(5 * MINUTE)).isEmpty();
        expired(1, 12);
        assertThat(after(5 * MINUTE)).singleElement().asString().startsWith("2 unread");

        group.removed(1, 99, RemovalCause.AGE, 5, station.nowMillis());
        assertThat(after(5 * MINUTE)).singleElement().asString().startsWith("5 unread");
    }

    @Test
    void theOldRemovalsOfARestoredGroupAreNoNews() {
        group.removed(1, 1, RemovalCause.AGE, 30, station.nowMillis() - 48 * 60 * MINUTE);
        assertThat(after(1000)).isEmpty();

        expired(1, 33);
        assertThat(after(1000)).singleElement().asString().startsWith("3 unread");
    }

    @Test
    void aForecastIsReportedOnceUntilItHasBeenGoneForAWhile() {
        station.retention("message_age_sec", 3600);
        group.backlog(4200, 48 * MINUTE).isAcking = false;
        after(1000);
        assertThat(after(1000))
                .containsExactly(
                        "Group archive on orders has 4200 unread messages; retention starts to remove its backlog in 12 min");

        restart();
        assertThat(after(1000)).isEmpty();
        group.backlog(0, 0);
        after(MINUTE);
        group.backlog(4200, 48 * MINUTE);
        assertThat(after(1000)).isEmpty();

        group.backlog(0, 0);
        after(11 * MINUTE);
        group.backlog(4200, 48 * MINUTE);
        assertThat(after(1000)).hasSize(1);
    }

    private void restart() {
        unread = new UnreadEvents(events, directory);
    }

    private void expired(int partition, long total) {
        group.removed(partition, 1, RemovalCause.AGE, total, station.nowMillis());
    }

    private List<String> after(long millis) {
        long known = events.newestNumber();
        unread.take(station.poll(millis), station.trends);
        return events.newest(10, event -> event.number() > known).stream()
                .map(EventView::text)
                .toList();
    }
}
