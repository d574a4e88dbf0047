package dev.stationmaster.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.contract.NodeHealth;
import dev.stationmaster.engine.contract.NodeHealth.Finding;
import dev.stationmaster.engine.contract.NodeHealth.Replica;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CatchUpWaitTest {
    @Test
    void aNodeThatIsBehindOrSilentIsAwaitedUntilTheTimeout() {
        for (Optional<NodeHealth> health : List.of(with(Replica.BEHIND), Optional.<NodeHealth>empty())) {
            assertThat(CatchUpWait.isOver(health, CatchUpWait.TIMEOUT.minusMillis(1)))
                    .isFalse();
            assertThat(CatchUpWait.isOver(health, CatchUpWait.TIMEOUT)).isTrue();
        }
    }

    @Test
    void aLeaderIsAwaitedOnlyBriefly() {
        assertThat(CatchUpWait.isOver(with(Replica.NO_LEADER), Duration.ZERO)).isFalse();
        assertThat(CatchUpWait.isOver(with(Replica.NO_LEADER), CatchUpWait.LEADER_TIMEOUT))
                .isTrue();
    }

    @Test
    void otherProblemsAreNotAwaited() {
        assertThat(CatchUpWait.isOver(with(Finding.DISK_FULL), Duration.ZERO)).isTrue();
    }

    private static Optional<NodeHealth> with(String problem) {
        return Optional.of(new NodeHealth(List.of(new Finding(problem, "")), List.of()));
    }
}
