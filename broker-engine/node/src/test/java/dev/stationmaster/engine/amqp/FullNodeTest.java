package dev.stationmaster.engine.amqp;

import static dev.stationmaster.engine.boot.ProtocolCluster.ROOT;
import static dev.stationmaster.engine.boot.ProtocolCluster.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.GetResponse;
import dev.stationmaster.engine.DiskLimit;
import dev.stationmaster.engine.boot.ProtocolCluster;
import dev.stationmaster.engine.mqtt.MqttTestClient;
import dev.stationmaster.metadata.DeadLetter;
import dev.stationmaster.testing.IntegrationTest;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node at its disk limit refuses new messages, and admits what empties it.
@IntegrationTest
class FullNodeTest {
    @Test
    void clientsConnectDrainAndDelete(@TempDir Path folder) throws Exception {
        try (ProtocolCluster cluster = ProtocolCluster.start(folder, 1)) {
            try (Connection connection = Clients.connect(cluster, 1, ROOT);
                    MqttTestClient device = resume(cluster)) {
                device.subscribe("camera/#", 1);
                device.disconnect();
                Clients.publishTopic(cluster, 1, ROOT, "camera/door", "picture");
                Channel channel = Clients.confirming(connection);
                Clients.declare(channel, "failed");
                channel.queueDeclare(
                        "jobs",
                        true,
                        false,
                        false,
                        Map.of("x-dead-letter-exchange", "", "x-dead-letter-routing-key", "failed"));
                Clients.publish(channel, "", "jobs", "small");
                Clients.publish(channel, "", "jobs", "x".repeat(600_000));
            }
            cluster.stopAll();
            System.setProperty(DiskLimit.PROPERTY, "1");
            try {
                cluster.startAll();
            } finally {
                System.clearProperty(DiskLimit.PROPERTY);
            }
            await().atMost(TIMEOUT)
                    .until(() -> cluster.request("failed$1.final", "new").contains("insufficient resources"));

            try (MqttTestClient device = resume(cluster)) {
                assertThat(device.take(1)).containsExactly("picture");
            }
            try (Connection connection = Clients.connect(cluster, 1, ROOT)) {
                Channel channel = connection.createChannel();
                channel.queueDeclare();
                long accepted = channel.messageCount("failed");
                for (int i = 0; i < 2; i++) {
                    GetResponse job =
                            await().atMost(TIMEOUT).until(() -> channel.basicGet("jobs", false), Objects::nonNull);
                    channel.basicReject(job.getEnvelope().getDeliveryTag(), false);
                }
                await().atMost(TIMEOUT)
                        .until(() -> channel.messageCount("failed")
                                        + cluster.deadLetters("jobs").size()
                                == accepted + 2);
                assertThat(cluster.deadLetters("jobs")).map(DeadLetter::reason).isEmpty();
                channel.queueDelete("failed");
            }
            assertThat(cluster.services(1).partitionsOf("failed")).isEmpty();
            assertThat(cluster.request("$JS.API.STREAM.PURGE.mqtt$1", null)).contains("\"success\":true");
        }
    }

    private static MqttTestClient resume(ProtocolCluster cluster) throws Exception {
        MqttTestClient device = new MqttTestClient(cluster.config(1).protocols().mqtt());
        assertThat(device.connect(MqttTestClient.v5("archiver")
                                .username(ROOT)
                                .password(Clients.bytes(ProtocolCluster.PASSWORD))
                                .cleanSession(false)
                                .properties(MqttTestClient.numbers(0x11, 3600)))
                        .variableHeader()
                        .connectReturnCode()
                        .byteValue())
                .isZero();
        return device;
    }
}
