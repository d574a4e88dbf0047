package dev.stationmaster.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.contract.SupervisorStatus;
import dev.stationmaster.gateway.contract.SupervisorStatus.Node;
import dev.stationmaster.gateway.contract.SupervisorStatus.Service;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class HealthProbeTest {
    private static final List<Service> SERVICES = List.of(new Service("healthy", 7L, 9000));

    @Test
    void aRunningNodeWithAReplicaThatIsBehindIsDegraded() throws IOException {
        Node node = ask(503, """
                {"status":"unavailable","error":"its replica is behind","health":{
                 "problems":[{"kind":"behind","text":"its replica is behind"}],
                 "replicas":[{"group":"r3-1","state":"behind","inSync":false,"lag":1}]}}""");
        assertThat(node.state()).isEqualTo("degraded");
        assertThat(node.reason()).isEqualTo("its replica is behind");
        assertThat(node.health().replica("r3-1").orElseThrow().lag()).isEqualTo(1);
        assertThat(HealthProbe.overall(List.of(node("healthy", 1), node), SERVICES))
                .isEqualTo("degraded");
    }

    @Test
    void aNodeOfAnEarlierReleaseSendsOnlyItsVerdict() throws IOException {
        Node node = ask(200, "{\"status\":\"ok\"}");
        assertThat(node.health()).isNull();
        assertThat(HealthProbe.overall(List.of(node), SERVICES)).isEqualTo("healthy");
        assertThat(HealthProbe.overall(List.of(node), List.of(new Service("unknown", 7L, 9000))))
                .isEqualTo("degraded");
    }

    @Test
    void aFrozenNodeIsUnknown() throws IOException {
        try (ServerSocket frozen = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            List<Node> nodes =
                    HealthProbe.assess(List.of(node("healthy", frozen.getLocalPort())), Duration.ofMillis(50));
            assertThat(nodes.getFirst().state()).isEqualTo("unknown");
            assertThat(HealthProbe.overall(nodes, SERVICES)).isEqualTo("unknown");
        }
    }

    @Test
    void aNodeThatMissesOneProbeIsProbedAgain() throws IOException {
        AtomicInteger probes = new AtomicInteger();
        HttpServer monitor = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        monitor.createContext("/healthz", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                String response = probes.incrementAndGet() == 1 ? "{" : "{\"status\":\"ok\"}";
                exchange.getResponseBody().write(response.getBytes(StandardCharsets.UTF_8));
            }
        });
        monitor.start();
        try {
            Service unused = new Service("stopped", null, 0);
            SupervisorStatus status = Json.mapper()
                    .convertValue(
                            Map.of(
                                    "nodes",
                                            List.of(node(
                                                    "healthy",
                                                    monitor.getAddress().getPort())),
                                    "gateway", unused,
                                    "postgres", unused),
                            SupervisorStatus.class);
            assertThat(HealthProbe.assessWithRetry(status).nodes().getFirst().state())
                    .isEqualTo("healthy");
        } finally {
            monitor.stop(0);
        }
    }

    @Test
    void withoutAProcessTheClusterIsDown() {
        List<Node> nodes = HealthProbe.assess(List.of(node("killed", 1)), Duration.ofSeconds(60));
        assertThat(nodes.getFirst().state()).isEqualTo("killed");
        assertThat(HealthProbe.overall(nodes, SERVICES)).isEqualTo("down");
    }

    private static Node ask(int status, String response) throws IOException {
        HttpServer monitor = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        monitor.createContext("/healthz", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(status, 0);
                exchange.getResponseBody().write(response.getBytes(StandardCharsets.UTF_8));
            }
        });
        monitor.start();
        try {
            return HealthProbe.assess(
                            List.of(node("healthy", monitor.getAddress().getPort())), Duration.ofSeconds(60))
                    .getFirst();
        } finally {
            monitor.stop(0);
        }
    }

    @Test
    void aDatabaseThatAcceptsConnectionsAndNeverRespondsIsDown() throws IOException {
        try (ServerSocket frozen = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(DatabasePing.bundledResponds(frozen.getLocalPort(), Duration.ofMillis(50)))
                    .isFalse();
        }
    }

    private static Node node(String state, int monitorPort) {
        Long pid = state.equals("killed") ? null : (Long) 7L;
        return new Node(1, state, "", pid, 0, null, 0, "", "", "127.0.0.1:" + monitorPort, "", "", "");
    }
}
