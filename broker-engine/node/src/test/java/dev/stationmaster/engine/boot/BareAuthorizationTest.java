package dev.stationmaster.engine.boot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import at.favre.lib.crypto.bcrypt.BCrypt;
import dev.stationmaster.testing.IntegrationTest;
import dev.stationmaster.testing.TestPorts;
import io.nats.client.Connection;
import io.nats.client.Nats;
import io.nats.client.Options;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The security settings of a file in nats-server's syntax reach the listeners.
@IntegrationTest
class BareAuthorizationTest {
    private static final String REFUSED = "-ERR 'Authorization Violation'";

    @TempDir
    Path store;

    @Test
    void clientsAndLeafNodesMustLogIn() throws Exception {
        String hash = BCrypt.with(BCrypt.Version.VERSION_2Y).hashToString(4, "sesame".toCharArray());
        String config = """
                jetstream: off
                authorization { token: %s }
                leafnodes { listen: 127.0.0.1:-1, authorization { user: edge, password: %s } }
                """.formatted(hash, hash);
        try (BareBroker broker = BareBroker.start(store, config)) {
            assertThat(connect(broker.port(), "{}")).isEqualTo(REFUSED);
            assertThat(connect(broker.port(), "{'auth_token':'sesame','verbose':true}"))
                    .isEqualTo("+OK");
            assertThat(connect(broker.leafPort(), "{'user':'edge','pass':'" + hash + "'}"))
                    .isEqualTo(REFUSED);
            assertThat(connect(broker.leafPort(), "{'user':'edge','pass':'sesame'}"))
                    .startsWith("INFO ");
        }
    }

    @Test
    void aClientThatSkipsConnectHasThePermissionsOfTheNoAuthUser() throws Exception {
        String config = """
                jetstream: off
                no_auth_user: guest
                authorization { users [{user: guest, permissions { subscribe: public.> }}] }
                """;
        try (BareBroker broker = BareBroker.start(store, config)) {
            assertThat(send(broker.port(), "SUB private.news 1\r\nPING")).startsWith("-ERR 'Permissions Violation");
            assertThat(send(broker.port(), "SUB public.news 1\r\nPING")).doesNotStartWith("-ERR");
        }
    }

    @Test
    void webSocketAndMonitoringListenOnTheirOwnAddress() throws Exception {
        int webSocketPort = TestPorts.next();
        String config = """
                jetstream: off
                http: localhost:-1
                websocket { host: localhost, port: %s, no_tls: true }
                """.formatted(webSocketPort);
        try (BareBroker broker = BareBroker.start(store, config);
                Connection client = Nats.connect(Options.builder()
                        .server("ws://localhost:" + webSocketPort)
                        .connectionTimeout(Duration.ofMinutes(1))
                        .build())) {
            assertThat(broker.client()).startsWith("127.0.0.1:");
            assertThat(client.getServerInfo().getHost()).isEqualTo("localhost");
            assertThat(broker.running().ready()).containsEntry("monitor", "localhost:" + broker.monitorPort());
        }
    }

    private static String connect(int port, String options) throws IOException {
        return send(port, "CONNECT " + options.replace('\'', '"'));
    }

    /// Returns the first line of the broker's response.
    private static String send(int port, String operations) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
            in.readLine();
            socket.getOutputStream().write((operations + "\r\n").getBytes(UTF_8));
            return in.readLine();
        }
    }
}
