package dev.stationmaster.engine.amqp;

import static dev.stationmaster.engine.boot.ProtocolCluster.ROOT;
import static dev.stationmaster.engine.boot.ProtocolCluster.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.GetResponse;
import dev.stationmaster.engine.boot.ProtocolCluster;
import dev.stationmaster.engine.stationclient.RecordTable;
import dev.stationmaster.engine.stationclient.StoredRecord;
import dev.stationmaster.testing.IntegrationTest;
import io.nats.client.JetStreamManagement;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.StreamConfiguration;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What applications find when they return at once after a restart.
@IntegrationTest
class RestartTest {
    @Test
    void aNodeSettlesItsPredecessorsQueuesAndKeepsItsConsumers(@TempDir Path folder) throws Exception {
        try (ProtocolCluster cluster = ProtocolCluster.start(folder, 1)) {
            Connection before = Clients.connect(cluster, 1, ROOT);
            Channel old = Clients.confirming(before);
            declareTemporaries(old);
            old.queueDeclare("urgent", true, false, false, Map.of("x-max-priority", 5));
            for (int i = 0; i <= 20_000; i++) {
                old.basicPublish(
                        "",
                        "urgent",
                        new AMQP.BasicProperties.Builder().priority(i / 20_000).build(),
                        new byte[1]);
            }
            old.waitForConfirmsOrDie(TIMEOUT.toMillis());
            JetStreamManagement streams = cluster.nats().jetStreamManagement();
            streams.addStream(StreamConfiguration.builder().name("events").build());
            String consumer = streams.addOrUpdateConsumer(
                            "events",
                            ConsumerConfiguration.builder()
                                    .inactiveThreshold(Duration.ofHours(1))
                                    .build())
                    .getName();
            orphan(cluster, "instance", "replies");

            cluster.stopAll();
            before.abort();
            cluster.startAll();

            try (Connection after = Clients.connect(cluster, 1, ROOT)) {
                Channel channel = Clients.confirming(after);
                assertThat(Clients.outcomeOf(() -> after.createChannel().queueDeclarePassive("replies")))
                        .startsWith("404");
                declareTemporaries(channel);
                GetResponse first =
                        await().atMost(TIMEOUT).until(() -> channel.basicGet("urgent", true), Objects::nonNull);
                assertThat(first.getProps().getPriority()).isEqualTo(1);
            }
            assertThat(cluster.nats().jetStreamManagement().getConsumerNames("events"))
                    .containsExactly(consumer);
        }
    }

    @Test
    void aClientThatMovesToAnotherNodeDeclaresItsQueuesAgainAndKeepsThem(@TempDir Path folder) throws Exception {
        try (ProtocolCluster cluster = ProtocolCluster.start(folder, 3)) {
            Connection before = Clients.connect(cluster, 1, ROOT);
            Channel old = before.createChannel();
            declareTemporaries(old);
            old.queueDeclare("abandoned", false, false, true, null);
            try (Connection after = Clients.connect(cluster, 2, ROOT)) {
                Channel channel = Clients.confirming(after);
                orphan(cluster, "instance", "replies");

                declareTemporaries(channel);
                Clients.publish(channel, "", "replies", "confirmed");

                // Shows that the sweep has dealt with the lost process.
                orphan(cluster, "abandoned");
                await().atMost(TIMEOUT)
                        .until(() ->
                                cluster.services(2).partitionsOf("abandoned").isEmpty());
                Clients.publish(channel, "fanout", "", "routed");
                assertThat(Clients.drain(channel, "replies")).containsExactly("confirmed");
                assertThat(Clients.drain(channel, "instance")).containsExactly("routed");
            } finally {
                before.abort();
            }
        }
    }

    private static void declareTemporaries(Channel channel) throws Exception {
        channel.exchangeDeclare("fanout", "fanout", false, true, null);
        channel.queueDeclare("instance", false, true, false, null);
        channel.queueBind("instance", "fanout", "");
        channel.queueDeclare("replies", false, false, true, null);
    }

    /// Leaves the records as a crash does.
    private static void orphan(ProtocolCluster cluster, String... names) throws Exception {
        RecordTable table = cluster.services(1).table(AmqpServer.TABLE);
        for (String name : names) {
            StoredRecord record = table.get(TopologyFormat.queueKey(name)).get().orElseThrow();
            Queue queue = TopologyFormat.decodeQueue(record.value(), record.revision());
            byte[] orphaned = TopologyFormat.encode(queue.with(new Queue.Declarer(ROOT, "gone", "crashed")));
            table.view()
                    .reachedEverywhere(
                            table.put(record.key(), orphaned, record.revision()).get())
                    .get();
        }
    }
}
