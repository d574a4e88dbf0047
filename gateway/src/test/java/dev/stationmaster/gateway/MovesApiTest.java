package dev.stationmaster.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.contract.MovesReply;
import dev.stationmaster.engine.contract.StationError;
import dev.stationmaster.engine.contract.StreamMove;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.contract.Role;
import dev.stationmaster.gateway.contract.UserKind;
import dev.stationmaster.gateway.station.Moves;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

class MovesApiTest {
    private static final StreamMove ORDERS = move("orders$1", "orders");

    private static StreamMove move(String stream, String station) {
        return new StreamMove(stream, station, 1, "r1-1", "r3-1", 1, 3, StreamMove.WAITING, 0, 10, "");
    }

    @Test
    void replicasAreValidatedBeforeAnythingElseChanges() throws IOException {
        try (RunningGateway gateway = new RunningGateway()) {
            FakeBrokers brokers = gateway.brokers;
            brokers.station("orders", 1);
            brokers.moves = new MovesReply(List.of(), "too few nodes", StationError.REFUSED.code());
            HttpResponse<String> refused = post(gateway, "stations/orders", "{\"replicas\":3,\"dlsPoison\":false}");
            assertThat(refused.statusCode()).isEqualTo(406);
            assertThat(refused.body()).contains("too few nodes");
            assertThat(brokers.lastUpdate).isEmpty();

            brokers.moves = new MovesReply(List.of(ORDERS), "", "");
            post(gateway, "stations/orders", "{\"replicas\":3,\"dryRun\":true}");
            assertThat(brokers.moveRequests).allMatch(request -> request.contains("\"dryRun\":true"));

            HttpResponse<String> changed = post(gateway, "stations/orders", "{\"replicas\":3}");
            assertThat(RunningGateway.json(changed).at("/moves/0/to").asString())
                    .isEqualTo("r3-1");
            assertThat(brokers.moveRequests.getLast()).contains("\"replicas\":3", "\"dryRun\":false");

            assertThat(post(gateway, "scale", "{\"nodes\":3}").body()).contains("node 2 is not waiting to join");
        }
    }

    @Test
    void usersSeeOnlyTheMovesOfWhatTheyMayRead() {
        FakeBrokers brokers = new FakeBrokers();
        brokers.moves = new MovesReply(List.of(ORDERS, move("billing$1", "billing"), move("EVENTS", "")), "", "");
        Role role = new Role(List.of("orders"), List.of(), List.of(), List.of());
        assertThat(new Moves(brokers.internal()).list(new Rights("ana", UserKind.MANAGEMENT, role), false))
                .containsExactly(ORDERS);
    }

    private static HttpResponse<String> post(RunningGateway gateway, String path, String body) {
        return RunningGateway.post(
                gateway.api() + "/api/console/" + path, body, "Authorization", "Bearer " + gateway.adminToken());
    }
}
