package dev.stationmaster.gateway.broker;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.testing.TestRun;
import io.nats.client.Connection;
import io.nats.client.ErrorListener;
import io.nats.client.Message;
import io.nats.client.Options;
import io.nats.client.Subscription;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The client against a scripted server, which can send what no broker stores any more.
class NatsConnectionsTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String ACK_SUBJECT = "$JS.ACK.s.c.1.1.1.1.0";
    private static final List<String> FRAGMENTS = List.of(
            "\r\n",
            "\r\n",
            "\r",
            "\n",
            ":",
            ": ",
            " ",
            "\t",
            "\0",
            "name",
            "é",
            "Ã©",
            " 404",
            "MSG x 1 3\r\n",
            HeaderWrappingStream.WRAPPER + ":");

    private ServerSocket server;
    private Socket peer;
    private BufferedReader received;
    private Connection connection;
    private Subscription subscription;

    @BeforeEach
    void connect() throws Exception {
        server = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"));
        server.setSoTimeout((int) TIMEOUT.toMillis());
        FutureTask<Connection> connecting = new FutureTask<>(() -> NatsConnections.connect(
                new Options.Builder()
                        .server("nats://127.0.0.1:" + server.getLocalPort())
                        .connectionTimeout(TIMEOUT)
                        .pingInterval(Duration.ofHours(1))
                        .reconnectWait(Duration.ofMillis(1))
                        .errorListener(new ErrorListener() {}),
                Thread.ofVirtual().factory()));
        Thread.ofVirtual().start(connecting);
        accept();
        connection = connecting.get();
        subscription = connection.subscribe("in");
    }

    @AfterEach
    void close() throws Exception {
        connection.close();
        peer.close();
        server.close();
    }

    @Test
    void anyHeaderBlockIsDelivered() throws Exception {
        long seed = TestRun.seed();
        Random random = new Random(seed);
        for (int i = 0; i < TestRun.repetitions(2_000, 50_000); i++) {
            StringBuilder block =
                    new StringBuilder(List.of("", "NATS/1.0", "NATS/1.0\r\n").get(random.nextInt(3)));
            random.ints(random.nextInt(8), 0, FRAGMENTS.size()).forEach(n -> block.append(FRAGMENTS.get(n)));
            block.append(random.nextInt(4) == 0 ? "" : "\r\n\r\n");
            String payload = "HMSG in 1 0 0\r\n".repeat(random.nextInt(3)) + i;

            Message message = deliver(ACK_SUBJECT, block.toString(), payload);

            assertThat(message).as("seed %d", seed).isNotNull();
            assertThat(message.getData()).as("seed %d", seed).asString(UTF_8).isEqualTo(payload);
            assertThat(NatsHeaders.read(message))
                    .as("seed %d", seed)
                    .containsExactlyInAnyOrderElementsOf(
                            HeaderBlock.headers(block.toString().getBytes(ISO_8859_1)).stream()
                                    .map(header -> Map.entry(header.name(), header.value()))
                                    .toList());
        }
    }

    @Test
    void aStatusOfTheBrokerStaysAStatus() throws Exception {
        Message message = deliver("", "NATS/1.0 408 Request Timeout\r\nNats-Pending-Messages: 2\r\n\r\n", "");
        assertThat(message.getStatus().getCode()).isEqualTo(408);
    }

    @Test
    void headersArePublishedAsUtf8InTheirOrder() throws Exception {
        connection.publish("out", NatsHeaders.of(List.of(Map.entry("ж", "é"), Map.entry("a", "\uDCFF"))), new byte[0]);
        assertThat(readUntil("HPUB")).isEqualTo("HPUB out 24 24");
        assertThat(List.of(received.readLine(), received.readLine(), received.readLine()))
                .containsExactly("NATS/1.0", "Ð¶:Ã©", "a:ÿ");
    }

    @Test
    void aReaderThatFailsWithARuntimeExceptionReconnects() throws Exception {
        try (Socket _ = peer) {
            send("INFO not json\r\n");
            accept();
        }
        assertThat(readUntil("SUB")).startsWith("SUB in");
        assertThat(deliver("", "NATS/1.0\r\n\r\n", "again").getData())
                .asString(UTF_8)
                .isEqualTo("again");
    }

    private void accept() throws IOException {
        peer = server.accept();
        peer.setSoTimeout((int) TIMEOUT.toMillis());
        peer.setTcpNoDelay(true);
        received = new BufferedReader(new InputStreamReader(peer.getInputStream(), ISO_8859_1));
        send(
                "INFO {\"server_id\":\"s\",\"version\":\"2.10.0\",\"proto\":1,\"headers\":true,\"max_payload\":65536}\r\n");
        readUntil("PING");
        send("PONG\r\n");
    }

    private String readUntil(String operation) throws IOException {
        String line = received.readLine();
        while (!line.startsWith(operation)) {
            line = received.readLine();
        }
        return line;
    }

    private Message deliver(String reply, String block, String payload) throws Exception {
        String subjects = ("in 1 " + reply).strip();
        send("HMSG " + subjects + " " + block.length() + " " + (block + payload).length() + "\r\n" + block + payload
                + "\r\n");
        return subscription.nextMessage(TIMEOUT);
    }

    private void send(String bytes) throws IOException {
        peer.getOutputStream().write(bytes.getBytes(ISO_8859_1));
    }
}
