package dev.stationmaster.desktop.preview;

import dev.stationmaster.desktop.cluster.Fault;
import dev.stationmaster.desktop.drill.DrillReport;
import dev.stationmaster.desktop.drill.DrillReport.Sample;
import dev.stationmaster.desktop.drill.DrillReports;
import dev.stationmaster.desktop.traffic.CheckTally.Numbers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// The report of a drill that never ran.
public final class PreviewDrills {
    private PreviewDrills() {}

    /// Saves a report, and returns the directory as a session's data directory.
    public static Optional<Path> dataDirectory(Path directory) throws IOException {
        new DrillReports(directory).save(report(5));
        return Optional.of(directory);
    }

    public static DrillReport report(int lost) {
        long start = PreviewLink.NOW;
        Numbers none = new Numbers(0, List.of());
        return new DrillReport(
                Fault.KILL_LEADER,
                3,
                10,
                "drill-preview",
                start,
                start + 3_000,
                start + 13_000,
                "",
                2_000,
                640,
                0,
                new DrillReport.Outcome(
                        new Numbers(
                                lost, IntStream.range(300, 300 + lost).boxed().toList()),
                        none,
                        none,
                        new Numbers(3, List.of(297, 298, 299)),
                        4_000L,
                        ""),
                List.of(new DrillReport.Event(start + 3_000, "Node 3 killed")),
                IntStream.range(0, 100)
                        .mapToObj(
                                i -> i >= 15 && i < 18 ? new Sample(0, 0, 0, 0) : new Sample(20, 20, 0, i < 15 ? 3 : 2))
                        .toList());
    }
}
