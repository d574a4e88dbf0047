package dev.stationmaster.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.notify.ChatServer;
import dev.stationmaster.metadata.PasswordHash;
import dev.stationmaster.metadata.RowRetention;
import dev.stationmaster.metadata.TagStore;
import dev.stationmaster.testing.IntegrationTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Sign-up, settings, logs, client lists, messages and integrations in the Memphis.dev API.
@IntegrationTest
class CompatApiTest {
    @TempDir
    private static Path data;

    private static RunningGateway gateway;
    private static CompatClient api;

    @BeforeAll
    static void start() throws IOException {
        gateway = new RunningGateway(new FakeBrokers(), data);
        api = CompatClient.of(gateway);
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    private static JsonNode logIn() {
        return api.call("POST", "usermgmt/login", "{'username':'root','password':'memphis'}");
    }

    @Test
    void signUpCreatesOneManagerAndOnlyWhileRootHasTheDefaultPassword() throws IOException {
        String path = "usermgmt/addUserSignUp";
        String ann = "{'username':'Ann@Shop.example','password':'long enough','full_name':'Ann'}";
        assertThat(api.rejected("POST", path, ann)).contains("Sign-up is closed");
        try (RunningGateway fresh = new RunningGateway()) {
            CompatClient anonymous = new CompatClient(fresh, "none", "Mozilla/5.0");
            BooleanSupplier isOpen = () ->
                    anonymous.get("usermgmt/getSignUpFlag").path("show_signup").asBoolean();
            assertThat(isOpen.getAsBoolean()).as("with two users").isFalse();
            fresh.metadata.users().remove("app");
            fresh.metadata.users().setPasswordHash("root", PasswordHash.of("another password"));
            assertThat(isOpen.getAsBoolean())
                    .as("with a password that is not public")
                    .isFalse();
            fresh.metadata.users().setPasswordHash("root", RunningGateway.PASSWORD_HASH);
            assertThat(isOpen.getAsBoolean()).isTrue();
            assertThat(anonymous.rejected("POST", path, ann.replace("@", "."))).contains("email address");

            JsonNode session = anonymous.call("POST", path, ann);

            CompatClient manager = new CompatClient(fresh, session.path("jwt").asString(), "Mozilla/5.0");
            assertThat(manager.get("console/me").path("kind").asString()).isEqualTo("management");
            assertThat(manager.get("console/activity").findValuesAsString("message"))
                    .containsExactly("User Ann@Shop.example signed up");
            assertThat(anonymous.rejected("POST", path, ann.replace("Ann", "Bob")))
                    .contains("Sign-up is closed");
        }
    }

    @Test
    void preferencesAppearInTheNextSession() {
        assertThat(api.expect(400, "PUT", "usermgmt/editAvatar", "{'avatar_id':0}")
                        .path("message")
                        .toString())
                .isEqualTo("[{\"field\":\"avatar_id\",\"reason\":\"required\"}]");
        assertThat(api.rejected("PUT", "usermgmt/editAvatar", "{'avatar_id':9}"))
                .contains("between 1 and 8");
        assertThat(api.call("PUT", "usermgmt/editAvatar", "{'avatar_id':4}")
                        .path("avatar_id")
                        .asInt())
                .isEqualTo(4);
        api.call("POST", "usermgmt/skipGetStarted", "{'username':'app'}");
        api.call("PUT", "usermgmt/editAnalytics", "{'send_analytics':true}");
        assertThat(logIn().toString())
                .contains("\"avatar_id\":4", "\"skip_get_started\":true", "\"send_analytics\":true");
    }

    @Test
    void theLogoIsStoredAsADataUri() {
        String path = "usermgmt/editCompanyLogo";
        assertThat(api.send("PUT", path, CompatClient.multipart("logo.svg", "x"), CompatClient.MULTIPART)
                        .body())
                .contains("only .png, .jpg and .jpeg");
        assertThat(api.send(
                                "PUT",
                                path,
                                CompatClient.multipart("logo.png", "x".repeat(262_145)),
                                CompatClient.MULTIPART)
                        .body())
                .contains("262,144 bytes, but has 262,145");
        assertThat(api.rejected("PUT", path, "{}")).contains("multipart/form-data");
        api.send("PUT", path, CompatClient.multipart("logo.JPG", "abc"), CompatClient.MULTIPART);
        assertThat(api.get("usermgmt/getCompanyLogo").path("image").asString())
                .isEqualTo("data:image/jpeg;base64,YWJj");
        api.call("DELETE", "usermgmt/removeCompanyLogo", "");
        assertThat(api.get("usermgmt/getCompanyLogo").path("image").asString()).isEmpty();
    }

    @Test
    void theConfigurationIsValidatedAsAWholeAndTakesEffect() {
        String path = "configurations/editClusterConfig";
        JsonNode defaults = api.get("configurations/getClusterConfig");
        assertThat(api.call("PUT", path, defaults.toString())).isEqualTo(defaults);
        Map.of(
                        "dls_retention",
                        31,
                        "logs_retention",
                        101,
                        "gc_producer_consumer_retention_hours",
                        49,
                        "tiered_storage_time_sec",
                        4,
                        "max_msg_size_mb",
                        2)
                .forEach((field, value) -> {
                    ObjectNode body = Json.mapper()
                            .readTree(CompatClient.CONFIG)
                            .asObject()
                            .put(field, value);
                    assertThat(api.rejected("PUT", path, body.toString()))
                            .startsWith(field)
                            .contains("but is " + value);
                });
        assertThat(api.get("configurations/getClusterConfig")).isEqualTo(defaults);

        assertThat(api.call("PUT", path, CompatClient.CONFIG)
                        .path("rest_gw_host")
                        .asString())
                .isEmpty();

        RowRetention retention = RowRetention.of(gateway.metadata.settings());
        assertThat(retention.deadLetters()).hasHours(5);
        assertThat(retention.inactiveClients()).hasHours(6);
        assertThat(logIn().toString())
                .contains("\"broker_host\":\"broker.example\"", "\"dls_retention\":5", "\"logs_retention\":2");
    }

    @Test
    void logsAreFilteredByTypeAndSource() throws IOException {
        String now = LocalDateTime.now(ZoneId.systemDefault())
                .format(DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS", Locale.ROOT));
        Path logs = Files.createDirectories(data.resolve("logs"));
        Files.writeString(logs.resolve("gateway.log"), now + " WARN  slow\n");
        Files.writeString(
                logs.resolve("node-1.log"),
                "2001-01-01 00:00:00.000 WARN  expired\n" + now + " WARN  full\n" + now + " DEBUG detail\n");
        Function<String, List<String>> list = query ->
                api.get("monitoring/getSystemLogs?start_index=-1&" + query).findValuesAsString("data");
        assertThat(list.apply("log_type=external&log_source=empty")).containsExactly("full", "slow");
        assertThat(list.apply("log_type=warn&log_source=rest-gateway")).containsExactly("slow");
        assertThat(list.apply("log_type=sys&log_source=memphis-0")).containsExactly("detail");
        assertThat(list.apply("log_type=err")).isEmpty();
        assertThat(list.apply("log_type=other&log_source=rest-gateway")).hasSize(3);
        assertThat(api.send("GET", "monitoring/downloadSystemLogs", "", "text/plain")
                        .body()
                        .lines())
                .map(line -> line.replaceAll(" .* ", " "))
                .containsExactly("rest-gateway: slow", "memphis-0: full", "memphis-0: detail");
        assertThat(api.get("usermgmt/getFilterDetails?route=syslogs")
                        .path("source")
                        .toString())
                .isEqualTo("[\"memphis-0\",\"rest-gateway\"]");
    }

    @Test
    void theGraphCountsConnectedClientsAndTheListsShowAll() {
        gateway.brokers.station("graph", 1);
        gateway.metadata.tags().attach(TagStore.Kind.STATION, "graph", "eu", "1, 2, 3");
        CompatClient.addClients(gateway.metadata, "graph", "c1", true);
        CompatClient.addClients(gateway.metadata, "graph", "c2", true);
        CompatClient.addClients(gateway.metadata, "graph", "c3", false);
        api.awaitStation("graph");
        JsonNode graph = api.get("monitoring/getGraphOverview");
        JsonNode id = api.get("stations/getStation?station_name=graph").get("id");
        assertThat(graph.path("producers").toString())
                .isEqualTo("[{\"name\":\"shop\",\"station_id\":" + id
                        + ",\"app_id\":\"app\",\"type\":\"application\",\"count\":2}]");
        assertThat(graph.path("consumers").findValuesAsString("cg_name")).containsExactly("billing");
        assertThat(api.get("producers/getAllProducersByStation?station_name=Graph")
                        .findValuesAsString("is_active"))
                .containsExactly("true", "true", "false");
        assertThat(api.get("consumers/getAllConsumersByStation?station_name=graph")
                        .findValuesAsString("consumers_group"))
                .hasSize(3)
                .containsOnly("billing");
        assertThat(api.rejected("GET", "producers/getAllProducersByStation?station_name=none", ""))
                .isEqualTo("Station none does not exist");
        assertThat(api.get("usermgmt/getFilterDetails?route=stations").toString())
                .isEqualTo(
                        "{\"tags\":[{\"name\":\"eu\",\"color\":\"1, 2, 3\"}],\"users\":[\"root\"],\"storage\":[\"memory\",\"disk\"]}");
        assertThat(api.get("usermgmt/getFilterDetails?route=other")).isEmpty();
        assertThat(api.get("monitoring/getSystemGeneralInfo").toString())
                .contains("\"total_amount_brokers\":1", "\"total_users\":2");
    }

    @Test
    void producesToAChosenPartitionAndDeletesSingleMessages() {
        gateway.brokers.station("sent", 2);
        String message =
                "{'station_name':'sent','message_payload':'a\\nb','message_headers':{'k':'v'},'amount':%d,'partition_number':%d}";
        assertThat(api.rejected("POST", "stations/produce", message.formatted(1_001, 2)))
                .contains("between 1 and 1000");
        assertThat(api.rejected("POST", "stations/produce", message.formatted(1, 3)))
                .contains("Partition 3 does not exist");
        api.call("POST", "stations/produce", message.formatted(3, 2));
        api.call(
                "DELETE",
                "stations/removeMessages",
                "{'station_name':'sent','messages':[{'message_seq':2,'partition_number':2},{'message_seq':9,'partition_number':2}]}");
        assertThat(gateway.brokers.messages("sent$1")).isEmpty();
        assertThat(gateway.brokers.messages("sent$2"))
                .allSatisfy(stored -> {
                    assertThat(stored.payload())
                            .asString(StandardCharsets.UTF_8)
                            .isEqualTo("a\nb");
                    assertThat(stored.headers()).contains(Map.entry("k", "v"), Map.entry("$memphis_producedBy", "UI"));
                })
                .extracting(FakeBrokers.Stored::sequence)
                .containsExactly(1L, 3L);
    }

    @Test
    void produceValidatesOnlyIfAskedTo() {
        gateway.brokers.station("typed", 1);
        api.call("POST", "schemas/createNewSchema", "{'name':'number','type':'avro','schema_content':'\\'int\\''}");
        api.call("POST", "stations/useSchema", "{'schema_name':'number','station_names':['typed']}");
        api.rejected(
                "POST", "stations/produce", "{'station_name':'typed','message_payload':'text','bypass_schema':false}");
        api.call("POST", "stations/produce", "{'station_name':'typed','message_payload':'text'}");
        assertThat(gateway.brokers.messages("typed$1")).hasSize(1);
    }

    @Test
    void slackIsVerifiedBeforeItIsStoredAndItsTokenStaysWithItsServer() throws IOException {
        String details = "integrations/getIntegrationDetails?name=slack";
        try (ChatServer slack = new ChatServer()) {
            String url = slack.url("/api");
            slack.answer = "{\"ok\":false,\"error\":\"not_in_channel\"}";
            assertThat(api.rejected("POST", "integrations/createIntegration", CompatClient.slack(url, "xoxb-secret")))
                    .contains("not_in_channel");
            assertThat(api.get(details).isNull()).isTrue();

            slack.answer = "{\"ok\":true}";
            api.call("POST", "integrations/createIntegration", CompatClient.slack(url, "xoxb-secret"));
            api.call("POST", "integrations/updateIntegration", CompatClient.slack(url, ""));
            assertThat(slack.headers.getFirst("Authorization")).isEqualTo("Bearer xoxb-secret");
            assertThat(api.rejected(
                            "POST", "integrations/updateIntegration", CompatClient.slack(slack.url("/other"), "")))
                    .contains("auth_token is required");
            assertThat(slack.bodies).hasSize(3);
        }
        assertThat(api.get(details).toString())
                .contains("xoxb-****", "\"poison_message_alert\":true", "\"disconnection_events_alert\":false");
        assertThat(gateway.metadata.settings().all().toString()).doesNotContain("xoxb-secret");
        assertThat(api.get("console/notifications").path("targets")).isEmpty();
        api.call("DELETE", "integrations/disconnectIntegration", "{'name':'slack'}");
        assertThat(api.get("integrations/getAllIntegrations")).isEmpty();
        assertThat(api.get("integrations/getAuditLogs?name=slack").findValuesAsString("message"))
                .map(message -> message.substring(0, 5))
                .containsExactly("[ERR]", "[INF]", "[INF]", "[INF]");
        assertThat(api.rejected("POST", "integrations/createIntegration", "{'name':'s3'}"))
                .contains("tiered storage");
        assertThat(api.rejected("GET", "integrations/getIntegrationDetails?name=fax", ""))
                .isEqualTo("Unsupported integration type - fax");
    }
}
