package dev.stationmaster.engine.bench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SummaryTest {
    private final Summary summary = new Summary("nats-server");

    @Test
    void theColdRoundIsOutsideTheMedianAndTheRange() {
        add("publish-128", "messages/s", List.of(10_004.0, 243_871.0, 152_000.0, 253_000.0), List.of(1.0, 100_000.0));

        assertThat(printed())
                .contains(
                        "| publish 128 B (messages/s) | 244,000 (152,000 to 253,000) | 10,000 | 100,000 | - | 2.44 | - | - |",
                        "Rows in which nats-server leads: none");
    }

    @Test
    void theReferenceLeadsWithAHigherRateOrALowerCost() {
        add("publish-128", "messages/s", List.of(1.0, 50.0), List.of(1.0, 100.0));
        add("publish-1k", "messages/s", List.of(1.0, 50.0, 110.0), List.of(1.0, 100.0));
        add("publish-one", "publish µs", List.of(1.0, 200.0), List.of(1.0, 100.0));
        add("publish-one-r3", "publish µs", List.of(1.0, 50.0), List.of(1.0, 100.0));

        assertThat(printed())
                .filteredOn(line -> line.startsWith("- "))
                .containsExactly(
                        "- publish 128 B (messages/s)",
                        "- publish 1 KB (messages/s); the ranges overlap",
                        "- one publish at a time (µs)");
    }

    @Test
    void aRowWithoutAReferenceHasNoRatioAndNoLeader() {
        add("publish-mqtt", "messages/s", List.of(200.0, 300.0), List.of());

        assertThat(printed())
                .contains(
                        "| MQTT with QoS 1 (messages/s) | 300 | 200 | - | - | - | - | - |",
                        "Rows in which nats-server leads: none");
    }

    @Test
    void aRowNamesItsClientAndTheCpuTimeOfBothServers() {
        Report.Rounds warm = new Report.Rounds();
        warm.add(ServerKind.OURS, Map.of("messages/s", 300.0, Watch.SERVER_CPU, 2.5));
        warm.add(ServerKind.REFERENCE, Map.of("messages/s", 200.0, Watch.SERVER_CPU, 4.0));

        summary.add(Table.chosen(List.of("publish-128")).getFirst(), ", nats.go", new Report.Rounds(), warm);

        assertThat(printed())
                .contains("| publish 128 B (messages/s), nats.go | 300 | - | 200 | - | 1.50 | 2.50 | 4.00 |");
    }

    /// The first value of each side is the cold round.
    private void add(String workload, String figure, List<Double> ours, List<Double> theirs) {
        Report.Rounds cold = new Report.Rounds();
        Report.Rounds warm = new Report.Rounds();
        Map.of(ServerKind.OURS, ours, ServerKind.REFERENCE, theirs).forEach((kind, values) -> {
            for (int round = 0; round < values.size(); round++) {
                (round == 0 ? cold : warm).add(kind, Map.of(figure, values.get(round)));
            }
        });
        summary.add(Table.chosen(List.of(workload)).getFirst(), "", cold, warm);
    }

    private List<String> printed() {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        summary.print(new PrintStream(output, true, UTF_8));
        return output.toString(UTF_8).lines().toList();
    }
}
