package dev.stationmaster.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class BrokerProbeTest {

    @Test
    void theHolderOfAPortIsNotMistakenForItsNode() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.ofLiteral(ClusterOptions.LOOPBACK))) {
            assertThat(login(server, "memphis-0"))
                    .isEqualTo("another node, memphis-1, holds its port " + server.getLocalPort());
            assertThat(login(server, "memphis-1")).isEmpty();
            assertThat(login(server, "")).isEmpty();
        }
    }

    private static String login(ServerSocket server, String expected) {
        CompletableFuture<Void> served = CompletableFuture.runAsync(() -> serve(server), Thread::startVirtualThread);
        String failure = new BrokerProbe(
                        ClusterOptions.LOOPBACK,
                        server.getLocalPort(),
                        Optional.empty(),
                        Duration.ofMinutes(1),
                        expected)
                .login("root", "memphis");
        served.join();
        return failure;
    }

    private static void serve(ServerSocket server) {
        try (Socket client = server.accept()) {
            client.getOutputStream().write("INFO {\"server_name\":\"memphis-1\"}\r\n".getBytes(StandardCharsets.UTF_8));
            if (client.getInputStream().read() >= 0) {
                client.getOutputStream().write("PONG\r\n".getBytes(StandardCharsets.UTF_8));
                client.getInputStream().readAllBytes();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
