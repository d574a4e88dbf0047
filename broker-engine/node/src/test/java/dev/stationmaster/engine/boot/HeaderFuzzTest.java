package dev.stationmaster.engine.boot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.fuzz.Complaints;
import dev.stationmaster.engine.fuzz.HeaderBytes;
import dev.stationmaster.testing.IntegrationTest;
import dev.stationmaster.testing.TestRun;
import io.nats.client.Connection;
import io.nats.client.Dispatcher;
import io.nats.client.JetStreamManagement;
import io.nats.client.api.Republish;
import io.nats.client.api.Source;
import io.nats.client.api.StreamConfiguration;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Any bytes as headers, published into a stream whose messages are read in every way that adds headers: each is
/// answered, what is stored goes all its ways, and nothing stops.
@IntegrationTest
class HeaderFuzzTest {
    private static final int MESSAGES = TestRun.repetitions(1_000, 10_000);
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    Path store;

    @Test
    @Timeout(300)
    void anyBytesAsHeadersAreAnsweredAndStopNothing() throws Exception {
        long seed = TestRun.seed();
        HeaderBytes headers = new HeaderBytes(new Random(seed));
        try (Complaints complaints = new Complaints();
                BareBroker broker = BareBroker.start(store);
                Connection connection = broker.connect();
                Socket listener = converse(broker, "SUB bare 1\r\nSUB again.> 2\r\n");
                Socket publisher = converse(broker, "")) {
            Thread.ofVirtual().start(() -> readAll(listener));
            Thread.ofVirtual().start(() -> readAll(publisher));
            prepare(connection);
            AtomicInteger answers = new AtomicInteger();
            AtomicInteger stored = new AtomicInteger();
            Dispatcher dispatcher = connection.createDispatcher(answer -> {
                stored.addAndGet(new String(answer.getData(), UTF_8).contains("\"error\"") ? 0 : 1);
                answers.incrementAndGet();
            });
            dispatcher.subscribe("answers");
            connection.flush(PATIENCE);
            OutputStream out = publisher.getOutputStream();
            for (int i = 0; i < MESSAGES; i++) {
                out.write(publish(headers.next()));
            }
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(answers).as("seed %d", seed).hasValue(MESSAGES));
            JetStreamManagement streams = connection.jetStreamManagement();
            await().atMost(PATIENCE).untilAsserted(() -> {
                assertThat(streams.getConsumerInfo("odd", "bare").getNumPending())
                        .isZero();
                assertThat(streams.getStreamInfo("copy").getStreamState().getLastSequence())
                        .as("seed %d", seed)
                        .isEqualTo(streams.getStreamInfo("odd").getStreamState().getLastSequence());
            });
            assertThat(connection.jetStream().publish("odd.last", new byte[1]).getSeqno())
                    .isGreaterThan(1);
            assertThat(stored.get()).isPositive();
            assertThat(complaints.heard()).as("seed %d", seed).isEmpty();
        }
    }

    private static void prepare(Connection connection) throws Exception {
        JetStreamManagement streams = connection.jetStreamManagement();
        streams.addStream(StreamConfiguration.builder()
                .name("odd")
                .subjects("odd.>")
                .republish(
                        Republish.builder().source(">").destination("again.>").build())
                .build());
        streams.addStream(StreamConfiguration.builder()
                .name("copy")
                .sources(Source.builder().sourceName("odd").build())
                .build());
        String consumer = "{\"stream_name\":\"odd\",\"config\":{\"durable_name\":\"bare\",\"ack_policy\":\"none\","
                + "\"deliver_subject\":\"bare\",\"headers_only\":true}}";
        connection.request("$JS.API.CONSUMER.DURABLE.CREATE.odd.bare", consumer.getBytes(UTF_8), PATIENCE);
    }

    private static byte[] publish(byte[] headers) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.writeBytes(
                ("HPUB odd.a answers " + headers.length + " " + (headers.length + 2) + "\r\n").getBytes(UTF_8));
        bytes.writeBytes(headers);
        bytes.writeBytes("hi\r\n".getBytes(UTF_8));
        return bytes.toByteArray();
    }

    private static Socket converse(BareBroker broker, String operations) throws Exception {
        Socket socket = new Socket("127.0.0.1", broker.port());
        String connect = "CONNECT {\"verbose\":false,\"headers\":true}\r\n";
        socket.getOutputStream().write((connect + operations).getBytes(UTF_8));
        return socket;
    }

    private static void readAll(Socket socket) {
        try (InputStream in = socket.getInputStream()) {
            in.transferTo(OutputStream.nullOutputStream());
        } catch (java.io.IOException closed) {
            // The test is over.
        }
    }
}
