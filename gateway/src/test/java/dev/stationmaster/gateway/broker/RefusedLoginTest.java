package dev.stationmaster.gateway.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.gateway.broker.BrokerException.Kind;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Logins at three brokers that let nobody in, or not for long.
class RefusedLoginTest {
    private final List<ServerSocket> doors = new ArrayList<>();
    private final AtomicInteger asked = new AtomicInteger();
    private final CountDownLatch revoked = new CountDownLatch(1);
    private volatile boolean letsIn;
    private volatile String connect;
    private NatsBrokers brokers;

    @BeforeEach
    void start() throws IOException {
        List<String> urls = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            ServerSocket door = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
            doors.add(door);
            urls.add("nats://127.0.0.1:" + door.getLocalPort());
            Thread.ofVirtual().start(() -> refuseAll(door));
        }
        brokers = new NatsBrokers(urls, "$sm", "x");
    }

    @AfterEach
    void stop() throws IOException {
        brokers.close();
        for (ServerSocket door : doors) {
            door.close();
        }
    }

    private void refuseAll(ServerSocket door) {
        while (!door.isClosed()) {
            try (Socket client = door.accept()) {
                asked.incrementAndGet();
                say(client, "INFO {\"server_id\":\"x\",\"version\":\"2.10.0\",\"headers\":true,\"max_payload\":1024}");
                var in = new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8));
                String line = in.readLine();
                if (line == null) {
                    continue;
                }
                connect = line;
                if (letsIn) {
                    // The client ignores a PONG that precedes its PING.
                    in.readLine();
                    say(client, "PONG");
                    revoked.await();
                    say(client, "-ERR 'User Authentication Revoked'");
                } else {
                    say(client, "-ERR 'Authorization Violation'");
                }
            } catch (IOException | InterruptedException _) {
                // The client has gone, or the test is over.
            }
        }
    }

    private static void say(Socket client, String line) throws IOException {
        client.getOutputStream().write((line + "\r\n").getBytes(StandardCharsets.UTF_8));
    }

    private void refused(long account) {
        assertThatThrownBy(() -> brokers.login(new Credentials("app", "wrong", "", account)))
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.kind()).isEqualTo(Kind.LOGIN_REFUSED));
    }

    @Test
    void quotesInTheUserNameOrTheTokenAddNoFieldToConnect() {
        String text = "x\",\"name\":\"y\\/\r\n";
        assertThatThrownBy(() -> brokers.login(new Credentials(text, "", text, 1)))
                .isInstanceOf(BrokerException.class);

        JsonNode sent = JsonMapper.shared().readTree(connect.substring("CONNECT ".length()));
        assertThat(sent.path("name").asString()).endsWith("::" + text);
        assertThat(sent.path("auth_token").asString()).isEqualTo(text);
    }

    @Test
    void oneRefusalIsEnough() {
        refused(1);
        assertThat(asked).hasValue(1);
        refused(1);
        assertThat(asked).hasValue(2);
    }

    @Test
    void aUserWhoIsRemovedLosesHisLinkInsteadOfBeingTriedEverywhere() {
        letsIn = true;
        BrokerLink link = brokers.login(new Credentials("app", "right", "", 1));
        assertThat(link.isOpen()).isTrue();
        letsIn = false;
        revoked.countDown();
        Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> !link.isOpen());
        assertThat(asked.get()).isLessThanOrEqualTo(3);
    }

    @Test
    void anAccountThatDoesNotExistIsNotEvenAskedFor() {
        refused(12);
        assertThat(asked).hasValue(0);
    }
}
