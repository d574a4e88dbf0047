package dev.stationmaster.engine.net;

import static dev.stationmaster.engine.net.RawWebSocket.BINARY;
import static dev.stationmaster.engine.net.RawWebSocket.CLOSE;
import static dev.stationmaster.engine.net.RawWebSocket.CONTINUATION;
import static dev.stationmaster.engine.net.RawWebSocket.FIN;
import static dev.stationmaster.engine.net.RawWebSocket.PING;
import static dev.stationmaster.engine.net.RawWebSocket.PONG;
import static dev.stationmaster.engine.net.RawWebSocket.RSV1;
import static dev.stationmaster.engine.net.RawWebSocket.RSV2;
import static dev.stationmaster.engine.net.RawWebSocket.TEXT;
import static dev.stationmaster.engine.net.RawWebSocket.deflate;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.testing.IntegrationTest;
import dev.stationmaster.testing.TestRun;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@IntegrationTest
class WebSocketFramesTest {
    private static final String OFFER = "Sec-WebSocket-Extensions: permessage-deflate; client_max_window_bits\r\n";
    private static final String CONNECT = "CONNECT {\"verbose\":false}\r\nSUB a 1\r\n";
    private static final int PAYLOAD_BYTES_MAX = 1 << 20;

    private static TestServer broker;

    @BeforeAll
    static void start() {
        broker = new TestServer();
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @Test
    void fragmentsTextPingAndCloseFollowTheProtocol() throws IOException {
        try (RawWebSocket client = open("")) {
            client.send(FIN | TEXT, CONNECT);
            client.send(BINARY, "PU");
            client.send(CONTINUATION, "B a");
            client.send(FIN | CONTINUATION, " 2\r\nhi\r\n");
            assertThat(client.readUntil("hi\r\n")).endsWith("MSG a 1 2\r\nhi\r\n");
            client.send(FIN | PING, "payload");
            assertThat(client.next(PONG).payload()).asString(UTF_8).isEqualTo("payload");
            client.send(
                    FIN | CLOSE, ByteBuffer.allocate(2).putShort((short) 1000).array());
            assertThat(client.closeCode()).isEqualTo(1000);
        }
    }

    @Test
    void anUnmaskedFrameIsAProtocolError() throws IOException {
        try (RawWebSocket client = open("")) {
            client.sendUnmaskedEmptyFrame();
            assertThat(client.closeCode()).isEqualTo(1002);
        }
    }

    @Test
    void theLargestMessageIsCompressedInBothDirections() throws IOException {
        byte[] noise = new byte[PAYLOAD_BYTES_MAX / 4 * 3];
        new Random(TestRun.seed()).nextBytes(noise);
        for (String payload :
                List.of("x".repeat(PAYLOAD_BYTES_MAX), Base64.getEncoder().encodeToString(noise))) {
            try (RawWebSocket client = open(OFFER)) {
                assertThat(client.response())
                        .contains("permessage-deflate; server_no_context_takeover; client_no_context_takeover");
                assertThat(client.next().compressed()).as("INFO").isTrue();
                client.send(FIN | BINARY, "PING\r\n");
                assertThat(client.next().payload())
                        .as("a short line")
                        .asString(UTF_8)
                        .isEqualTo("PONG\r\n");
                client.send(
                        FIN | RSV1 | BINARY,
                        deflate(CONNECT + "PUB a " + payload.length() + "\r\n" + payload + "\r\n"));
                client.send(FIN | RSV1 | BINARY, deflate("PUB a 4\r\nlast\r\n"));
                assertThat(client.readUntil("\r\nlast\r\n").lines().anyMatch(payload::equals))
                        .isTrue();
            }
        }
    }

    @Test
    void aFrameThatInflatesBeyondTheLimitClosesWith1009() throws IOException {
        try (RawWebSocket client = open(OFFER)) {
            client.send(FIN | RSV1 | BINARY, deflate("PONG\r\n".repeat(PAYLOAD_BYTES_MAX)));
            assertThat(client.closeCode()).isEqualTo(1009);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {FIN | RSV1 | BINARY, FIN | RSV2 | BINARY, FIN | RSV1 | PING})
    void corruptDataAndOtherReservedBitsAreProtocolErrors(int head) throws IOException {
        try (RawWebSocket client = open(OFFER)) {
            client.send(head, new byte[] {-1, -1, -1});
            assertThat(client.closeCode()).isEqualTo(1002);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"x-webkit-deflate-frame", "permessage-deflate; server_max_window_bits=10", ";"})
    void otherOffersAreDeclined(String offer) throws IOException {
        try (RawWebSocket client = open("Sec-WebSocket-Extensions: " + offer + "\r\n")) {
            assertThat(client.response()).startsWith("HTTP/1.1 101").doesNotContain("deflate");
            assertThat(client.next().compressed()).isFalse();
            client.send(FIN | RSV1 | BINARY, deflate("PING\r\n"));
            assertThat(client.closeCode()).isEqualTo(1002);
        }
    }

    private static RawWebSocket open(String headers) throws IOException {
        return new RawWebSocket(broker.server.webSocketPort(), headers);
    }
}
