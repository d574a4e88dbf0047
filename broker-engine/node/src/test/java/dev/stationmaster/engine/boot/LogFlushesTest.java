package dev.stationmaster.engine.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.testing.IntegrationTest;
import io.nats.client.Connection;
import io.nats.client.ConsumerContext;
import io.nats.client.JetStream;
import io.nats.client.JetStreamManagement;
import io.nats.client.Message;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.RetentionPolicy;
import io.nats.client.api.Source;
import io.nats.client.api.StreamConfiguration;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/// An acknowledgement means that a flush went before it, and the monitoring page counts them.
@IntegrationTest
class LogFlushesTest {
    private static final int MESSAGES = 20;

    @TempDir
    Path store;

    @Test
    void messagesPublishedOneByOneAreFlushedOneByOne() throws Exception {
        try (BareBroker broker = BareBroker.start(store);
                Connection connection = broker.connect()) {
            connection
                    .jetStreamManagement()
                    .addStream(StreamConfiguration.builder().name("one").build());
            JetStream stream = connection.jetStream();
            long before = flushes(broker);
            for (int i = 0; i < MESSAGES; i++) {
                stream.publish("one", new byte[8]);
            }
            assertThat(flushes(broker) - before).isGreaterThanOrEqualTo(MESSAGES);
        }
    }

    @Test
    void whateverIsConfirmedIsFlushedFirst() throws Exception {
        try (BareBroker broker = BareBroker.start(store);
                Connection connection = broker.connect()) {
            JetStreamManagement streams = connection.jetStreamManagement();
            streams.addStream(StreamConfiguration.builder().name("one").build());
            for (int i = 0; i < 3; i++) {
                connection.jetStream().publish("one", new byte[8]);
            }
            List<String> unflushed = new ArrayList<>();
            ConsumerConfiguration consumer =
                    ConsumerConfiguration.builder().durable("d").build();
            Map<String, Callable<?>> requests = new LinkedHashMap<>();
            requests.put("making a consumer", () -> streams.addOrUpdateConsumer("one", consumer));
            requests.put("a double ack", () -> {
                ConsumerContext context = connection.getConsumerContext("one", "d");
                Message message = context.next(Duration.ofSeconds(60));
                message.ackSync(Duration.ofSeconds(60));
                return message;
            });
            requests.put("deleting a message", () -> streams.deleteMessage("one", 2));
            requests.put("a purge", () -> streams.purgeStream("one"));
            requests.put("deleting a consumer", () -> streams.deleteConsumer("one", "d"));
            for (var request : requests.entrySet()) {
                long before = flushes(broker);
                request.getValue().call();
                if (flushes(broker) == before) {
                    unflushed.add(request.getKey());
                }
            }
            assertThat(unflushed).isEmpty();
        }
    }

    @Test
    void aWorkQueueLosesAMessageOnlyWhenItsCopyIsFlushed() throws Exception {
        try (BareBroker broker = BareBroker.start(store);
                Connection connection = broker.connect()) {
            JetStreamManagement streams = connection.jetStreamManagement();
            streams.addStream(StreamConfiguration.builder()
                    .name("queue")
                    .retentionPolicy(RetentionPolicy.WorkQueue)
                    .build());
            streams.addStream(StreamConfiguration.builder()
                    .name("copy")
                    .addSource(Source.builder().sourceName("queue").build())
                    .build());
            for (int i = 1; i <= 5; i++) {
                long before = flushes(broker);
                connection.jetStream().publish("queue", new byte[8]);
                await().atMost(Duration.ofSeconds(60))
                        .until(() ->
                                streams.getStreamInfo("queue").getStreamState().getMsgCount() == 0);
                assertThat(flushes(broker) - before).as("message %d", i).isGreaterThanOrEqualTo(2);
            }
        }
    }

    private static long flushes(BareBroker broker) throws Exception {
        URI page = URI.create("http://127.0.0.1:" + broker.monitorPort() + "/varz");
        try (InputStream in = page.toURL().openStream()) {
            return JsonMapper.shared()
                    .readTree(in)
                    .path("jetstream")
                    .path("stats")
                    .path("log_flushes")
                    .asLong(-1);
        }
    }
}
