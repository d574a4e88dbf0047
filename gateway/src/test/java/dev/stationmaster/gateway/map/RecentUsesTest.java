package dev.stationmaster.gateway.map;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.contract.ClientFlows;
import dev.stationmaster.gateway.map.ClientUse.Direction;
import dev.stationmaster.gateway.map.ClientUse.UseKey;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RecentUsesTest {
    private final RecentUses recent = new RecentUses();

    @Test
    void aUseThatEndedStaysForTheRetention() {
        recent.update(List.of(use(1)), 1_000);

        assertThat(recent.update(List.of(), 2_000)).containsExactly(new ClientUse(use(1).key(), 0.0, 1_000));
        assertThat(recent.update(List.of(), 1_001 + ClientFlows.RETENTION.toMillis()))
                .isEmpty();
    }

    @Test
    void theOldestAreForgottenAtTheLimit() {
        recent.update(List.of(use(-1)), 1_000);
        recent.update(
                IntStream.range(0, RecentUses.GONE_MAX)
                        .mapToObj(RecentUsesTest::use)
                        .toList(),
                2_000);

        assertThat(recent.update(List.of(), 3_000))
                .hasSize(RecentUses.GONE_MAX)
                .allMatch(use -> use.goneSinceMillis() == 2_000);
    }

    private static ClientUse use(int client) {
        return new ClientUse(new UseKey("c" + client, "nats", "shop", Direction.TO_STATION, "orders", ""), 5.0, 0);
    }
}
