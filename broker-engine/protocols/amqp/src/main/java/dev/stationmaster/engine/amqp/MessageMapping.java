package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.amqpcodec.Envelope;
import dev.stationmaster.engine.amqpcodec.FieldTable;
import dev.stationmaster.engine.amqpcodec.FieldValue;
import dev.stationmaster.engine.amqpcodec.MessageProperties;
import dev.stationmaster.engine.amqpcodec.MessageProperties.Property;
import dev.stationmaster.engine.amqpcodec.WireFormat;
import dev.stationmaster.engine.message.HeaderBlock.Header;
import dev.stationmaster.engine.stationclient.MessageHeaders;
import dev.stationmaster.engine.stationclient.StationMessage;
import dev.stationmaster.engine.stationclient.TimingProperties;
import dev.stationmaster.engine.stationclient.TopicAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Converts between AMQP's properties and the plain headers that the other protocols see.
final class MessageMapping {
    /// Holds the topic in a queue's copy of a message that another protocol published.
    static final String TOPIC_HEADER = MessageHeaders.COPIED_TOPIC;

    private static final List<Mapped> MAPPED = List.of(
            new Mapped(Property.CONTENT_TYPE, "content-type"),
            new Mapped(Property.CONTENT_ENCODING, "content-encoding"),
            new Mapped(Property.CORRELATION_ID, "correlation-id"),
            new Mapped(Property.MESSAGE_ID, "message-id"),
            new Mapped(Property.REPLY_TO, "reply-to"),
            new Mapped(Property.TYPE, "type"),
            new Mapped(Property.APP_ID, "app-id"));

    private record Mapped(Property property, String header) {}

    private MessageMapping() {}

    /// The header fields that ask for a schedule or TTL. One that is not text is passed on too, to be read or refused.
    static List<Header> timingHeaders(MessageProperties properties) {
        List<Header> headers = new ArrayList<>(0);
        properties.headers().fields().forEach((name, value) -> {
            if (TimingProperties.isTiming(name)) {
                headers.add(new Header(name, value.text().orElseGet(value::toString)));
            }
        });
        return headers;
    }

    static MessageProperties withoutTiming(MessageProperties properties) {
        FieldTable kept = properties.headers();
        for (Header header : timingHeaders(properties)) {
            kept = kept.without(header.name());
        }
        return properties.withHeaders(kept);
    }

    /// The properties and header fields that are text, without [#timingHeaders].
    static List<Header> plainHeaders(MessageProperties properties) {
        List<Header> headers = new ArrayList<>(0);
        for (Mapped mapped : MAPPED) {
            if (properties.has(mapped.property())) {
                properties.text(mapped.property()).ifPresent(text -> headers.add(new Header(mapped.header(), text)));
            }
        }
        properties.headers().fields().forEach((name, value) -> {
            if (!TimingProperties.isTiming(name)) {
                value.text().ifPresent(text -> headers.add(new Header(name, text)));
            }
        });
        PlainHeaders.trim(headers, properties);
        return headers;
    }

    /// What an AMQP publisher sent, or else the closest to what another protocol stored.
    static Envelope envelopeOf(StationMessage message, Queue queue) {
        return envelopeOf(
                message, queue.address().isGroupOnly() ? message.station() : VirtualHost.localName(queue.name()));
    }

    /// @param routingKey for a message that has neither one nor a topic
    static Envelope envelopeOf(StationMessage message, String routingKey) {
        return message.properties(AmqpServer.PROTOCOL)
                .flatMap(Envelope::decode)
                .orElseGet(() -> convert(message, routingKey));
    }

    private static Envelope convert(StationMessage message, String routingKey) {
        TopicAddress address = message.address();
        Optional<String> topic = address.key().map(_ -> address.topic());
        MessageProperties properties = MessageProperties.NONE;
        Map<String, FieldValue> fields = new LinkedHashMap<>();
        for (Header header : message.headers()) {
            Property property = propertyOf(header);
            if (header.name().equals(TOPIC_HEADER)) {
                topic = Optional.of(header.value());
            } else if (property != null && !properties.has(property)) {
                properties = properties.withText(property, header.value());
            } else if (WireFormat.isShort(header.name())) {
                fields.putIfAbsent(header.name(), FieldValue.of(header.value()));
            }
        }
        if (!fields.isEmpty()) {
            properties = properties.withHeaders(new FieldTable(fields));
        }
        return topic.isPresent()
                ? new Envelope(Exchange.TOPICS, WireFormat.shortened(routingKeyOf(topic.get())), properties)
                : new Envelope("", routingKey, properties);
    }

    private static @Nullable Property propertyOf(Header header) {
        for (Mapped mapped : MAPPED) {
            if (mapped.header().equalsIgnoreCase(header.name()) && WireFormat.isShort(header.value())) {
                return mapped.property();
            }
        }
        return null;
    }

    static String routingKeyOf(String topic) {
        return topic.replace('/', '.');
    }

    /// Empty if MQTT does not allow the result as the topic of a message.
    static Optional<String> topicOf(String routingKey) {
        boolean isValid = !routingKey.isEmpty()
                && routingKey.charAt(0) != '$'
                && routingKey.chars().noneMatch(c -> c == '+' || c == '#' || c == 0);
        return isValid ? Optional.of(routingKey.replace('.', '/')) : Optional.empty();
    }
}
