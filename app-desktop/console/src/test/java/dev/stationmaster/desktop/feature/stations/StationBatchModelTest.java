package dev.stationmaster.desktop.feature.stations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.feature.stations.StationBatchModel.Outcome;
import dev.stationmaster.desktop.feature.stations.StationBatchModel.Status;
import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.desktop.task.DirectTaskRunner;
import dev.stationmaster.gateway.contract.MessageLoss;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class StationBatchModelTest {
    private StationBatchModel<MessageLoss> batch;

    @Test
    void continuesAfterAnErrorAndStopsWhenTheClusterDoesNotRespond() {
        List<Outcome<MessageLoss>> outcomes = run(station -> switch (station) {
            case "a" -> throw LinkException.refused("SM-FORBIDDEN", "not allowed");
            case "c" -> throw LinkException.unreachable("timed out");
            default -> loss(station, 0);
        });
        assertThat(outcomes)
                .extracting(Outcome::status)
                .containsExactly(Status.FAILED, Status.DONE, Status.UNKNOWN, Status.NOT_STARTED);
        assertThat(new BulkLoss(outcomes).isNothing()).isFalse();
        assertThat(new BulkLoss(outcomes).summary()).first().isEqualTo("What 3 stations would lose is unknown.");
    }

    @Test
    void cancelCompletesTheRequestInFlightAndStartsNoOther() {
        List<Outcome<MessageLoss>> outcomes = run(station -> {
            if (station.equals("b")) {
                batch.cancel();
            }
            return loss(station, 0);
        });
        assertThat(outcomes)
                .extracting(Outcome::status)
                .containsExactly(Status.DONE, Status.DONE, Status.NOT_STARTED, Status.NOT_STARTED);
    }

    @Test
    void theStationWithUnacknowledgedMessagesIsListedFirst() {
        BulkLoss loss = new BulkLoss(run(station ->
                station.equals("c") ? loss(station, 5, new MessageLoss.Group("audit", 3)) : loss(station, 10)));
        assertThat(loss.previews()).extracting(Outcome::station).containsExactly("c", "a", "b", "d");
        assertThat(loss.summary())
                .containsExactly(
                        "35 stored messages are permanently deleted.",
                        "1 consumer group loses unacknowledged messages: 3 in total.");
    }

    private List<Outcome<MessageLoss>> run(Function<String, MessageLoss> request) {
        List<Outcome<MessageLoss>> outcomes = new ArrayList<>();
        batch = new StationBatchModel<>(new DirectTaskRunner(), List.of("a", "b", "c", "d"), request);
        batch.start("test", outcomes::addAll);
        return outcomes;
    }

    private static MessageLoss loss(String station, long deleted, MessageLoss.Group... groups) {
        return new MessageLoss(station, deleted, true, 0, 0L, List.of(groups), 0);
    }
}
