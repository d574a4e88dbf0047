package dev.stationmaster.desktop.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.contract.OrderFinding;
import org.junit.jupiter.api.Test;

class KeyOrderTallyTest {
    private final KeyOrderTally tally = new KeyOrderTally();

    @Test
    void aRedeliveryBeforeTheNextMessageOfItsKeyIsInOrder() {
        tally.delivered("a", 1, 1, "m1");
        tally.delivered("b", 1, 2, "m2");
        tally.delivered("a", 1, 1, "m2");
        tally.acknowledged("a", 1);
        tally.delivered("a", 1, 3, "m1");

        assertThat(tally.findings()).isEmpty();
    }

    @Test
    void aMessageMustNotComeBeforeTheAckOfItsPredecessorOrAfterItsSuccessor() {
        tally.delivered("a", 1, 1, "m1");
        tally.delivered("a", 1, 2, "m2");
        tally.delivered("a", 1, 1, "m1");

        assertThat(tally.findings())
                .extracting(OrderFinding::kind)
                .containsExactly(OrderFinding.Kind.KEY_HELD_TWICE, OrderFinding.Kind.LATE_REDELIVERY);
    }
}
