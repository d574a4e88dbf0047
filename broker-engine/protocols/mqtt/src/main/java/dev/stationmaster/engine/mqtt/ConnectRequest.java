package dev.stationmaster.engine.mqtt;

import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.mqtt.MqttConnectMessage;
import io.netty.handler.codec.mqtt.MqttConnectPayload;
import io.netty.handler.codec.mqtt.MqttConnectVariableHeader;
import io.netty.handler.codec.mqtt.MqttProperties;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A valid CONNECT, without its credentials.
///
/// @param requestedExpirySeconds how long the session is to outlive the connection
/// @param receiveMaximum within the server's limit
record ConnectRequest(
        String clientId,
        boolean isIdAssigned,
        boolean isCleanStart,
        long requestedExpirySeconds,
        int receiveMaximum,
        @Nullable Will will) {
    static final int LEVEL_V3 = 4;
    static final int LEVEL_V5 = 5;

    /// @throws MqttException if it is refused
    static ConnectRequest of(MqttConnectMessage packet) {
        MqttConnectVariableHeader header = packet.variableHeader();
        if (header.version() != LEVEL_V3 && header.version() != LEVEL_V5) {
            throw new MqttException(
                    ReasonCode.UNSUPPORTED_PROTOCOL_VERSION, "MQTT 3.1 is not supported; use 3.1.1 or 5");
        }
        boolean isV5 = header.version() == LEVEL_V5;
        MqttProperties properties = header.properties();
        if (properties.getProperty(PropertyIds.AUTHENTICATION_METHOD) != null) {
            throw new MqttException(
                    ReasonCode.BAD_AUTHENTICATION_METHOD,
                    "enhanced authentication is not supported; use a user name and a password");
        }
        long receiveMaximum = PropertyIds.number(
                properties,
                PropertyIds.RECEIVE_MAXIMUM,
                isV5 ? MqttLimits.RECEIVE_MAXIMUM : MqttLimits.RECEIVE_MAXIMUM_V3);
        if (receiveMaximum == 0 || PropertyIds.number(properties, PropertyIds.MAXIMUM_PACKET_SIZE, 1) == 0) {
            throw MqttException.protocolError("receive maximum and maximum packet size must be at least 1");
        }
        String clientId = packet.payload().clientIdentifier();
        checkClientId(clientId, isV5 || header.isCleanSession());
        long impliedExpiry = isV5 || header.isCleanSession() ? 0 : MqttLimits.SESSION_EXPIRY_SECONDS;
        return new ConnectRequest(
                clientId.isEmpty() ? "auto-" + UUID.randomUUID() : clientId,
                clientId.isEmpty(),
                header.isCleanSession(),
                PropertyIds.number(properties, PropertyIds.SESSION_EXPIRY, impliedExpiry),
                (int) Math.min(receiveMaximum, MqttLimits.RECEIVE_MAXIMUM),
                willOf(header, packet.payload()));
    }

    private static void checkClientId(String clientId, boolean mayBeEmpty) {
        TopicNames.requireText("client ID", clientId);
        int bytes = ByteBufUtil.utf8Bytes(clientId);
        if (bytes > MqttLimits.CLIENT_ID_BYTES) {
            throw new MqttException(
                    ReasonCode.CLIENT_IDENTIFIER_NOT_VALID,
                    "client ID of " + bytes + " bytes exceeds the limit of " + MqttLimits.CLIENT_ID_BYTES + " bytes");
        }
        if (bytes == 0 && !mayBeEmpty) {
            throw new MqttException(ReasonCode.CLIENT_IDENTIFIER_NOT_VALID, "a persistent session needs a client ID");
        }
    }

    private static @Nullable Will willOf(MqttConnectVariableHeader header, MqttConnectPayload payload) {
        if (header.willQos() > 2 || (!header.isWillFlag() && (header.willQos() != 0 || header.isWillRetain()))) {
            throw MqttException.malformed("will QoS " + header.willQos() + " or will retain is not allowed here");
        }
        if (!header.isWillFlag()) {
            return null;
        }
        // The decoder drops a topic of more than 32,767 bytes.
        String topic = Objects.requireNonNullElse(payload.willTopic(), "");
        TopicNames.requireName(topic);
        String problem = TopicNames.problem(topic);
        if (!problem.isEmpty()) {
            throw new MqttException(ReasonCode.TOPIC_NAME_INVALID, problem);
        }
        MqttProperties properties = payload.willProperties();
        Will will = new Will(
                new ApplicationMessage(
                        topic,
                        header.willQos(),
                        header.isWillRetain(),
                        MessageProperties.of(properties),
                        0,
                        payload.willMessageInBytes()),
                PropertyIds.number(properties, PropertyIds.WILL_DELAY, 0),
                PropertyIds.number(properties, PropertyIds.MESSAGE_EXPIRY, 0));
        if (will.message().hasTimingProperty()) {
            throw new MqttException(
                    ReasonCode.IMPLEMENTATION_SPECIFIC_ERROR,
                    "a will cannot have Nats-Schedule or Nats-TTL; set its will delay or message expiry interval");
        }
        return will;
    }

    long expirySeconds() {
        return Math.min(requestedExpirySeconds, MqttLimits.SESSION_EXPIRY_SECONDS);
    }
}
