package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.message.HeaderBlock.Header;
import dev.stationmaster.engine.stationclient.MessageHeaders;
import dev.stationmaster.engine.stationclient.Publication;
import dev.stationmaster.engine.stationclient.StationMessage;
import dev.stationmaster.engine.stationclient.TimingProperties;
import dev.stationmaster.engine.stationclient.TopicAddress;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// A message as MQTT clients see it, and its conversion to and from a station's message. Stored as JSON in wills and
/// retained messages.
///
/// User properties become headers. The rest goes into [Publication#properties] as `version:u8 | flags:u8 | properties
/// in MQTT's encoding`, which is left out for a plain message of QoS 1. The flags hold the QoS in bits 0 and 1, retain
/// in bit 2, and in bit 3 that the user properties are there too, because the headers do not reproduce them.
///
/// @param expiresAtMillis since 1970; 0 for never
record ApplicationMessage(
        String topic, int qos, boolean retain, MessageProperties properties, long expiresAtMillis, byte[] payload) {
    static final String PROTOCOL = "mqtt";

    /// Begins the message IDs that the server assigns, which subscribers are not shown.
    static final String ID_PREFIX = "mqtt:";

    private static final String ID_HEADER = "msg-id";
    private static final String CONTENT_TYPE_HEADER = "content-type";
    private static final int FORMAT_VERSION = 1;
    private static final int QOS_BITS = 0b11;
    private static final int RETAIN_BIT = 0b100;
    private static final int USER_PROPERTIES_BIT = 0b1000;
    private static final byte[] EMPTY = new byte[0];

    /// @param expirySeconds 0 for never
    static long expiryTime(long expirySeconds) {
        return expirySeconds == 0 ? 0 : System.currentTimeMillis() + TimeUnit.SECONDS.toMillis(expirySeconds);
    }

    /// A message of another protocol has QoS 1.
    ///
    /// @param readsHeaders false if the client cannot receive user properties anyway
    static ApplicationMessage of(StationMessage stored, boolean readsHeaders) {
        byte[] encoded = stored.properties(PROTOCOL).orElse(EMPTY);
        boolean isKnown = encoded.length >= 2 && encoded[0] == FORMAT_VERSION;
        int flags = isKnown ? encoded[1] : 1;
        MessageProperties properties = isKnown && encoded.length > 2
                ? MessageProperties.read(ByteBuffer.wrap(encoded, 2, encoded.length - 2))
                        .orElse(MessageProperties.NONE)
                : MessageProperties.NONE;
        if (readsHeaders && (flags & USER_PROPERTIES_BIT) == 0) {
            List<Header> headers = stored.headers();
            headers.removeIf(header -> !MessageProperties.isUserProperty(header)
                    || (header.name().equals(ID_HEADER) && header.value().startsWith(ID_PREFIX)));
            properties = properties.withUser(headers);
        }
        return new ApplicationMessage(
                stored.address().topic(),
                Math.min(flags & QOS_BITS, 2),
                (flags & RETAIN_BIT) != 0,
                properties,
                stored.expiresAtMillis(),
                stored.payload());
    }

    /// @param messageId `""` for none; the publisher's own `msg-id` takes precedence
    Publication toPublication(TopicAddress address, String messageId, boolean awaitsDeadLetter) {
        List<Header> headers = properties.user();
        boolean headersSuffice = true;
        boolean hasOwnId = false;
        for (Header header : headers) {
            headersSuffice &=
                    MessageHeaders.isAllowed(header.name(), header.value()) || TimingProperties.isTiming(header.name());
            hasOwnId |= header.name().equals(ID_HEADER);
        }
        String contentType = properties.contentType();
        if (contentType != null) {
            headers = new ArrayList<>(headers);
            headers.add(new Header(CONTENT_TYPE_HEADER, contentType));
            headersSuffice = false;
        }
        return new Publication(
                address.station(),
                address.key(),
                true,
                headers,
                encode(headersSuffice),
                payload,
                hasOwnId ? "" : messageId,
                expiresAtMillis,
                awaitsDeadLetter);
    }

    private byte[] encode(boolean headersSuffice) {
        MessageProperties typed = properties.user().isEmpty()
                ? properties
                : properties.withUser(properties.user().stream()
                        .filter(pair -> !headersSuffice && !TimingProperties.isTiming(pair.name()))
                        .toList());
        int flags = qos | (retain ? RETAIN_BIT : 0) | (headersSuffice ? 0 : USER_PROPERTIES_BIT);
        int size = typed.size();
        if (flags == 1 && size == 0) {
            return EMPTY;
        }
        byte[] encoded = new byte[2 + size];
        typed.write(Unpooled.wrappedBuffer(encoded)
                .clear()
                .writeByte(FORMAT_VERSION)
                .writeByte(flags));
        return encoded;
    }

    boolean hasTimingProperty() {
        return TimingProperties.isAnyIn(properties.user());
    }

    ApplicationMessage withExpiry(long timeMillis) {
        return new ApplicationMessage(topic, qos, retain, properties, timeMillis, payload);
    }

    ApplicationMessage withPayload(byte[] bytes) {
        return new ApplicationMessage(topic, qos, retain, properties, expiresAtMillis, bytes);
    }
}
