package dev.stationmaster.desktop.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.preview.PreviewDrills;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DrillReportsTest {
    @Test
    void aReportIsSavedAsJsonAndAsAPictureAndDamagedFilesAreSkipped(@TempDir Path data) throws Exception {
        DrillReports reports = new DrillReports(data);
        DrillReport report = PreviewDrills.report(0);
        reports.save(report);
        Files.writeString(data.resolve("drills/truncated.json"), "{\"drill\":");
        Files.writeString(data.resolve("drills/other.json"), "{}");

        assertThat(reports.list()).containsExactly(report);
        assertThat(DocumentBuilderFactory.newDefaultInstance()
                        .newDocumentBuilder()
                        .parse(reports.file(report, "svg").toFile())
                        .getDocumentElement()
                        .getTextContent())
                .contains("paused 640 ms, 0 lost, 0 duplicated, 0 out of order");
    }

    @Test
    void aLostMessageFailsTheDrillButARedeliveryDoesNot() {
        assertThat(PreviewDrills.report(0).passed()).isTrue();
        assertThat(PreviewDrills.report(1).passed()).isFalse();
    }
}
