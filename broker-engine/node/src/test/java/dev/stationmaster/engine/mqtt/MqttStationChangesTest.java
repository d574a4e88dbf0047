package dev.stationmaster.engine.mqtt;

import static dev.stationmaster.engine.mqtt.MqttTestClient.message;
import static dev.stationmaster.engine.mqtt.MqttTestClient.v3;
import static dev.stationmaster.engine.mqtt.MqttTestClient.v5;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import dev.stationmaster.engine.boot.ProtocolCluster;
import dev.stationmaster.testing.IntegrationTest;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What subscribers receive while stations and queues are created and deleted, on one node.
@IntegrationTest
class MqttStationChangesTest extends MqttClusterSupport {
    private static ProtocolCluster cluster;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        cluster = ProtocolCluster.start(folder, 1);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Override
    ProtocolCluster cluster() {
        return cluster;
    }

    @Test
    void theNameOfAQueueHasNoEffectOnTopics() throws Exception {
        MqttTestClient early = connect(v5(""));
        early.subscribe("sensors/+/temp", 1);
        early.publish(message("sensors/hall/temp", "before", 1).retained(true));
        ConnectionFactory factory = new ConnectionFactory();
        factory.setHost("127.0.0.1");
        factory.setPort(cluster.config(1).protocols().amqp());
        factory.setUsername(ProtocolCluster.ROOT);
        factory.setPassword(ProtocolCluster.PASSWORD);
        try (Connection connection = factory.newConnection()) {
            Channel channel = connection.createChannel();
            channel.queueDeclare("sensors", true, false, false, null);
            channel.queueBind("sensors", "amq.topic", "sensors.*.door");
            MqttTestClient late = connect(v3(""));
            assertThat(late.subscribe("sensors/+/temp", 1)).isOne();

            late.publish("sensors/hall/temp", "after");
            late.publish("sensors/hall/door", "bound");

            assertThat(early.take(2)).containsExactly("before", "after");
            assertThat(late.take(2)).containsExactly("before", "after");
            assertThat(channel.basicGet("sensors", true).getBody()).asString().isEqualTo("bound");
            assertThat(channel.basicGet("sensors", true)).isNull();
        }
    }
}
