package dev.stationmaster.engine.mqtt;

import static dev.stationmaster.engine.mqtt.MqttTestClient.code;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.mqtt.ExpectedMessages.Message;
import dev.stationmaster.engine.mqtt.MqttTestClient.Received;
import io.netty.handler.codec.mqtt.MqttConnAckMessage;
import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttMessageBuilders;
import io.netty.handler.codec.mqtt.MqttMessageIdVariableHeader;
import io.netty.handler.codec.mqtt.MqttMessageType;
import io.netty.handler.codec.mqtt.MqttQoS;
import io.netty.handler.codec.mqtt.MqttReasonCodeAndPropertiesVariableHeader;
import io.netty.handler.codec.mqtt.MqttSubAckMessage;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// The client's side of an MQTT session, over one connection after another. It acknowledges what it reads, and keeps
/// the state of QoS 2 in both directions as the specification requires. An [IOException] is a lost connection.
final class ComparisonClient implements AutoCloseable {
    private static final int SERVER_UNAVAILABLE_V3 = 3;
    private static final Set<Integer> TEMPORARY_REFUSALS =
            Set.of(SERVER_UNAVAILABLE_V3, ReasonCode.SERVER_UNAVAILABLE.value(), ReasonCode.SERVER_BUSY.value());

    private final Consumer<Message> application;

    /// The packet IDs of received messages that await their PUBREL.
    private final Set<Integer> unreleased = new HashSet<>();

    private MqttTestClient connection;
    private int lastPacketId;
    private long acknowledgements;

    /// The packet ID of a publish without its last acknowledgement; 0 for none.
    private int unfinishedId;

    private boolean hasPubrec;

    ComparisonClient(Consumer<Message> application) {
        this.application = application;
    }

    /// The broker must close the previous connection, if that is still open.
    ///
    /// @return whether the session was present
    boolean connect(int port, MqttMessageBuilders.ConnectBuilder connect) throws IOException {
        try (MqttTestClient previous = connection) {
            connection = null;
            connection = new MqttTestClient(port);
            MqttConnAckMessage response = connection.connect(connect);
            if (TEMPORARY_REFUSALS.contains(code(response))) {
                throw new IOException("CONNECT was refused: " + response);
            }
            assertThat(code(response)).as("%s", response).isZero();
            if (previous != null) {
                previous.awaitClose();
            }
            if (!response.variableHeader().isSessionPresent()) {
                unreleased.clear();
                unfinishedId = 0;
            }
            return response.variableHeader().isSessionPresent();
        }
    }

    void subscribe(String filter, int qos) throws IOException {
        connection.send(MqttMessageBuilders.subscribe()
                .messageId(++lastPacketId)
                .addSubscription(MqttQoS.valueOf(qos), filter)
                .build());
        MqttSubAckMessage response = (MqttSubAckMessage) await(MqttMessageType.SUBACK);
        assertThat(response.payload().reasonCodes()).as("%s", response).containsExactly(qos);
    }

    void unsubscribe(String filter) throws IOException {
        connection.send(MqttMessageBuilders.unsubscribe()
                .messageId(++lastPacketId)
                .addTopicFilter(filter)
                .build());
        await(MqttMessageType.UNSUBACK);
    }

    /// Returns when the broker has the message. After a lost connection, call it again to continue the exchange.
    void publish(Message message) throws IOException {
        if (message.qos() == 0) {
            connection.send(encode(message, 0));
            // Its acknowledgement follows the outcome of the earlier message.
            connection.send(encode(new Message("sync", "", 1, false), ++lastPacketId));
            awaitSuccess(MqttMessageType.PUBACK);
            return;
        }
        boolean isResent = unfinishedId != 0;
        if (!isResent) {
            unfinishedId = ++lastPacketId;
            hasPubrec = false;
        }
        if (!hasPubrec) {
            byte[] packet = encode(message, unfinishedId);
            packet[0] |= (byte) (isResent ? 0b1000 : 0);
            connection.send(packet);
            awaitSuccess(message.qos() == 1 ? MqttMessageType.PUBACK : MqttMessageType.PUBREC);
            hasPubrec = message.qos() == 2;
        }
        if (hasPubrec) {
            connection.reply(MqttMessageType.PUBREL, unfinishedId, 0);
            await(MqttMessageType.PUBCOMP);
        }
        unfinishedId = 0;
    }

    private byte[] encode(Message message, int packetId) {
        return connection.encode(MqttTestClient.message(message.topic(), message.text(), message.qos())
                .retained(message.retain())
                .messageId(packetId)
                .build());
    }

    /// Whether the acknowledgement of a received message of QoS 2 is incomplete.
    boolean awaitsRelease() {
        return !unreleased.isEmpty();
    }

    /// Reads until the condition holds and the broker has handled every acknowledgement.
    void readUntil(BooleanSupplier isComplete) throws IOException {
        long before;
        do {
            while (!isComplete.getAsBoolean() || !unreleased.isEmpty()) {
                handle(connection.nextOfAnyType());
            }
            before = acknowledgements;
            connection.send(MqttMessage.PINGREQ);
            await(MqttMessageType.PINGRESP);
        } while (acknowledgements != before);
    }

    private void awaitSuccess(MqttMessageType type) throws IOException {
        MqttMessage response = await(type);
        assertThat(code(response)).as("%s", response).isLessThan(ReasonCode.FIRST_FAILURE);
    }

    private MqttMessage await(MqttMessageType type) throws IOException {
        while (true) {
            MqttMessage packet = connection.nextOfAnyType();
            if (packet.fixedHeader().messageType() == type) {
                return packet;
            }
            handle(packet);
        }
    }

    private void handle(MqttMessage packet) throws IOException {
        switch (packet.fixedHeader().messageType()) {
            case PUBLISH -> {
                Received received = MqttTestClient.received(packet);
                if (received.qos() < 2 || unreleased.add(received.id())) {
                    application.accept(
                            new Message(received.topic(), received.text(), received.qos(), received.retain()));
                }
                if (received.qos() > 0) {
                    acknowledge(received.qos() == 1 ? MqttMessageType.PUBACK : MqttMessageType.PUBREC, received.id());
                }
            }
            case PUBREL -> {
                int packetId = ((MqttMessageIdVariableHeader) packet.variableHeader()).messageId();
                unreleased.remove(packetId);
                acknowledge(MqttMessageType.PUBCOMP, packetId);
            }
            case DISCONNECT -> throw new IOException("the broker sent DISCONNECT " + describe(packet));
            default -> throw new AssertionError("unexpected packet " + packet);
        }
    }

    private static String describe(MqttMessage disconnect) {
        var header = (MqttReasonCodeAndPropertiesVariableHeader) disconnect.variableHeader();
        return "0x" + Integer.toHexString(code(disconnect)) + " "
                + header.properties().listAll();
    }

    private void acknowledge(MqttMessageType type, int packetId) throws IOException {
        acknowledgements++;
        connection.reply(type, packetId, 0);
    }

    /// Ends the connection with or without a DISCONNECT, and waits for the broker to close it.
    void disconnect(boolean sendsPacket) throws IOException {
        try {
            if (sendsPacket) {
                connection.send(MqttMessage.DISCONNECT);
            } else {
                connection.shutdownOutput();
            }
            connection.awaitClose();
        } finally {
            close();
        }
    }

    /// Closes the socket. The session can continue on another connection.
    @Override
    public void close() {
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }
}
