package dev.stationmaster.gateway.connection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.contract.ClosedConnectionsView;
import dev.stationmaster.gateway.contract.ClosedConnectionsView.Outcome;
import dev.stationmaster.gateway.contract.ClosedConnectionsView.Row;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClosedConnectionsQueryTest {
    private final ClosedConnectionsQuery query = new ClosedConnectionsQuery(
            () -> List.of(
                    Optional.of(new ClosedConnz(List.of(group(true, "sensor", 1), group(false, "c1::shop", 3)))),
                    Optional.of(new ClosedConnz(List.of(group(false, "*::shop", 2)))),
                    Optional.empty(),
                    Optional.of(Json.mapper().readValue("{\"connections\":[]}", ClosedConnz.class))),
            () -> Map.of("c1", List.of("fraud-1", "checkout", "fraud-1")));

    @Test
    void theLatestComeFirstAndSdkClientsAreNamedAfterTheirRoles() {
        assertThat(query.list(Outcome.ALL, "", 10).connections())
                .extracting(Row::name)
                .containsExactly("checkout, fraud-1", "", "sensor");
    }

    @Test
    void aSilentNodeAndOneOfAnEarlierReleaseAreUnknown() {
        assertThat(query.list(Outcome.ALL, "", 10).silentNodes()).containsExactly(3, 4);
    }

    @Test
    void outcomeAndFilterApplyBeforeTheLimit() {
        ClosedConnectionsView closed = query.list(Outcome.CLOSED, "", 1);
        assertThat(closed.connections()).hasSize(1);
        assertThat(closed.matching()).isEqualTo(2);
        assertThat(query.list(Outcome.REFUSED, "", 1).connections())
                .extracting(Row::name)
                .containsExactly("sensor");
        assertThat(query.list(Outcome.ALL, "FRAUD node:1", 9).matching()).isOne();
    }

    private static ClosedConnz.Group group(boolean refused, String name, int second) {
        Instant at = Instant.ofEpochSecond(second);
        return new ClosedConnz.Group(refused, "cause", "Cause", "nats", "shop", name, "go", "1", "10.0.0.5", 1, at, at);
    }
}
