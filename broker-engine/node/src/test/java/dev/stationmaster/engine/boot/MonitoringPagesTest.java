package dev.stationmaster.engine.boot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.testing.IntegrationTest;
import io.nats.client.Connection;
import io.nats.client.JetStreamManagement;
import io.nats.client.JetStreamOptions;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.StreamConfiguration;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The pages and `$SYS` requests of one broker with three accounts.
@IntegrationTest
class MonitoringPagesTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static BareBroker broker;
    private static Connection shop;
    private static Connection admin;

    @BeforeAll
    static void start(@TempDir Path store) throws Exception {
        broker = BareBroker.start(store, """
                {'server_name': 'one', 'system_account': 'SYS', 'accounts': {
                  'SHOP': {'jetstream': 'enabled', 'users': [{'user': 'shop', 'password': 'pw', 'permissions': {'publish': {'deny': ['secret']}}}]},
                  'IDLE': {'users': [{'user': 'idle', 'password': 'pw'}]},
                  'SYS': {'users': [{'user': 'admin', 'password': 'pw'}]}}}
                """);
        shop = broker.connect("shop");
        admin = broker.connect("admin");
        JetStreamManagement streams = shop.jetStreamManagement(
                JetStreamOptions.builder().requestTimeout(TIMEOUT).build());
        streams.addStream(
                StreamConfiguration.builder().name("orders").maxBytes(10_000).build());
        streams.addOrUpdateConsumer(
                "orders", ConsumerConfiguration.builder().durable("billing").build());
        streams.jetStream().publish("orders", new byte[100]);
        shop.subscribe("news.*");
        shop.flush(TIMEOUT);
    }

    @AfterAll
    static void stop() throws Exception {
        shop.close();
        admin.close();
        broker.close();
    }

    @ParameterizedTest
    @CsvSource({
        "/connz?acc=SHOP, /connz?acc=none, /connections",
        "/connz?user=shop, /connz?user=none, /connections",
        "/connz?cid=1, /connz?cid=99999999999, /connections",
        "/connz?filter_subject=news.eu, /connz?filter_subject=none, /connections",
        "/connz?limit=2147483647&offset=1, /connz?mqtt_client=none, /connections",
        "/subsz?subs=1&acc=SHOP, /subsz?subs=1&acc=none, /subscriptions_list",
        "/subsz?subs=1&test=news.eu, /subsz?subs=1&test=none, /subscriptions_list",
        "/jsz?acc=SHOP, /jsz?acc=none&streams=1, /account_details",
        "/raftz?acc=SHOP, /raftz?acc=none, ''",
        "/raftz?group=_meta_, /raftz?group=none, ''"
    })
    void aFilterThatMatchesNothingFindsNothing(String matching, String other, String list) throws IOException {
        assertThat(broker.page(matching).at(list)).isNotEmpty();
        assertThat(broker.status(other)).isEqualTo(200);
        assertThat(broker.page(other).at(list)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "account=SHOP, 200",
        "account=SHOP&stream=orders&consumer=billing, 200",
        "js-meta-only=true&leaf-remotes-connected=true, 200",
        "stream=orders, 400",
        "account=SHOP&consumer=billing, 400",
        "account=none, 404",
        "account=IDLE, 404",
        "account=SHOP&stream=none, 404",
        "account=SHOP&stream=none&details=true, 404",
        "account=SHOP&stream=orders&consumer=none, 404",
        "account=SHOP&stream=orders&consumer=billing.x, 404"
    })
    void healthzChecksWhatItIsAskedFor(String query, int status) {
        await().atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .until(() -> broker.status("/healthz?" + query), actual -> actual == status);
    }

    @Test
    void eachAccountHasItsOwnStatistics() throws IOException {
        assertThat(broker.page("/accountz").path("accounts").valueStream().map(JsonNode::asString))
                .containsExactly("$G", "IDLE", "SHOP", "SYS");
        assertThat(broker.page("/connz?acc=SHOP&auth=1").findValuesAsString("account"))
                .containsExactly("SHOP");
        assertThat(broker.page("/subsz?acc=none").path("num_subscriptions").asInt())
                .isZero();
        assertThat(broker.page("/accountz?acc=SYS")
                        .at("/account_detail/is_system")
                        .asBoolean())
                .isTrue();
        assertThat(broker.page("/accountz?acc=SYS")
                        .at("/account_detail/jetstream_enabled")
                        .asBoolean())
                .isFalse();
        JsonNode accounts = broker.page("/accstatz?unused=1").path("account_statz");
        assertThat(accounts.at("/0/received/bytes").asLong()).as("$G").isZero();
        assertThat(accounts.at("/2/received/bytes").asLong()).as("SHOP").isGreaterThan(100);
    }

    @Test
    void varzReportsStorageAndTheBoundPorts() throws IOException {
        JsonNode varz = await().atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .until(
                        () -> broker.page("/varz"),
                        page -> page.at("/jetstream/stats/storage").asLong(0) > 100);
        assertThat(varz.at("/jetstream/stats/reserved_storage").asLong()).isEqualTo(10_000);
        assertThat(varz.at("/jetstream/config/max_storage").asLong()).isGreaterThan(10_000);
        assertThat(varz.path("port").asInt()).isEqualTo(broker.port());
        assertThat(varz.path("http_port").asInt()).isEqualTo(broker.monitorPort());
    }

    @Test
    void raftzListsTheGroupThatJszNames() throws IOException {
        String group = broker.page("/jsz?streams=1&raft=1&stream-leader-only=1")
                .at("/account_details/0/stream_detail/0/stream_raft_group")
                .asString();
        JsonNode raft = broker.page("/raftz").path("SHOP").path(group);
        assertThat(raft.path("state").asString()).isEqualTo("LEADER");
        assertThat(raft.path("leader").asString()).isEqualTo("one");
        assertThat(raft.path("applied").asLong()).isPositive();
    }

    @Test
    void onlyTheSystemAccountGetsServerResponses() throws Exception {
        assertThat(request(admin, "$SYS.REQ.SERVER.PING", "")
                        .at("/statsz/connections")
                        .asInt())
                .isGreaterThanOrEqualTo(2);
        assertThat(request(admin, "$SYS.REQ.SERVER.PING.CONNZ", "{\"acc\":\"SHOP\",\"state\":0,\"subscriptions\":true}")
                        .at("/data/connections/0/subscriptions_list")
                        .toString())
                .contains("news.*");
        assertThat(request(admin, "$SYS.REQ.SERVER.PING.HEALTHZ", "{\"account\":\"none\"}")
                        .at("/data/status_code")
                        .asInt())
                .isEqualTo(404);
        assertThat(request(admin, "$SYS.REQ.SERVER.PING.VARZ", "{")
                        .at("/error/code")
                        .asInt())
                .isEqualTo(400);
        assertThat(request(admin, "$SYS.REQ.SERVER.PING.PROFILEZ", "")
                        .at("/error/code")
                        .asInt())
                .isEqualTo(501);
        assertThatThrownBy(() -> request(shop, "$SYS.REQ.SERVER.PING", "")).isInstanceOf(CancellationException.class);
    }

    @Test
    void kickClosesAConnection() throws Exception {
        try (Connection victim = broker.connect("idle")) {
            int cid = victim.getServerInfo().getClientId();
            request(
                    admin,
                    "$SYS.REQ.SERVER." + victim.getServerInfo().getServerId() + ".KICK",
                    "{\"cid\":" + cid + "}");
            await().atMost(TIMEOUT)
                    .until(() -> broker.page("/connz?state=closed&cid=" + cid)
                            .findValuesAsString("reason")
                            .contains("Kicked"));
        }
    }

    @Test
    void aUserGetsItsOwnAccountAndPermissions() throws Exception {
        JsonNode info = request(shop, "$SYS.REQ.USER.INFO", "").path("data");
        assertThat(info.path("user").asString()).isEqualTo("shop");
        assertThat(info.path("account").asString()).isEqualTo("SHOP");
        assertThat(info.at("/permissions/publish/deny/0").asString()).isEqualTo("secret");
    }

    private static JsonNode request(Connection client, String subject, String body) throws Exception {
        return JsonMapper.shared()
                .readTree(client.requestWithTimeout(subject, body.getBytes(UTF_8), TIMEOUT)
                        .get()
                        .getData());
    }
}
