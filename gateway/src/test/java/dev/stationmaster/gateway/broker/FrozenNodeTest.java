package dev.stationmaster.gateway.broker;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.testing.IntegrationTest;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/// A frozen or unreachable node closes no connection, so only pings can detect it.
@IntegrationTest
class FrozenNodeTest {
    /// Less than the 60 s after which the only node of a cluster is given up.
    private static final Duration FAILOVER_MAX = Duration.ofSeconds(55);

    private final List<ServerSocket> connectedTo = new CopyOnWriteArrayList<>();
    private volatile ServerSocket frozen;

    @Test
    void theGatewayMovesToAnotherNode() throws IOException {
        try (ServerSocket one = node();
                ServerSocket two = node();
                NatsBrokers brokers = new NatsBrokers(List.of(url(one), url(two)), "$sm", "x").start()) {
            await().atMost(Duration.ofSeconds(60)).until(brokers.internal()::isConnected);

            frozen = connectedTo.getLast();

            await().atMost(FAILOVER_MAX)
                    .untilAsserted(() -> assertThat(connectedTo.getLast()).isNotSameAs(frozen));
            await().atMost(Duration.ofSeconds(60)).until(brokers.internal()::isConnected);
        }
    }

    private static String url(ServerSocket node) {
        return "nats://127.0.0.1:" + node.getLocalPort();
    }

    private ServerSocket node() throws IOException {
        ServerSocket node = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        Thread.startVirtualThread(() -> {
            while (!node.isClosed()) {
                try (Socket client = node.accept()) {
                    serve(node, client);
                } catch (IOException _) {
                    // The client or the test closed a socket.
                }
            }
        });
        return node;
    }

    private void serve(ServerSocket node, Socket client) throws IOException {
        connectedTo.add(node);
        respond(node, client, "INFO {\"server_id\":\"mock\",\"headers\":true,\"proto\":1,\"max_payload\":1024}");
        BufferedReader lines = new BufferedReader(new InputStreamReader(client.getInputStream(), US_ASCII));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (line.equals("PING")) {
                respond(node, client, "PONG");
            }
        }
    }

    private void respond(ServerSocket node, Socket client, String line) throws IOException {
        if (!node.equals(frozen)) {
            client.getOutputStream().write((line + "\r\n").getBytes(US_ASCII));
        }
    }
}
