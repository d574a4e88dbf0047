package dev.stationmaster.desktop.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.contract.JobRequest;
import dev.stationmaster.gateway.contract.JobView;
import dev.stationmaster.gateway.contract.ResendPlacement;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PlacementWordsTest {
    private static JobView plan(long total, ResendPlacement placement) {
        return new JobView(
                0, JobRequest.RESEND, "pay", JobView.State.PLANNED, total, 0, 0, 0, 0, "", "root", 0, 0, placement);
    }

    @Test
    void anUnknownKeyNamesTheOptionAndTheSample() {
        JobView plan = plan(500, new ResendPlacement(10, 4, 0, 0, 6, 0, Map.of(2, 3, 1, 7)));

        assertThat(PlacementWords.describe(plan).getFirst())
                .isEqualTo("Of the newest 10: 7 to partition 1, 3 to partition 2.");
        assertThat(PlacementWords.warnings(plan))
                .singleElement()
                .asString()
                .contains("6 of the newest 10 dead letters is unknown", "--key-from");
    }

    @Test
    void knownPartitionsAndOlderGatewaysGiveNoWarning() {
        assertThat(PlacementWords.warnings(plan(2, new ResendPlacement(2, 2, 0, 0, 0, 0, Map.of(1, 2)))))
                .isEmpty();
        assertThat(PlacementWords.describe(plan(2, null))).isEmpty();
    }
}
