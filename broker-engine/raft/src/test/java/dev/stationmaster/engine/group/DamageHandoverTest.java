package dev.stationmaster.engine.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class DamageHandoverTest {
    private static final long SECOND = 1_000_000_000L;
    private static final List<Integer> PEERS = List.of(2, 3);

    private final DamageHandover handover = new DamageHandover();

    @Test
    void damageThatIsRepairedWithinASecondCostsNoLeadership() {
        assertThat(handover.successor(0, true, PEERS, _ -> true)).isZero();
        assertThat(handover.successor(SECOND / 2, false, PEERS, _ -> true)).isZero();
        assertThat(handover.successor(2 * SECOND, true, PEERS, _ -> true)).isZero();
    }

    @Test
    void leadershipStaysWhileNoPeerIsIntact() {
        assertThat(handover.successor(0, true, PEERS, _ -> false)).isZero();
        assertThat(handover.successor(60 * SECOND, true, PEERS, _ -> false)).isZero();
        assertThat(handover.successor(61 * SECOND, true, PEERS, node -> node == 3))
                .isEqualTo(3);
    }

    @Test
    void aFailedHandoverIsRetriedLaterWithTheNextPeer() {
        assertThat(handover.successor(0, true, PEERS, _ -> true)).isZero();
        assertThat(handover.successor(SECOND, true, PEERS, _ -> true)).isEqualTo(2);
        assertThat(handover.successor(2 * SECOND, true, PEERS, _ -> true)).isZero();
        assertThat(handover.successor(6 * SECOND, true, PEERS, _ -> true)).isEqualTo(3);
    }
}
