package dev.stationmaster.engine.boot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.testing.IntegrationTest;
import dev.stationmaster.testing.TestPorts;
import io.nats.client.Connection;
import io.nats.client.Nats;
import io.nats.client.Options;
import io.nats.client.Subscription;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// What two routed brokers report about each other.
@IntegrationTest
class RoutedMonitoringTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @TempDir
    Path folder;

    @Test
    void routesSystemRequestsAndWebSocketAddressesSpanTheCluster() throws Exception {
        List<Integer> webSockets = TestPorts.next(2);
        List<String> urls = webSockets.stream().map(port -> "127.0.0.1:" + port).toList();
        try (BareBroker first = start("a", webSockets.get(0), "");
                Connection web = Nats.connect(Options.builder()
                        .server("ws://admin:pw@" + urls.get(0))
                        .connectionTimeout(TIMEOUT)
                        .build())) {
            try (BareBroker second =
                    start("b", webSockets.get(1), "'nats-route://127.0.0.1:" + first.routePort() + "'")) {
                await().atMost(TIMEOUT)
                        .until(() -> web.getServerInfo().getConnectURLs().containsAll(urls));
                await().atMost(TIMEOUT)
                        .until(() -> second.page("/routez").at("/routes/0/rtt").isString()
                                && first.page("/routez?subs=1")
                                        .at("/routes/0/subscriptions_list")
                                        .toString()
                                        .contains("$SYS.REQ.SERVER.>"));

                Subscription replies = web.subscribe("replies");
                web.publish("$SYS.REQ.SERVER.PING.IDZ", "replies", "{\"server_name\":\"none\"}".getBytes(UTF_8));
                web.publish("$SYS.REQ.SERVER.PING", "replies", new byte[0]);
                assertThat(List.of(serverName(replies), serverName(replies))).containsExactlyInAnyOrder("a", "b");

                JsonNode route = second.page("/routez").at("/routes/0");
                assertThat(route.path("remote_id").asString())
                        .isEqualTo(web.getServerInfo().getServerId());
                assertThat(route.path("is_configured").asBoolean()).isTrue();
                assertThat(route.path("in_msgs").asInt()).isEqualTo(2);
                assertThat(first.page("/routez").at("/routes/0/in_bytes").asInt())
                        .isPositive();
                assertThat(first.page("/routez").at("/routes/0/is_configured").asBoolean())
                        .isFalse();
            }
            await().atMost(TIMEOUT)
                    .until(() -> web.getServerInfo().getConnectURLs().equals(urls.subList(0, 1)));
        }
    }

    private static String serverName(Subscription replies) throws InterruptedException {
        return JsonMapper.shared()
                .readTree(replies.nextMessage(TIMEOUT).getData())
                .at("/server/name")
                .asString();
    }

    private BareBroker start(String name, int webSocketPort, String routes) throws Exception {
        return BareBroker.start(folder.resolve(name), """
                {'server_name': '%s', 'jetstream': false, 'websocket': {'port': %d, 'no_tls': true},
                 'accounts': {'$SYS': {'users': [{'user': 'admin', 'password': 'pw'}]}},
                 'cluster': {'name': 'c', 'listen': '127.0.0.1:0', 'routes': [%s]}}
                """.formatted(name, webSocketPort, routes));
    }
}
