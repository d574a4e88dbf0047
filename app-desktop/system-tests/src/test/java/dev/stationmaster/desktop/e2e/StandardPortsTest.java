package dev.stationmaster.desktop.e2e;

import static dev.stationmaster.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.cluster.Credentials;
import dev.stationmaster.desktop.cluster.DataDirectory;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.desktop.link.SupervisedCluster;
import dev.stationmaster.gateway.api.ClusterEndpoints;
import dev.stationmaster.gateway.contract.ClientProtocol;
import dev.stationmaster.gateway.contract.ConnectView;
import dev.stationmaster.testing.LongRunOnly;
import dev.stationmaster.testing.StartsProcesses;
import dev.stationmaster.testing.TestRun;
import dev.stationmaster.testing.WithCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/// Clients that know only the first ports of a cluster outlive node 1.
@NeedsPosix
@StartsProcesses
class StandardPortsTest {

    @Test
    void clientsOfAllProtocolsCarryOnWithoutNodeOne(
            @WithCluster(
                            nodes = 3,
                            options = {"--protocols", "mqtt,amqp,grpc"})
                    ProcessCluster cluster)
            throws IOException {
        for (String station : List.of("sdk", "sensors")) {
            assertThat(cluster.run("station", "create", station, "--replicas", "3")
                            .exit())
                    .isZero();
        }
        Process clients = startClients(cluster);
        try {
            assertServedBy(1, cluster, clients);
            for (int round = 0; round < TestRun.repetitions(1, 3); round++) {
                cluster.killNode(1);
                int disconnects = assertServedBy(2, cluster, clients);
                assertThat(portsCheck(cluster).path("status").asString()).isEqualTo("ok");
                assertSnippetsUseTheStandardPorts(cluster);
                cluster.startNode(1);
                assertThat(assertServedBy(1, cluster, clients))
                        .as("lost connections")
                        .isEqualTo(disconnects);
                if (TestRun.isLong()) {
                    // This brings the clients back to node 1.
                    cluster.killNode(2);
                    cluster.startNode(2);
                    assertServedBy(1, cluster, clients);
                    cluster.stopNode(1);
                    assertServedBy(2, cluster, clients);
                    cluster.startNode(1);
                    assertServedBy(1, cluster, clients);
                    assertThat(cluster.run("restart").exit()).isZero();
                    assertServedBy(1, cluster, clients);
                }
            }
            cluster.stopNode(1);
            assertServedBy(2, cluster, clients);
            assertThat(ask(clients, "finish").propertyNames()).containsExactly("sdk", "nats", "mqtt", "amqp");
        } finally {
            clients.destroyForcibly();
        }
    }

    @Test
    @LongRunOnly
    void thePortsKeepTheirTlsAndAreNotTakenFromAnotherProgram(@TempDir Path folder) throws IOException {
        try (ProcessCluster cluster = ProcessCluster.start(folder.resolve("data"), "--nodes", "3", "--tls")) {
            int mqtt = cluster.protocolPort(1, "mqtt");
            cluster.killNode(1);
            cluster.killNode(2);
            assertThat(cluster.status().at("/standardPorts/node").asInt()).isEqualTo(3);
            handshake(cluster, mqtt);

            cluster.killNode(3);
            try (ServerSocket _ = new ServerSocket(mqtt, 1, InetAddress.getLoopbackAddress())) {
                cluster.run("node", "start", "2");
                eventually(() -> assertThat(
                                cluster.status().at("/standardPorts/node").asInt())
                        .isEqualTo(2));
                assertThat(cluster.status().at("/standardPorts/closed").toString())
                        .isEqualTo("[" + mqtt + "]");
                assertThat(portsCheck(cluster).toString())
                        .contains(
                                "Port " + mqtt, "pid " + ProcessHandle.current().pid());
            }
            eventually(() ->
                    assertThat(cluster.status().at("/standardPorts/closed")).isEmpty());
            handshake(cluster, mqtt);
        }
    }

    private static void assertSnippetsUseTheStandardPorts(ProcessCluster cluster) {
        try (ApiClient api = new ApiClient(new SupervisedCluster(cluster.data())
                .running(cluster.data())
                .orElseThrow()
                .credentials())) {
            // Until the gateway misses node 1, it has the addresses that this node reported.
            eventually(() ->
                    assertThat(api.send(ClusterEndpoints.GET.call()).missing()).contains(1));
            ConnectView view = api.send(ClusterEndpoints.GET_CONNECTION.call());
            assertThat(view.websocketPort()).isEqualTo(cluster.nodePort(1, "websocket"));
            for (ClientProtocol protocol : ClientProtocol.values()) {
                assertThat(view.addresses(protocol))
                        .hasSize(3)
                        .first()
                        .asString()
                        .endsWith(":" + cluster.protocolPort(1, protocol.id()));
            }
        }
    }

    private static void handshake(ProcessCluster cluster, int port) throws IOException {
        Credentials credentials =
                Credentials.read(new DataDirectory(cluster.data())).orElseThrow();
        try (SSLSocket socket = (SSLSocket) credentials
                .tls()
                .clientContext()
                .getSocketFactory()
                .createSocket(InetAddress.getLoopbackAddress(), port)) {
            socket.startHandshake();
        }
    }

    private static JsonNode portsCheck(ProcessCluster cluster) {
        return cluster.run("doctor", "ports").json().at("/checks/0");
    }

    /// @return how many connections the clients have lost so far
    private static int assertServedBy(int node, ProcessCluster cluster, Process clients) throws IOException {
        JsonNode ports = cluster.status().get("standardPorts");
        assertThat(ports.get("node").asInt()).isEqualTo(node);
        assertThat(ports.get("closed")).isEmpty();
        JsonNode progress = ask(clients, "progress");
        assertThat(progress.path("server").asString("")).as("%s", progress).isEqualTo("memphis-" + (node - 1));
        return progress.get("disconnects").asInt();
    }

    private static Process startClients(ProcessCluster cluster) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                "node",
                Product.root()
                        .resolve("app-desktop/system-tests/src/test/npm/standard-ports.mjs")
                        .toString(),
                Integer.toString(cluster.clientPort(1)),
                Integer.toString(cluster.nodePort(1, "websocket"))));
        for (String protocol : List.of("mqtt", "amqp", "grpc")) {
            command.add(Integer.toString(cluster.protocolPort(1, protocol)));
        }
        return new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    private static JsonNode ask(Process clients, String command) throws IOException {
        clients.outputWriter().append(command).append('\n').flush();
        return Product.JSON.readTree(clients.inputReader().readLine());
    }
}
