package dev.stationmaster.desktop.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.mqtt.MqttTestClient;
import dev.stationmaster.testing.StartsProcesses;
import dev.stationmaster.testing.WithCluster;
import io.netty.handler.codec.mqtt.MqttConnectReturnCode;
import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttMessageBuilders.ConnectBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/// A frozen node's sockets collect the packets of clients that give up, and the node reads them when it resumes.
@NeedsPosix
@StartsProcesses
class MqttAbandonedConnectTest {
    @WithCluster
    private static ProcessCluster cluster;

    @Test
    void anAbandonedConnectTakesOverNothingAndLeavesNoWill() throws IOException {
        try (MqttTestClient live = open();
                MqttTestClient abandoned = open()) {
            live.connect(login("device"));
            live.subscribe("state/device", 1);
            ConnectBuilder connect = login("device")
                    .willFlag(true)
                    .willTopic("state/device")
                    .willMessage("offline".getBytes(StandardCharsets.UTF_8));

            sendWhileFrozen(abandoned, connect.build());

            assertThat(abandoned.awaitConnAck().variableHeader().connectReturnCode())
                    .isEqualTo(MqttConnectReturnCode.CONNECTION_ACCEPTED);
            abandoned.awaitClose();
            live.publish("state/device", "online");
            assertThat(live.take(1)).containsExactly("online");
        }
    }

    @Test
    void aClientThatPublishesWithoutWaitingIsServed() throws IOException {
        try (MqttTestClient subscriber = open();
                MqttTestClient publisher = open()) {
            subscriber.connect(login("subscriber"));
            subscriber.subscribe("readings", 1);

            sendWhileFrozen(
                    publisher,
                    login("sensor").build(),
                    MqttTestClient.message("readings", "21.5", 0).build());

            assertThat(subscriber.take(1)).containsExactly("21.5");
        }
    }

    private static void sendWhileFrozen(MqttTestClient client, MqttMessage... packets) {
        cluster.whileSuspended(() -> {
            try {
                client.sendAndEndOutput(packets);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private static MqttTestClient open() throws IOException {
        return new MqttTestClient(cluster.protocolPort(1, "mqtt"));
    }

    private static ConnectBuilder login(String clientId) {
        return MqttTestClient.v5(clientId).password("memphis".getBytes(StandardCharsets.UTF_8));
    }
}
