package dev.stationmaster.desktop.traffic;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// A message as the user entered it. Also the JSON form of a saved message, in which any field may be absent.
///
/// @param key the partition key; `""` for none, like `messageId` and `subject`
/// @param partition 0 to let the gateway choose
/// @param subject only for a NATS stream
/// @param topic an MQTT topic, which replaces the station, `key` and `partition`
/// @param retain only with a topic
public record MessageDraft(
        String text,
        Map<String, String> headers,
        String key,
        String messageId,
        int partition,
        String subject,
        String topic,
        boolean retain) {

    public MessageDraft {
        text = Objects.requireNonNullElse(text, "");
        headers = Collections.unmodifiableMap(new LinkedHashMap<>(Objects.requireNonNullElse(headers, Map.of())));
        key = Objects.requireNonNullElse(key, "");
        messageId = Objects.requireNonNullElse(messageId, "");
        subject = Objects.requireNonNullElse(subject, "");
        topic = Objects.requireNonNullElse(topic, "");
    }

    /// Without a topic.
    public MessageDraft(
            String text, Map<String, String> headers, String key, String messageId, int partition, String subject) {
        this(text, headers, key, messageId, partition, subject, "", false);
    }

    /// A message that has only a payload.
    public static MessageDraft of(String text) {
        return new MessageDraft(text, Map.of(), "", "", 0, "");
    }

    /// Every text besides the payload and the header names.
    public Stream<String> attributes() {
        return Stream.concat(Stream.of(key, messageId, subject, topic), headers.values().stream());
    }

    /// Applies `change` to the payload and to each of the [#attributes].
    MessageDraft map(UnaryOperator<String> change) {
        Map<String, String> changed = new LinkedHashMap<>(headers);
        changed.replaceAll((_, value) -> change.apply(value));
        return new MessageDraft(
                change.apply(text),
                changed,
                change.apply(key),
                change.apply(messageId),
                partition,
                change.apply(subject),
                change.apply(topic),
                retain);
    }
}
