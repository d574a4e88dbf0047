package dev.stationmaster.gateway.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.history.Figure;
import dev.stationmaster.gateway.history.History;
import dev.stationmaster.gateway.history.Lines;
import dev.stationmaster.gateway.history.Series;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecorderTest {
    @Test
    void theClusterTotalsIncludeNatsStreams(@TempDir Path directory) {
        SimulatedStation stream = new SimulatedStation(1, StationsReply.STREAM + "ORDERS");
        stream.group("billing").backlog(900, 20_000);
        List<Series> totals =
                List.of(Series.of(Figure.CLUSTER_IN), Series.of(Figure.CLUSTER_OUT), Series.of(Figure.CLUSTER_LAG));
        try (History history = History.open(directory)) {
            stream.poll();
            new Recorder(history, OptionalLong::empty).take(stream.poll());

            assertThat(totals)
                    .map(history.read(totals, 1)::of)
                    .containsExactly(List.of(10.0), List.of(10.0), List.of(900.0));
        }
    }

    @Test
    void aPartialReadingIsAGap(@TempDir Path directory) {
        SimulatedStation station = new SimulatedStation();
        station.group("billing").backlog(900, 20_000);
        Series lag = new Series(Figure.GROUP_UNDELIVERED, SimulatedStation.NAME, "billing");
        Series oldest = new Series(Figure.GROUP_OLDEST_MILLIS, SimulatedStation.NAME, "billing");
        Series out = Series.of(Figure.STATION_OUT, SimulatedStation.NAME);
        try (History history = History.open(directory)) {
            Recorder recorder = new Recorder(history, OptionalLong::empty);
            station.poll();
            recorder.take(station.poll());
            station.silent.add(2);
            recorder.take(station.poll());
            station.silent.clear();
            recorder.take(station.poll());
            recorder.take(station.poll());

            Lines lines = history.read(List.of(lag, oldest, out), 4);
            assertThat(lines.of(lag)).containsExactly(900.0, null, 900.0, 900.0);
            assertThat(lines.of(oldest)).containsExactly(20_000.0, null, 20_000.0, 20_000.0);
            assertThat(lines.of(out)).containsExactly(30.0, null, null, 30.0);
        }
    }
}
