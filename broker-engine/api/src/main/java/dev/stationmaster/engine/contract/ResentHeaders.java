package dev.stationmaster.engine.contract;

import dev.stationmaster.engine.amqpcodec.FieldValue;
import dev.stationmaster.engine.message.QueuePolicy;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/// Prepares the headers of a stored message for sending it again.
///
/// AMQP consumers get only what the header [AmqpProperties#HEADER] holds, and other consumers only the plain headers,
/// among which are copies of the AMQP message's text. These methods apply a change to both. They throw
/// `InvalidInputException` for a name or value that AMQP cannot represent.
public final class ResentHeaders {
    /// The time at which the original expires, which would also end the new message.
    private static final String EXPIRES = "sm-expires";

    /// Beside a longer `sm-amqp` the copies may not fit, so the absence of one does not mean that the user removed it.
    private static final int COPIED_LENGTH_MAX = 32 * 1024;

    private ResentHeaders() {}

    /// The headers with which a message of another AMQP broker is stored.
    ///
    /// @param properties JSON values by the names of [AmqpProperties#properties], and `headers`.
    ///     The timestamp is in seconds
    public static List<Map.Entry<String, String>> ofAmqp(
            String exchange, String routingKey, Map<String, @Nullable Object> properties) {
        AmqpEnvelope envelope = AmqpEnvelope.of(exchange, routingKey, properties);
        List<Map.Entry<String, String>> headers = new ArrayList<>();
        copied(envelope).stream()
                .sorted()
                .forEach(name -> textOf(envelope, name).ifPresent(text -> headers.add(Map.entry(name, text))));
        if (envelope.priority() > 0) {
            headers.add(Map.entry(QueuePolicy.PRIORITY_HEADER, Integer.toString(envelope.priority())));
        }
        headers.add(Map.entry(AmqpProperties.HEADER, envelope.encode()));
        return headers;
    }

    /// Changes the AMQP properties to match the plain headers, which a user may have edited.
    ///
    /// A text header or property without its plain copy is removed. The other AMQP headers, see [#uncopied], stay
    /// unless a plain header names them: an empty value removes one, and any other replaces its value.
    public static List<Map.Entry<String, String>> reconcile(List<Map.Entry<String, String>> headers) {
        AmqpEnvelope envelope = envelope(headers).orElse(null);
        if (envelope == null) {
            return withoutExpiry(headers);
        }
        Map<String, String> given = new LinkedHashMap<>();
        headers.forEach(header -> given.putIfAbsent(header.getKey(), header.getValue()));
        Map<String, String> uncopied = uncopied(envelope);
        copied(envelope).stream().filter(name -> !given.containsKey(name)).forEach(envelope::remove);
        Set<String> amqpOnly = new HashSet<>();
        given.forEach((name, text) -> {
            if (isInternal(name)) {
                return;
            }
            if (!uncopied.containsKey(name)) {
                envelope.set(name, text);
                return;
            }
            if (text.isEmpty()) {
                envelope.remove(name);
            } else if (!text.equals(uncopied.get(name))) {
                envelope.set(name, parse(text, envelope.headers().get(name)));
            }
            if (!hasText(envelope, name, text)) {
                amqpOnly.add(name);
            }
        });
        List<Map.Entry<String, String>> result = withoutExpiry(headers);
        result.removeIf(header -> amqpOnly.contains(header.getKey()));
        return withEnvelope(result, envelope);
    }

    /// Applies edits in order. Without edits, only the original's time of expiry is removed.
    public static List<Map.Entry<String, String>> edit(
            List<Map.Entry<String, String>> headers, List<HeaderEdit> edits) {
        List<Map.Entry<String, String>> result = withoutExpiry(headers);
        AmqpEnvelope envelope = edits.isEmpty() ? null : envelope(headers).orElse(null);
        for (HeaderEdit edit : edits) {
            String name = edit.name();
            if (edit.json() == null) {
                result.removeIf(header -> header.getKey().equals(name));
                if (envelope != null) {
                    envelope.remove(name);
                }
                continue;
            }
            Object value = edit.value();
            String text = value instanceof String string ? string : AmqpProperties.text(value);
            if (envelope != null) {
                envelope.set(name, value);
            }
            int at = result.stream().map(Map.Entry::getKey).toList().indexOf(name);
            result.removeIf(header -> header.getKey().equals(name));
            if (envelope == null || hasText(envelope, name, text)) {
                result.add(at < 0 ? result.size() : at, Map.entry(name, text));
            }
        }
        return envelope == null ? result : withEnvelope(result, envelope);
    }

    /// The AMQP headers that may have no plain copy, such as numbers and tables, each as one line that a user can edit.
    ///
    /// @param amqpHeader the value of [AmqpProperties#HEADER]
    public static Map<String, String> uncopied(String amqpHeader) {
        return AmqpEnvelope.decode(amqpHeader).map(ResentHeaders::uncopied).orElse(Map.of());
    }

    private static Map<String, String> uncopied(AmqpEnvelope envelope) {
        Set<String> copied = copied(envelope);
        Map<String, String> lines = new LinkedHashMap<>();
        envelope.headers().forEach((name, value) -> {
            if (isName(name) && !isInternal(name) && !envelope.isProperty(name) && !copied.contains(name)) {
                lines.put(name, AmqpProperties.text(AmqpJson.toJson(value)));
            }
        });
        return lines;
    }

    private static Set<String> copied(AmqpEnvelope envelope) {
        if (envelope.encode().length() > COPIED_LENGTH_MAX) {
            return Set.of();
        }
        return Stream.concat(
                        AmqpEnvelope.COPIED_PROPERTIES.stream().filter(name -> isCopied(name, envelope.property(name))),
                        envelope.headers().entrySet().stream()
                                .filter(header -> isCopied(
                                        header.getKey(), header.getValue().text()))
                                .map(Map.Entry::getKey))
                .collect(Collectors.toSet());
    }

    private static boolean isCopied(String name, Optional<String> value) {
        return isName(name)
                && !isInternal(name)
                && value.filter(AmqpProperties::isPlain).isPresent();
    }

    private static boolean hasText(AmqpEnvelope envelope, String name, String text) {
        return textOf(envelope, name).equals(Optional.of(text));
    }

    private static Optional<String> textOf(AmqpEnvelope envelope, String name) {
        return envelope.property(name)
                .or(() -> Optional.ofNullable(envelope.headers().get(name)).flatMap(FieldValue::text));
    }

    /// A line is JSON unless the previous value was shown as plain text.
    private static @Nullable Object parse(String line, @Nullable FieldValue previous) {
        if (previous != null
                && AmqpJson.toJson(previous) instanceof String text
                && text.equals(AmqpProperties.text(text))) {
            return line;
        }
        try {
            return JsonMapper.shared().readValue(line, Object.class);
        } catch (JacksonException _) {
            return line;
        }
    }

    static boolean isName(String name) {
        return !name.isEmpty() && name.chars().allMatch(c -> c > ' ' && c < 0x7f && c != ':');
    }

    static boolean isInternal(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        return lower.equals("msg-id") || Stream.of("sm-", "nats-", "$memphis").anyMatch(lower::startsWith);
    }

    private static Optional<AmqpEnvelope> envelope(List<Map.Entry<String, String>> headers) {
        return headers.stream()
                .filter(header -> header.getKey().equals(AmqpProperties.HEADER))
                .findFirst()
                .flatMap(header -> AmqpEnvelope.decode(header.getValue()));
    }

    private static List<Map.Entry<String, String>> withEnvelope(
            List<Map.Entry<String, String>> headers, AmqpEnvelope envelope) {
        headers.replaceAll(header -> header.getKey().equals(AmqpProperties.HEADER)
                ? Map.entry(AmqpProperties.HEADER, envelope.encode())
                : header);
        return headers;
    }

    private static List<Map.Entry<String, String>> withoutExpiry(List<Map.Entry<String, String>> headers) {
        List<Map.Entry<String, String>> kept = new ArrayList<>(headers);
        kept.removeIf(header -> header.getKey().equals(EXPIRES));
        return kept;
    }
}
