package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.boot.StationTestClient;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttMessageType;
import io.netty.handler.codec.mqtt.MqttProperties;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/// An MQTT 5 client with QoS 1, whose groups are shared subscriptions.
public final class MqttStationClient implements StationTestClient {
    private final MqttTestClient client;

    public MqttStationClient(int port, String user, String password) throws IOException {
        client = new MqttTestClient(port);
        try {
            int code = MqttTestClient.code(
                    client.connect(MqttTestClient.v5("").username(user).password(MqttTestClient.bytes(password))));
            if (code != 0) {
                throw new IOException("the login was refused with reason code 0x" + Integer.toHexString(code));
            }
        } catch (IOException e) {
            client.close();
            throw e;
        }
    }

    @Override
    public Outcome publish(String station, byte[] payload, Map<String, String> headers) throws IOException {
        MqttProperties properties = new MqttProperties();
        headers.forEach((name, value) -> properties.add(new MqttProperties.UserProperty(name, value)));
        int code = client.publish(
                MqttTestClient.message(station, "", 1).properties(properties).payload(Unpooled.wrappedBuffer(payload)));
        if (code == ReasonCode.NOT_AUTHORIZED.value()) {
            return Outcome.NOT_ALLOWED;
        }
        return code == 0 ? Outcome.ACKNOWLEDGED : Outcome.FAILED;
    }

    @Override
    public boolean join(String station, String group) throws IOException {
        int code = client.subscribe("$share/" + group + "/" + station + "/#", 1);
        if (code != 1 && code != ReasonCode.NOT_AUTHORIZED.value()) {
            throw new IOException("the subscription was refused with reason code 0x" + Integer.toHexString(code));
        }
        return code == 1;
    }

    @Override
    public Optional<Received> receive(Duration timeout) throws IOException {
        return client.receive(timeout).map(message -> new Received() {
            @Override
            public byte[] payload() {
                return message.payload();
            }

            @Override
            public void ack() throws IOException {
                client.reply(MqttMessageType.PUBACK, message.id(), 0);
            }

            @Override
            public void reject() throws IOException {
                client.reply(MqttMessageType.PUBACK, message.id(), ReasonCode.UNSPECIFIED_ERROR.value());
            }
        });
    }

    /// Disconnects in order, because a reset could discard the last acknowledgements.
    @Override
    public void close() {
        try {
            client.send(MqttMessage.DISCONNECT);
            while (client.receive(Duration.ofSeconds(1)).isPresent()) {
                // The server returns these to their group.
            }
        } catch (IOException _) {
            // The server has closed the connection.
        } finally {
            client.close();
        }
    }
}
