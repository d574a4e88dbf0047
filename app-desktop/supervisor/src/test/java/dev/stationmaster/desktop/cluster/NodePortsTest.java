package dev.stationmaster.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.stationmaster.engine.contract.NodeHealth;
import dev.stationmaster.testing.StartsProcesses;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@StartsProcesses
class NodePortsTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final SupervisorLoop loop = new SupervisorLoop();
    private final NodePorts ports = new NodePorts(
            ClusterPorts.fixed(3, Set.of(), PortBases.NONE),
            new PortCheck("127.0.0.1", (_, _) -> {}),
            loop,
            () -> false);
    private final List<Child> children = new ArrayList<>();
    private final AtomicInteger probes = new AtomicInteger();
    private volatile List<NodeHealth.Finding> problems =
            List.of(new NodeHealth.Finding(NodeHealth.Replica.BEHIND, "it is behind"));

    @TempDir
    Path directory;

    @AfterEach
    void stop() {
        children.forEach(Child::kill);
        loop.close();
    }

    @Test
    void nodeOneGetsThePortsBackWhenItsMonitorReportsThatItHasCaughtUp() throws Exception {
        HttpServer monitor = HttpServer.create(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/healthz", this::report);
        monitor.start();
        try {
            start(2, "");
            await().atMost(TIMEOUT).until(() -> holder() == 2);

            assertThat(loop.callAndWait(() -> ports.prepareFirstNode(true))).isTrue();
            start(1, "127.0.0.1:" + monitor.getAddress().getPort());
            await().atMost(TIMEOUT).until(() -> probes.get() >= 3);
            assertThat(holder()).isEqualTo(2);

            problems = List.of();
            await().atMost(TIMEOUT).until(() -> holder() == 1);
        } finally {
            monitor.stop(0);
        }
    }

    private int holder() {
        return loop.callAndWait(ports::status).node();
    }

    private void start(int node, String monitor) throws IOException {
        List<String> command =
                JavaCommand.gateway(Installation.ofThisProcess().classPath(), FakeNode.class.getName(), List.of());
        Child child = Child.start("node-" + node, command, Map.of(), new BoundedLog(directory.resolve("none/log")));
        children.add(child);
        loop.execute(() -> ports.watch(node, child, monitor));
    }

    private void report(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] body = JsonFile.JSON.writeValueAsBytes(Map.of("health", new NodeHealth(problems, List.of())));
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
        probes.incrementAndGet();
    }

    /// Confirms the port commands without opening a port.
    static final class FakeNode {
        private FakeNode() {}

        static void main() {
            IO.println("{\"event\":\"ready\",\"handsOverPorts\":true}");
            for (String line = IO.readln(); line != null; line = IO.readln()) {
                IO.println(
                        line.startsWith("open-ports")
                                ? line.replace("open-ports", "ports-open").replaceAll("\\S+=", "")
                                : "ports-open");
            }
        }
    }
}
