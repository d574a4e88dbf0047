package dev.stationmaster.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.stationmaster.gateway.api.AttentionEndpoints;
import dev.stationmaster.gateway.api.ClusterEndpoints;
import dev.stationmaster.gateway.api.CompatSchemaEndpoints;
import dev.stationmaster.gateway.api.CompatStationEndpoints;
import dev.stationmaster.gateway.api.GroupEndpoints;
import dev.stationmaster.gateway.api.InventoryEndpoints;
import dev.stationmaster.gateway.api.JobEndpoints;
import dev.stationmaster.gateway.api.MessageEndpoints;
import dev.stationmaster.gateway.api.SchemaEndpoints;
import dev.stationmaster.gateway.api.SessionEndpoints;
import dev.stationmaster.gateway.api.StationEndpoints;
import dev.stationmaster.gateway.api.UserEndpoints;
import dev.stationmaster.gateway.compat.RequestForms;
import dev.stationmaster.gateway.contract.Role;
import dev.stationmaster.gateway.contract.StationRequest;
import dev.stationmaster.gateway.contract.StationSchema;
import dev.stationmaster.gateway.endpoint.ApiCall;
import dev.stationmaster.gateway.endpoint.ApiEndpoint;
import dev.stationmaster.metadata.DeadLetter;
import dev.stationmaster.metadata.JobStore;
import dev.stationmaster.metadata.NewDeadLetter;
import dev.stationmaster.metadata.SchemaStore;
import dev.stationmaster.metadata.User;
import dev.stationmaster.testing.IntegrationTest;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// Checks all declared endpoints together, so that a new one is covered without a test of its own.
@IntegrationTest
class EndpointsTest {
    private static final String HIDDEN = "payroll";
    private static final String VISIBLE = "orders";

    private static RunningGateway gateway;
    private static String root;
    private static String restricted;

    @BeforeAll
    static void start() throws IOException {
        gateway = new RunningGateway();
        root = gateway.adminToken();
        // The schema has the name of the visible station, so that one value fills every parameter.
        gateway.metadata.schemas().create(VISIBLE, "avro", "root", new SchemaStore.Content("\"int\"", "", new byte[0]));
        for (String station : List.of(HIDDEN, VISIBLE)) {
            send(root, StationEndpoints.CREATE.call().body(StationRequest.named(station)));
            send(root, SchemaEndpoints.ATTACH.call(station).body(new StationSchema(VISIBLE, null)));
            gateway.brokers.group(station, VISIBLE);
            CompatClient.addClients(gateway.metadata, station, "c1", true);
            gateway.metadata
                    .deadLetters()
                    .add(new NewDeadLetter(
                            station,
                            1,
                            station.equals(HIDDEN) ? 7 : 8,
                            1,
                            DeadLetter.Kind.POISON,
                            VISIBLE,
                            "",
                            2,
                            "shop",
                            Map.of(),
                            new byte[0],
                            Instant.now(),
                            Instant.now()));
        }
        gateway.metadata.jobs().create(new JobStore.NewJob("none", VISIBLE, "", 0, 1, "ann"));
        gateway.metadata.jobs().create(new JobStore.NewJob("none", HIDDEN, "", 0, 1, "root"));
        gateway.metadata.users().create(User.create("ann", User.UserType.MANAGEMENT, RunningGateway.PASSWORD_HASH));
        send(
                root,
                UserEndpoints.SET_ROLE.call("ann").body(new Role(List.of("*"), List.of(), List.of("pay*"), List.of())));
        restricted = RunningGateway.json(
                        send("none", SessionEndpoints.LOG_IN.call().body(new RequestForms.Login("ann", "memphis"))))
                .path("jwt")
                .asString();
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(
                                send(root, GroupEndpoints.LIST.call()).body())
                        .contains(HIDDEN));
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    private static HttpResponse<String> send(String token, ApiCall<?, ?> call) {
        String body = call.body() == null ? "" : Json.mapper().writeValueAsString(call.body());
        HttpResponse<String> response = RunningGateway.call(
                call.endpoint().method(), gateway.api() + call.target(), body, "Authorization", "Bearer " + token);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response;
    }

    @Test
    void noQueryRevealsAStationThatTheCallerCannotRead() {
        List<ApiEndpoint<?, ?>> filtered = new ArrayList<>();
        for (ApiEndpoint<?, ?> endpoint : gateway.gateway.apiEndpoints()) {
            if (!endpoint.method().equals("GET")
                    || endpoint.response().mediaTypes().contains("text/event-stream")) {
                continue;
            }
            String url = gateway.api()
                    + endpoint.path()
                            .replaceAll("\\{(name|station|group)}", VISIBLE)
                            .replaceAll("\\{.*?}", "1") + "?station_name=" + VISIBLE + "&schema_name=" + VISIBLE
                    + "&route=stations&log_type=external&start_index=-1";
            HttpResponse<String> response = RunningGateway.get(url, "Authorization", "Bearer " + restricted);
            assertThat(response.body()).as(endpoint.toString()).doesNotContain(HIDDEN);
            if (response.statusCode() == 200
                    && RunningGateway.get(url, "Authorization", "Bearer " + root)
                            .body()
                            .contains(HIDDEN)) {
                filtered.add(endpoint);
            }
        }
        assertThat(filtered)
                .contains(
                        AttentionEndpoints.LIST,
                        ClusterEndpoints.GET,
                        StationEndpoints.LIST,
                        GroupEndpoints.LIST,
                        JobEndpoints.LIST,
                        SchemaEndpoints.GET,
                        CompatStationEndpoints.LIST,
                        InventoryEndpoints.LIST_PRODUCERS,
                        InventoryEndpoints.LIST_CONSUMERS,
                        InventoryEndpoints.GET_GRAPH,
                        CompatSchemaEndpoints.GET_OF_STATION);
    }

    @Test
    void jobsAreFilteredBeforeTheyArePaged() {
        JsonNode page =
                RunningGateway.json(send(restricted, JobEndpoints.LIST.call().query(JobEndpoints.LIMIT, 1)));
        assertThat(page.path("jobs").findValuesAsString("station")).containsExactly(VISIBLE);
    }

    @Test
    void aCallEncodesItsValuesAndAcceptsOnlyDeclaredOnes() {
        assertThat(MessageEndpoints.LIST
                        .call("a/b c")
                        .query(MessageEndpoints.WHERE, "n=1&m")
                        .query(MessageEndpoints.FROM, null)
                        .query(MessageEndpoints.LIMIT, 5)
                        .target())
                .isEqualTo("/api/console/stations/a%2Fb%20c/messages?where=n%3D1%26m&limit=5");
        assertThatIllegalArgumentException().isThrownBy(() -> GroupEndpoints.GET.call(VISIBLE));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> GroupEndpoints.LIST.call().query(MessageEndpoints.WHERE, "x"));
    }
}
