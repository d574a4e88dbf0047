package dev.stationmaster.engine.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.auth.SubjectSpaces;
import dev.stationmaster.engine.contract.NodeHealth;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.metrics.NodeCounters;
import dev.stationmaster.engine.metrics.NodeMetrics;
import dev.stationmaster.engine.net.TestServer;
import dev.stationmaster.engine.router.Subscriber;
import dev.stationmaster.engine.router.Subscription;
import dev.stationmaster.engine.router.SwitchBoard;
import dev.stationmaster.testing.IntegrationTest;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

@IntegrationTest
class MonitorServerTest {
    private final TestServer broker = new TestServer();
    private final NodeCounters counters = broker.counters;
    private final SwitchBoard board = broker.board;
    private final HttpClient http = HttpClient.newHttpClient();
    private volatile boolean serving = true;
    private volatile String problem = "";
    private volatile Optional<NodeHealth> health = Optional.empty();
    private volatile Optional<String> localFault = Optional.empty();
    private MonitorServer server;

    @BeforeEach
    void start() {
        MonitorSources sources = new MonitorSources(
                broker.server,
                board,
                new MonitoredAccounts(SubjectSpaces.none(), ""),
                new FakeReport(),
                Optional::empty,
                "127.0.0.1",
                () -> server.port(),
                () -> serving,
                Instant.now().minusSeconds(3723));
        server = new MonitorServer(broker.loops, NodeMetrics.NONE);
        server.start("127.0.0.1", 0);
        server.serve(new JsonPages(sources));
    }

    @AfterEach
    void stop() {
        http.close();
        server.close();
        broker.close();
    }

    @Test
    void varzCountsWhatClientsDid() throws Exception {
        counters.received(3, 300);
        counters.sent(2, 200);
        counters.slowConsumer();
        counters.connected();
        board.subscribe("a", "", new Deaf());
        JsonNode varz = json("/varz");
        assertThat(varz.path("server_name").stringValue()).isEqualTo("test-1");
        assertThat(varz.path("in_msgs").intValue()).isEqualTo(3);
        assertThat(varz.path("out_bytes").intValue()).isEqualTo(200);
        assertThat(varz.path("slow_consumers").intValue()).isEqualTo(1);
        assertThat(varz.path("connections").intValue()).isEqualTo(1);
        assertThat(varz.path("subscriptions").intValue()).isEqualTo(1);
        assertThat(varz.path("uptime").stringValue()).startsWith("1h2m");
        assertThat(varz.path("mem").longValue()).isPositive();
        assertThat(varz.path("ping_interval").longValue()).isEqualTo(120_000_000_000L);
        assertThat(varz.path("jetstream").path("stats").path("storage").intValue())
                .isEqualTo(5);
        assertThat(varz.path("cluster").path("name").stringValue()).isEqualTo("c");
        assertThat(json("/varz").path("http_req_stats").path("/varz").intValue())
                .isEqualTo(2);
    }

    /// Each holds a file of the process, which needs them for streams and clients.
    @Test
    void requestsThatAreNeverFinishedPushOutEachOther() throws Exception {
        List<Socket> halves = new ArrayList<>();
        try {
            for (int i = 0; i < 300; i++) {
                Socket socket = new Socket("127.0.0.1", server.port());
                halves.add(socket);
                socket.getOutputStream().write("GET /varz HTTP/1.1\r\n".getBytes(StandardCharsets.US_ASCII));
            }
            for (Socket first : halves.subList(0, 300 - 256)) {
                first.setSoTimeout(20_000);
                assertThat(first.getInputStream().read()).isEqualTo(-1);
            }
            // Nobody's page is made for those who were cut off.
            assertThat(json("/varz").path("http_req_stats").path("/varz").intValue())
                    .isEqualTo(1);
            assertThat(get("/healthz").statusCode()).isEqualTo(200);
        } finally {
            for (Socket socket : halves) {
                socket.close();
            }
        }
    }

    @Test
    void healthSaysWhyNot() throws Exception {
        assertThat(get("/healthz").body()).isEqualTo("{\"status\":\"ok\"}");
        problem = "no \"meta\" leader";
        assertThat(get("/healthz").statusCode()).isEqualTo(503);
        assertThat(json("/healthz").path("error").stringValue()).isEqualTo("no \"meta\" leader");
        assertThat(get("/healthz?js-enabled-only=true").statusCode()).isEqualTo(200);
        assertThat(json("/healthz?details=1").path("errors").get(0).path("type").stringValue())
                .isEqualTo("JETSTREAM");
        serving = false;
        assertThat(get("/healthz").statusCode()).isEqualTo(500);
    }

    @Test
    void aNodeIsReadyOnceItHasCaughtUpUnlessItHasALocalFault() throws Exception {
        String ready = "/healthz?caught-up=true";
        for (Long lag : new Long[] {null, 1000L}) {
            health = withLag(lag);
            assertThat(json(ready).path("error").stringValue()).contains("group r3-1 has not caught up");
        }
        health = withLag(3L);
        assertThat(get(ready).statusCode()).isEqualTo(200);

        health = withLag(null);
        problem = "group r3-1 has no leader";
        assertThat(get(ready).statusCode()).isEqualTo(200);

        localFault = Optional.of("its replica of group r3-1 is out of sync");
        assertThat(get(ready).statusCode()).isEqualTo(503);
        assertThat(json(ready).path("error").stringValue()).contains("r3-1 is out of sync");
        localFault = Optional.empty();
        assertThat(get(ready).statusCode()).isEqualTo(200);
    }

    @Test
    void anExpiringCertificateIsReportedButFailsNoProbe() throws Exception {
        NodeHealth.Finding expiry = new NodeHealth.Finding(NodeHealth.Finding.CERTIFICATE, "its certificate expires");
        health = Optional.of(new NodeHealth(List.of(expiry), List.of()));

        JsonNode report = json("/healthz?report=true");

        assertThat(report.path("status").stringValue()).isEqualTo("ok");
        assertThat(report.at("/health/problems/0/kind").stringValue()).isEqualTo("certificate");
    }

    private static Optional<NodeHealth> withLag(Long lag) {
        return Optional.of(new NodeHealth(
                List.of(), List.of(new NodeHealth.Replica("r3-1", "in-sync", true, lag, 0, 0, 0, 0, 0, 0))));
    }

    @Test
    void aRecoveringNodeIsAliveButNotHealthy() throws Exception {
        server.close();
        server = new MonitorServer(broker.loops, NodeMetrics.NONE);
        server.start("127.0.0.1", 0);
        assertThat(get("/").statusCode()).isEqualTo(200);
        assertThat(get("/healthz").statusCode()).isEqualTo(500);
        assertThat(get("/varz").statusCode()).isEqualTo(503);
        assertThat(get("/stacksz").body()).contains("aRecoveringNodeIsAliveButNotHealthy");
    }

    @Test
    void pathsAreCleanedAndUnknownOnesNamed() throws Exception {
        assertThat(get("//varz").statusCode()).isEqualTo(200);
        assertThat(get("/").headers().firstValue("content-type")).hasValue("text/html; charset=utf-8");
        HttpResponse<String> missing = get("/nope");
        assertThat(missing.statusCode()).isEqualTo(404);
        assertThat(missing.body()).isEqualTo("404 page not found\n");
    }

    @Test
    void badParametersAreRefusedByName() throws Exception {
        assertThat(get("/connz?limit=x").statusCode()).isEqualTo(400);
        assertThat(get("/connz?sort=nope").body()).contains("sort", "nope");
        assertThat(get("/connz?sort=stop").statusCode()).isEqualTo(400);
        assertThat(get("/connz?cid=-1").statusCode()).isEqualTo(400);
        assertThat(get("/routez?subs=maybe").statusCode()).isEqualTo(400);
        assertThat(get("/subsz?subs=maybe").statusCode()).isEqualTo(400);
        assertThat(get("/subsz?test=a.*").statusCode()).isEqualTo(400);
    }

    @Test
    void subszHasExactlyItsEightNumbers() throws Exception {
        assertThat(json("/subsz").propertyNames())
                .containsExactlyInAnyOrder(
                        "num_subscriptions",
                        "num_cache",
                        "num_inserts",
                        "num_removes",
                        "num_matches",
                        "cache_hit_rate",
                        "max_fanout",
                        "avg_fanout");
    }

    @Test
    void theOtherPagesAnswer() throws Exception {
        assertThat(json("/routez").path("num_routes").intValue()).isZero();
        assertThat(json("/jsz?streams=1").path("asked").stringValue()).isEqualTo("1");
        assertThat(get("/jsz?leader-only=true").statusCode()).isEqualTo(400);
        assertThat(get("/jsz?streams=maybe").statusCode()).isEqualTo(400);
        assertThat(json("/accountz").path("accounts").get(0).stringValue()).isEqualTo("$G");
        assertThat(json("/accstatz?unused=1").path("account_statz")).hasSize(1);
        assertThat(json("/gatewayz").path("outbound_gateways").isObject()).isTrue();
        assertThat(json("/connz").path("connections").isArray()).isTrue();
        HttpResponse<String> scripted = get("/jsz?callback=f");
        assertThat(scripted.body()).startsWith("f({");
        assertThat(scripted.headers().firstValue("content-type")).hasValue("application/javascript");
    }

    @Test
    void rejectedRequestsNameTheLimitOrTheAllowedMethods() throws Exception {
        assertThat(raw("GET /" + "p".repeat(4_100))).startsWith("HTTP/1.1 414").contains("limit of 4,096 bytes");
        assertThat(raw("GET /varz HTTP/1.1\r\nX: " + "h".repeat(8_200)))
                .startsWith("HTTP/1.1 431")
                .contains("limit of 8,192 bytes");
        for (String expect : List.of("", "Expect: 100-continue\r\n")) {
            assertThat(raw("POST /varz HTTP/1.1\r\n" + expect + "Content-Length: 70000\r\n\r\n"))
                    .startsWith("HTTP/1.1 413")
                    .contains("70,000 bytes exceeds the limit of 65,536 bytes");
        }
        assertThat(raw("DELETE /varz HTTP/1.1\r\n\r\n"))
                .startsWith("HTTP/1.1 405")
                .contains("allow: GET, HEAD, OPTIONS, POST");
        assertThat(raw("GET /connz?user=%zz HTTP/1.1\r\n\r\n")).startsWith("HTTP/1.1 400");
    }

    private String raw(String request) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", server.port())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        }
    }

    private JsonNode json(String path) throws Exception {
        return JsonMapper.shared().readTree(get(path).body());
    }

    private HttpResponse<String> get(String path) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path))
                .timeout(Duration.ofSeconds(60))
                .build();
        return http.send(request, HttpResponse.BodyHandlers.ofString());
    }

    private final class FakeReport implements NodeReport {
        @Override
        public Optional<NodeHealth> health() {
            return health;
        }

        @Override
        public Optional<String> localFault() {
            return localFault;
        }

        @Override
        public Optional<String> problem() {
            return problem.isEmpty() ? Optional.empty() : Optional.of(problem);
        }

        @Override
        public ObjectNode jetStream() {
            return JsonMapper.shared().valueToTree(Map.of("stats", Map.of("storage", 5)));
        }

        @Override
        public Optional<ObjectNode> streams(StreamsQuery query) {
            return query.leaderOnly()
                    ? Optional.empty()
                    : Optional.of(JsonMapper.shared().createObjectNode().put("asked", query.streams() ? "1" : "0"));
        }

        @Override
        public Optional<ClusterListener> cluster() {
            return Optional.of(new ClusterListener("c", "127.0.0.1", 6222, List.of()));
        }
    }

    private static final class Deaf implements Subscriber {
        @Override
        public void deliver(Subscription subscription, Message message) {}
    }
}
