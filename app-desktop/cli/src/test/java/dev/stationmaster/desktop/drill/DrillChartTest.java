package dev.stationmaster.desktop.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.cluster.Fault;
import dev.stationmaster.desktop.export.Diagram;
import java.util.List;
import org.junit.jupiter.api.Test;

class DrillChartTest {
    @Test
    void theCurrentLeaderIsNamedFromTheStartOfALongDrill() {
        List<DrillReport.Sample> samples = List.of(new DrillReport.Sample(20, 20, 0, 3));
        DrillReport soFar =
                new DrillReport(Fault.FREEZE_NODE, 3, 100, "drill-1", 0, 0, 0, "", 20, 0, 0, null, List.of(), samples);
        assertThat(DrillChart.of(soFar, 800, 300).shapes())
                .anyMatch(shape ->
                        shape instanceof Diagram.Text text && text.text().equals("node 3"));
    }
}
