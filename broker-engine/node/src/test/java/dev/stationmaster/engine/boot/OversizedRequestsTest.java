package dev.stationmaster.engine.boot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.testing.IntegrationTest;
import io.nats.client.Connection;
import io.nats.client.Message;
import io.nats.client.api.StreamConfiguration;
import io.nats.client.impl.Headers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Requests within `max_payload` that no log entry can hold are refused, and another stream of the group carries on.
@IntegrationTest
class OversizedRequestsTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    static Path store;

    private static BareBroker broker;
    private static Connection connection;

    @BeforeAll
    static void start() throws Exception {
        broker = BareBroker.start(store);
        connection = broker.connect();
        for (String name : new String[] {"large", "other"}) {
            connection
                    .jetStreamManagement()
                    .addStream(StreamConfiguration.builder()
                            .name(name)
                            .subjects(name + ".>")
                            .build());
        }
    }

    @AfterAll
    static void stop() throws Exception {
        connection.close();
        broker.close();
    }

    @Test
    void headers() {
        assertThat(request("large.a", new Headers().add("big", "h".repeat(800_000)), "x"))
                .contains("10097");
    }

    @Test
    void consumerConfiguration() {
        String filters = IntStream.range(0, 16)
                .mapToObj(i -> "\"large." + i + "x".repeat(50_000) + "\"")
                .collect(Collectors.joining(","));
        String body = """
            {"stream_name":"large","config":{"durable_name":"c","ack_policy":"explicit","filter_subjects":[%s]}}
            """.formatted(filters);

        assertThat(request("$JS.API.CONSUMER.CREATE.large.c", null, body))
                .contains("10003", "the consumer configuration is too large", "maximum of 716,800");
    }

    @Test
    void purgeFilter() {
        assertThat(request("$JS.API.STREAM.PURGE.large", null, "{\"filter\":\"large." + "x".repeat(800_000) + "\"}"))
                .contains("10003", "the purge filter is too large");
    }

    /// The reply; a message for the other stream is sent right behind it and must be stored.
    private static String request(String subject, Headers headers, String body) {
        CompletableFuture<Message> large =
                connection.requestWithTimeout(subject, headers, body.getBytes(UTF_8), TIMEOUT);
        CompletableFuture<Message> small = connection.requestWithTimeout("other.a", new byte[1], TIMEOUT);
        assertThat(new String(small.join().getData(), UTF_8))
                .contains("\"seq\"")
                .doesNotContain("error");
        return new String(large.join().getData(), UTF_8);
    }
}
