package dev.stationmaster.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.api.ClusterEndpoints;
import dev.stationmaster.gateway.auth.MovingClock;
import dev.stationmaster.gateway.endpoint.ApiEndpoint;
import dev.stationmaster.gateway.notify.ChatServer;
import dev.stationmaster.metadata.DeadLetter;
import dev.stationmaster.metadata.NewDeadLetter;
import dev.stationmaster.testing.IntegrationTest;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// What unmodified clients of the Memphis.dev management API depend on. `CompatClusterTest` covers what needs real
/// brokers.
@IntegrationTest
class CompatAcceptanceTest {
    private static final String NODE_CLI = "axios/0.25.0";
    private static final String STATION = "orders";

    private static RunningGateway gateway;
    private static CompatClient api;

    @BeforeAll
    static void start() throws IOException {
        gateway = new RunningGateway();
        api = CompatClient.of(gateway);
        gateway.brokers.station(STATION, 2);
        api.call("POST", "stations/produce", "{'station_name':'orders','message_payload':'a','partition_number':1}");
        api.awaitStation(STATION);
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    /// Replays the requests of `mem` 1.0.1, which is no longer published, and checks the fields that it reads.
    @ParameterizedTest
    @ValueSource(strings = {"", "connection-token"})
    void everyCommandOfTheNodeCliSucceeds(String connectionToken) throws IOException {
        ObjectNode config = Json.mapper().valueToTree(RunningGateway.config());
        config.put("connectionToken", connectionToken);
        try (RunningGateway own =
                new RunningGateway(new FakeBrokers(), Json.mapper().treeToValue(config, GatewayConfig.class))) {
            JsonNode session = new CompatClient(own, "none", NODE_CLI)
                    .call("POST", "usermgmt/login", "{'username':'root','password':'memphis'}");
            assertThat(session.path("expires_in").asLong()).isEqualTo(900_000);
            CompatClient cli = new CompatClient(own, session.path("jwt").asString(), NODE_CLI);
            stationCommands(cli);
            userCommands(cli, connectionToken);
            assertThat(cli.call("GET", "monitoring/getClusterInfo", "{}")
                            .path("version")
                            .asString())
                    .isEqualTo("1.4.4");
        }
    }

    private static void stationCommands(CompatClient cli) {
        JsonNode created = cli.call("POST", "stations/createStation", """
                {"name":"orders","retention_type":"message_age_sec","retention_value":604800,"storage_type":"file",
                 "replicas":1,"idempotency_window_in_ms":120000,"dls_configuration":{"poison":true,"schemaverse":true}}""");
        List<String> settings = List.of(
                "name",
                "retention_type",
                "retention_value",
                "storage_type",
                "replicas",
                "idempotency_window_in_ms",
                "created_at",
                "dls_configuration_poison",
                "dls_configuration_schemaverse");
        assertThat(created.propertyNames()).containsAll(settings).contains("created_by_username");
        cli.awaitStation(STATION);
        JsonNode listed = cli.call("GET", "stations/getAllStations", "{}").get(0);
        assertThat(listed.propertyNames()).containsAll(settings).contains("created_by");
        assertThat(listed.path("updated_at").isString()).isTrue();
        assertThat(cli.get("stations/getStation?station_name=orders")
                        .path("name")
                        .asString())
                .isEqualTo(STATION);
        CompatClient.addClients(cli.gateway().metadata, STATION, "c1", true);
        for (String path : List.of(
                "producers/getAllProducers",
                "producers/getAllProducersByStation?station_name=orders",
                "consumers/getAllConsumers")) {
            assertThat(cli.get(path).get(0).propertyNames())
                    .contains("name", "created_by_username", "created_at", "station_name", "is_active", "is_deleted");
        }
        JsonNode overview = cli.get("monitoring/getStationOverviewData?station_name=orders");
        assertThat(List.of(
                        "/disconnected_cgs",
                        "/deleted_cgs",
                        "/connected_cgs/0/connected_consumers",
                        "/connected_cgs/0/disconnected_consumers",
                        "/connected_cgs/0/deleted_consumers"))
                .allMatch(pointer -> overview.at(pointer).isArray());
        assertThat(cli.call("DELETE", "stations/removeStation", "{'station_names':['orders']}"))
                .hasToString("{}");
    }

    private static void userCommands(CompatClient cli, String connectionToken) {
        JsonNode user = cli.call(
                "POST", "usermgmt/addUser", "{'username':'shop','password':'Passw0rd!','user_type':'application'}");
        assertThat(user.path("broker_connection_creds").asString()).isEqualTo(connectionToken);
        JsonNode users = cli.get("usermgmt/getAllUsers");
        assertThat(users.path("application_users").findValuesAsString("username"))
                .contains("shop");
        assertThat(users.at("/management_users/0").propertyNames()).contains("username", "created_at", "user_type");
        assertThat(cli.call("DELETE", "usermgmt/removeUser", "{'username':'shop'}"))
                .hasToString("{}");
    }

    @Test
    void aDuplicateStationIsReportedWithTheStatusThatEachClientShows() {
        String body = "{'name':'orders'}";
        assertThat(api.rejected("POST", "stations/createStation", body)).isEqualTo("Station orders already exists");
        assertThat(new CompatClient(gateway, api.token(), NODE_CLI)
                        .expect(666, "POST", "stations/createStation", body)
                        .path("message")
                        .asString())
                .isEqualTo("Station orders already exists");
    }

    @Test
    void deleteReadsItsBodyOnOneConnectionWithAndWithoutChunks() throws IOException {
        List<String> stations = List.of("first", "second", "third");
        stations.forEach(name -> gateway.brokers.station(name, 1));
        String path = "/api/stations/removeStation";
        String headers = "Authorization: Bearer " + api.token() + "\r\n";
        try (RawHttp http = new RawHttp(gateway.api())) {
            assertThat(List.of(
                            http.send("DELETE", path, headers, "{\"station_names\":[\"first\"]}"),
                            http.sendChunked("DELETE", path, headers, "{\"station_na", "mes\":[\"second\"]}"),
                            http.send("DELETE", path, headers, "{\"station_names\":[\"third\"]}")))
                    .allSatisfy(response -> {
                        assertThat(response.body()).isEqualTo("{}");
                        assertThat(response.head()).doesNotContainIgnoringCase("connection: close");
                    });
        }
        stations.forEach(name -> api.rejected("GET", "stations/getStation?station_name=" + name, ""));
    }

    @Test
    void placeholdersInNumericQueryParametersAreIgnored() {
        assertThat(api.get(
                                "stations/getMessageDetails?station_name=orders&is_dls=false&message_id=-1&message_seq=1&partition_number=null")
                        .at("/message/data")
                        .asString())
                .isEqualTo("61");
        assertThat(api.get("monitoring/getStationOverviewData?station_name=orders&partition_number=null")
                        .path("messages"))
                .hasSize(1);
    }

    @Test
    void aSessionSurvivesThirtyMinutesOverPlainHttp() throws IOException {
        MovingClock clock = new MovingClock();
        clock.now = Instant.now();
        try (RunningGateway own = new RunningGateway(RunningGateway.config(), clock)) {
            HttpResponse<String> session = RunningGateway.post(
                    own.api() + "/api/usermgmt/login", "{\"username\":\"root\",\"password\":\"memphis\"}");
            CompatClient first = new CompatClient(
                    own, RunningGateway.json(session).path("jwt").asString(), "Mozilla/5.0");
            for (int refresh = 0; refresh < 2; refresh++) {
                String cookie = session.headers().firstValue("Set-Cookie").orElseThrow();
                assertThat(cookie).startsWith("memphis-jwt-refresh-token=").doesNotContain("Secure");
                clock.now = clock.instant().plus(Duration.ofMinutes(10));
                session = RunningGateway.post(
                        own.api() + "/api/usermgmt/refreshToken",
                        "",
                        "Cookie",
                        cookie.substring(0, cookie.indexOf(';')));
            }
            clock.now = clock.instant().plus(Duration.ofMinutes(10));
            new CompatClient(own, RunningGateway.json(session).path("jwt").asString(), "Mozilla/5.0")
                    .get("usermgmt/getAllUsers");
            first.expect(401, "GET", "usermgmt/getAllUsers", "");
        }
    }

    @Test
    void noResponseContainsAPasswordHashOrASecret() throws IOException {
        List<String> bodies = new ArrayList<>();
        try (ChatServer slack = new ChatServer()) {
            slack.answer = "{\"ok\":true}";
            bodies.add(api.call(
                            "POST",
                            "integrations/createIntegration",
                            CompatClient.slack(slack.url("/api"), "xoxb-secret"))
                    .toString());
            bodies.add(api.call(
                            "POST",
                            "usermgmt/addUser",
                            "{'username':'ann','password':'Passw0rd!','user_type':'management'}")
                    .toString());
            bodies.add(api.call("POST", "usermgmt/login", "{'username':'root','password':'memphis'}")
                    .toString());
            bodies.add(api.call("PUT", "usermgmt/editAvatar", "{'avatar_id':2}").toString());
            for (ApiEndpoint<?, ?> endpoint : gateway.gateway.apiEndpoints()) {
                if (endpoint.method().equals("GET") && !endpoint.equals(ClusterEndpoints.STREAM_EVENTS)) {
                    String path = endpoint.path()
                            .replace("users/{name}", "users/ann")
                            .replace("{name}", STATION)
                            .replaceAll("\\{.*?}", "1");
                    bodies.add(RunningGateway.get(
                                    gateway.api() + path + "?name=slack&station_name=orders",
                                    "Authorization",
                                    "Bearer " + api.token())
                            .body());
                }
            }
            String ciphertext =
                    gateway.metadata.settings().get("integration.slack").orElseThrow();
            api.call("DELETE", "integrations/disconnectIntegration", "{'name':'slack'}");
            String hash = gateway.metadata.users().byName("ann").orElseThrow().passwordHash();
            assertThat(String.join("\n", bodies))
                    .contains("xoxb-****", "\"ann\"")
                    .doesNotContain(
                            "xoxb-secret",
                            "Passw0rd!",
                            ciphertext,
                            hash,
                            RunningGateway.PASSWORD_HASH,
                            RunningGateway.SECRET);
        }
    }

    @Test
    void resendAllResumesAfterABrokerOutageAndEnablesResendingAgain() {
        gateway.brokers.station("failed", 1);
        Instant then = Instant.now().minusSeconds(60);
        List<Long> ids = gateway.metadata
                .deadLetters()
                .addAll(LongStream.rangeClosed(1, 1_200)
                        .mapToObj(sequence -> new NewDeadLetter(
                                "failed",
                                1,
                                7,
                                sequence,
                                DeadLetter.Kind.POISON,
                                "billing",
                                "",
                                2,
                                "shop",
                                Map.of(),
                                new byte[0],
                                then,
                                then))
                        .toList());
        gateway.brokers.resendsBeforeOutage.set(1);

        api.call("POST", "stations/resendPoisonMessages", "{'station_name':'failed','poison_message_ids':[]}");

        Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> gateway.brokers.resendsBeforeOutage.get() < 0);
        assertThat(gateway.brokers.resent).isNotEmpty().hasSizeLessThan(ids.size());
        assertThat(isResendDisabled()).isTrue();
        gateway.brokers.resendsBeforeOutage.set(Integer.MAX_VALUE);
        Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> !isResendDisabled());
        assertThat(gateway.brokers.resent).isEqualTo(ids);
        assertThat(api.get("asyncTasks/getAsyncTasks").findValuesAsString("status"))
                .containsExactly("completed");
    }

    private static boolean isResendDisabled() {
        return api.get("stations/getStation?station_name=failed")
                .path("resend_disabled")
                .asBoolean();
    }
}
