package dev.stationmaster.desktop.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.desktop.i18n.LossText;
import dev.stationmaster.gateway.contract.DefinitionsRequest.Change;
import dev.stationmaster.gateway.contract.DefinitionsRequest.Changes;
import dev.stationmaster.gateway.contract.MessageLoss;
import dev.stationmaster.gateway.contract.MessageLoss.Group;
import java.util.List;
import org.junit.jupiter.api.Test;

class LossOutputTest {
    private static final List<Change> RETENTION =
            List.of(new Change("update", "station", "orders", List.of("retentionValue: 1000 -> 10")));

    @Test
    void aLossNamesEverythingThatIsDeleted() {
        assertThat(LossText.lines(new MessageLoss("orders", 1, true, 2, 1L, List.of(new Group("it's {0}", 1)), 3)))
                .containsExactly(
                        "1 stored message of orders is permanently deleted.",
                        "Group it's {0} loses 1 unacknowledged message.",
                        "3 more groups lose unacknowledged messages.",
                        "2 pending schedules are deleted.",
                        "1 dead letter is deleted.");
        assertThat(LossText.lines(new MessageLoss("orders", 0, true, 0, 0L, List.of(), 0)))
                .containsExactly("No stored message of orders is deleted.");
        assertThat(String.join(" ", LossText.lines(new MessageLoss("orders", 90, false, 0, null, List.of(), 1))))
                .startsWith("About 90 stored messages of orders are permanently deleted. 1 group loses")
                .contains("Their number is unknown");
    }

    @Test
    void definitionsThatDeleteMessagesNeedAConfirmation() {
        MessageLoss loss = new MessageLoss("orders", 90, true, 0, 0L, List.of(), 0);
        assertThatThrownBy(() -> DefinitionsCommand.requireNoLoss(
                        Changes.builder(RETENTION).losses(List.of(loss)).build(), Confirmation.of(true)))
                .hasMessageContainingAll("90 stored messages of orders are permanently deleted", "--yes");
        assertThatNoException()
                .isThrownBy(() -> DefinitionsCommand.requireNoLoss(
                        Changes.builder(RETENTION).build(), Confirmation.of(true)));
    }

    @Test
    void anyNewRetentionNeedsAConfirmationIfTheGatewayDoesNotCount() {
        assertThatThrownBy(() ->
                        DefinitionsCommand.requireNoLoss(new Changes(RETENTION, List.of()), Confirmation.of(true)))
                .hasMessageContainingAll("orders may lose messages", "--yes");
    }
}
