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
/// @param isBridge whether it is another broker, which must not get its own messages back
record ConnectRequest(
        String clientId,
        boolean isIdAssigned,
        boolean isCleanStart,
        long requestedExpirySeconds,
        int receiveMaximum,
        @Nullable Will will,
        int level,
        boolean isBridge) {
    static final int LEVEL_V31 = 3;
    static final int LEVEL_V5 = 5;

    /// @param inflightMax the Receive Maximum of versions that have none
    /// @throws MqttException if it is refused
    static ConnectRequest of(MqttConnectMessage packet, boolean isBridge, int inflightMax) {
        MqttConnectVariableHeader header = packet.variableHeader();

        boolean isV5 = header.version() == LEVEL_V5;
        MqttProperties properties = header.properties();
        if (properties.getProperty(PropertyIds.AUTHENTICATION_METHOD) != null) {
            throw new MqttException(
                    ReasonCode.BAD_AUTHENTICATION_METHOD,
                    "enhanced authentication is not supported; use a user name and a password");
        }
        long receiveMaximum = PropertyIds.number(
                properties, PropertyIds.RECEIVE_MAXIMUM, isV5 ? MqttLimits.RECEIVE_MAXIMUM : inflightMax);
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
                willOf(header, packet.payload()),
                header.version(),
                isBridge);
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
        if (TopicNames.isReserved(topic)) {
            throw new MqttException(ReasonCode.NOT_AUTHORIZED, "topic " + topic + " is reserved for the broker");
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

    String versionName() {
        return level == LEVEL_V5 ? "5" : level == LEVEL_V31 ? "3.1" : "3.1.1";
    }

    long expirySeconds() {
        return Math.min(requestedExpirySeconds, MqttLimits.SESSION_EXPIRY_SECONDS);
    }
}
