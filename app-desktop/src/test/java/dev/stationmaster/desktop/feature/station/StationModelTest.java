package dev.stationmaster.desktop.feature.station;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.task.DirectTaskRunner;
import dev.stationmaster.gateway.contract.StationView;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StationModelTest {
    @Test
    void aShortHistoryIsNewAtEachRefresh() {
        assertThat(endsOfHistory(300)).containsExactly(1L, 2L, 3L, 4L, 5L, 6L, 7L);
    }

    @Test
    void aLongHistoryIsKeptUntilItsChartWouldMove() {
        assertThat(endsOfHistory(900)).containsExactly(1L, 1L, 1L, 4L, 4L, 4L, 7L);
    }

    /// In seven refreshes; each answer's history ends at its number.
    private static List<Long> endsOfHistory(int samples) {
        PreviewLink link = new PreviewLink() {
            private long answers;

            @Override
            public StationView station(String name) {
                return answer(name, samples);
            }

            @Override
            public StationView stationNow(String name) {
                return answer(name, 1);
            }

            private StationView answer(String name, int count) {
                List<Double> rates = Collections.nCopies(count, 40.0);
                return super.station(name).with(new StationView.History(1000, ++answers, rates, rates, Map.of()));
            }
        };
        StationModel model = new StationModel("orders", () -> link, new DirectTaskRunner(), Clock.systemUTC());
        List<Long> ends = new ArrayList<>();
        for (int i = 0; i < 7; i++) {
            model.refresh();
            StationView.History history = model.state().best().orElseThrow().history();
            assertThat(history.in()).hasSize(samples);
            ends.add(history.endMillis());
        }
        return ends;
    }
}
