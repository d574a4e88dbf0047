package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.message.HeaderBlock.Header;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.mqtt.MqttProperties;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The properties that travel unchanged from publisher to subscriber. Stored as JSON in wills and retained messages.
///
/// @param utf8 the payload format indicator
record MessageProperties(
        boolean utf8,
        @Nullable String contentType,
        @Nullable String responseTopic,
        byte @Nullable [] correlationData,
        List<Header> user) {
    private static final String ID_PROPERTY = "msg-id";

    static final MessageProperties NONE = new MessageProperties(false, null, null, null, List.of());

    /// @throws MqttException if a value is not allowed
    static MessageProperties of(MqttProperties decoded) {
        if (decoded.isEmpty()) {
            return NONE;
        }
        long format = PropertyIds.number(decoded, PropertyIds.PAYLOAD_FORMAT, 0);
        if (format > 1) {
            throw MqttException.protocolError("payload format indicator is " + format + ", but must be 0 or 1");
        }
        List<Header> user = new ArrayList<>();
        if (decoded.getProperty(PropertyIds.USER_PROPERTY) instanceof MqttProperties.UserProperties pairs) {
            pairs.value().forEach(pair -> user.add(new Header(pair.key, pair.value)));
        }
        MessageProperties properties = new MessageProperties(
                format == 1,
                PropertyIds.text(decoded, PropertyIds.CONTENT_TYPE),
                PropertyIds.text(decoded, PropertyIds.RESPONSE_TOPIC),
                decoded.getProperty(PropertyIds.CORRELATION_DATA) instanceof MqttProperties.BinaryProperty data
                        ? data.value()
                        : null,
                user);
        if (!properties.isValid()) {
            throw MqttException.protocolError("a property contains U+0000, or the response topic is not a topic name");
        }
        for (Header pair : user) {
            if (pair.name().equalsIgnoreCase(ID_PROPERTY)) {
                // The decoder replaces invalid bytes, which would make different IDs equal.
                TopicNames.requireText("the user property " + ID_PROPERTY, pair.value());
            }
        }
        return properties;
    }

    /// Reads what [#write] wrote. Empty for anything else, since any NATS client can set the header that holds it.
    static Optional<MessageProperties> read(ByteBuffer in) {
        boolean utf8 = false;
        String contentType = null;
        String responseTopic = null;
        byte[] correlationData = null;
        List<Header> user = new ArrayList<>();
        try {
            while (in.hasRemaining()) {
                switch (in.get()) {
                    case PropertyIds.PAYLOAD_FORMAT -> utf8 = in.get() == 1;
                    case PropertyIds.CONTENT_TYPE -> contentType = readString(in);
                    case PropertyIds.RESPONSE_TOPIC -> responseTopic = readString(in);
                    case PropertyIds.CORRELATION_DATA -> correlationData = readBinary(in);
                    case PropertyIds.USER_PROPERTY -> user.add(new Header(readString(in), readString(in)));
                    // A later release appends what it adds.
                    default -> in.position(in.limit());
                }
            }
        } catch (BufferUnderflowException _) {
            return Optional.empty();
        }
        return Optional.of(new MessageProperties(utf8, contentType, responseTopic, correlationData, user))
                .filter(MessageProperties::isValid);
    }

    private static String readString(ByteBuffer in) {
        return new String(readBinary(in), StandardCharsets.UTF_8);
    }

    private static byte[] readBinary(ByteBuffer in) {
        byte[] bytes = new byte[Short.toUnsignedInt(in.getShort())];
        in.get(bytes);
        return bytes;
    }

    private boolean isValid() {
        return (contentType == null || MqttWire.isString(contentType))
                && (responseTopic == null || (MqttWire.isString(responseTopic) && TopicNames.isName(responseTopic)))
                && user.stream().allMatch(MessageProperties::isUserProperty);
    }

    static boolean isUserProperty(Header header) {
        return MqttWire.isString(header.name()) && MqttWire.isString(header.value());
    }

    MessageProperties withUser(List<Header> pairs) {
        return new MessageProperties(utf8, contentType, responseTopic, correlationData, pairs);
    }

    /// The bytes that [#write] writes.
    int size() {
        int size = (utf8 ? 2 : 0)
                + (contentType == null ? 0 : 1 + MqttWire.stringSize(contentType))
                + (responseTopic == null ? 0 : 1 + MqttWire.stringSize(responseTopic))
                + (correlationData == null ? 0 : 3 + correlationData.length);
        for (Header pair : user) {
            size += 1 + MqttWire.stringSize(pair.name()) + MqttWire.stringSize(pair.value());
        }
        return size;
    }

    /// In MQTT's encoding, without the length in front.
    void write(ByteBuf out) {
        if (utf8) {
            out.writeByte(PropertyIds.PAYLOAD_FORMAT).writeByte(1);
        }
        if (contentType != null) {
            MqttWire.writeString(out.writeByte(PropertyIds.CONTENT_TYPE), contentType);
        }
        if (responseTopic != null) {
            MqttWire.writeString(out.writeByte(PropertyIds.RESPONSE_TOPIC), responseTopic);
        }
        if (correlationData != null) {
            out.writeByte(PropertyIds.CORRELATION_DATA)
                    .writeShort(correlationData.length)
                    .writeBytes(correlationData);
        }
        for (Header pair : user) {
            MqttWire.writeString(out.writeByte(PropertyIds.USER_PROPERTY), pair.name());
            MqttWire.writeString(out, pair.value());
        }
    }
}
