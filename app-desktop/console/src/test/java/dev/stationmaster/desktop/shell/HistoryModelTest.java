package dev.stationmaster.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.control.ChartData;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.task.DirectTaskRunner;
import dev.stationmaster.gateway.contract.EventKind;
import dev.stationmaster.gateway.contract.EventView;
import dev.stationmaster.gateway.contract.EventView.About;
import dev.stationmaster.gateway.contract.StationHistoryView;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HistoryModelTest {
    private Instant now = Instant.parse("2026-03-02T14:00:00Z");

    @Test
    void aLongRangeIsRequestedOnceForEachStep() {
        List<Long> requests = new ArrayList<>();
        PreviewLink link = new PreviewLink() {
            @Override
            public StationHistoryView history(String station, long seconds) {
                requests.add(seconds);
                return new StationHistoryView(
                        seconds > 900 ? 10_000 : 1000, 1, List.of(), List.of(), Map.of(), List.of());
            }
        };
        InstantSource time = () -> now;
        HistoryModel model =
                new HistoryModel("orders", () -> link, new DirectTaskRunner(), time.withZone(ZoneOffset.UTC));
        model.maybeRefresh();
        model.maybeRefresh();
        model.selectRange(Duration.ofHours(1));
        for (int second = 0; second < 25; second++) {
            now = now.plusSeconds(1);
            model.maybeRefresh();
        }

        assertThat(requests).containsExactly(300L, 300L, 3600L, 3600L, 3600L);
    }

    @Test
    void aGroupsChartHasItsOwnEventsAndTheLeaderChangesOfItsPartitions() {
        List<EventView> events = List.of(
                event(EventKind.DEAD_LETTERS, "own", About.group("payments", "fraud")),
                event(EventKind.DEAD_LETTERS, "of another group", About.group("payments", "ledger")),
                event(EventKind.DEAD_LETTERS, "rejected by the schema", About.station("payments")),
                event(EventKind.CLIENT_CONNECTED, "producer", About.station("payments")),
                event(EventKind.LEADER, "leader", About.raftGroup("r3-1")));
        StationHistoryView view = new StationHistoryView(1000, 0, List.of(), List.of(), Map.of(), events);

        assertThat(new HistoryModel.Snapshot(view, Duration.ofHours(1)).groupEvents("fraud"))
                .extracting(ChartData.Event::text)
                .containsExactly("own", "leader");
    }

    private static EventView event(EventKind kind, String text, About about) {
        return new EventView(1, 0, kind, text, about, null);
    }
}
