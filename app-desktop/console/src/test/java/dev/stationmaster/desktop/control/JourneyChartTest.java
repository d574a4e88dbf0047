package dev.stationmaster.desktop.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.shots.Camera;
import dev.stationmaster.desktop.theme.Theme;
import dev.stationmaster.desktop.theme.Tone;
import dev.stationmaster.testing.IntegrationTest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import javafx.scene.Scene;
import javafx.scene.canvas.Canvas;
import javafx.scene.layout.StackPane;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.testfx.api.FxToolkit;

@IntegrationTest
class JourneyChartTest {
    private static final String OUTCOME = "resent and acknowledged";

    @BeforeAll
    static void startToolkit() throws Exception {
        FxToolkit.registerPrimaryStage();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2, 6, 20})
    void theOutcomeIsNotTruncated(int deliveries) throws Exception {
        List<JourneyChart.Stop> stops =
                new ArrayList<>(Collections.nCopies(deliveries, new JourneyChart.Stop("b-1", "+1 s", "accent", false)));
        stops.add(new JourneyChart.Stop(OUTCOME, "", "ok", true));

        assertThat(texts(stops))
                .filteredOn(text -> text.text().equals(OUTCOME))
                .singleElement()
                .satisfies(text -> {
                    assertThat(text.isTruncated()).isFalse();
                    assertThat(text.bounds().getMaxX()).isLessThanOrEqualTo(1040);
                });
    }

    @Test
    void longNamesUseTheFreeSpace() throws Exception {
        JourneyChart.Stop stop = new JourneyChart.Stop("payment-service-worker-1", "+1 s", "accent", false);

        assertThat(texts(List.of(stop, stop, stop))).isNotEmpty().noneMatch(CanvasText::isTruncated);
    }

    private static List<CanvasText> texts(List<JourneyChart.Stop> stops) throws Exception {
        return Camera.onFx(() -> {
            JourneyChart chart = new JourneyChart(new Lifetime(), new Theme(Tone.LIGHT));
            chart.show("shop", "12:00", "stored", List.of(new JourneyChart.Line("billing", "", "accent", stops)));
            Scene scene = new Scene(new StackPane(chart), 1040, 300);
            scene.getRoot().applyCss();
            scene.getRoot().layout();
            return CanvasText.on((Canvas) chart.lookup("Sheet"));
        });
    }
}
