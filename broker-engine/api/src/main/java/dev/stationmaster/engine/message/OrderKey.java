package dev.stationmaster.engine.message;

import dev.stationmaster.engine.contract.AmqpProperties;
import dev.stationmaster.engine.contract.filter.FieldPath;
import dev.stationmaster.engine.contract.filter.FilterSyntaxException;
import dev.stationmaster.engine.contract.filter.PayloadField;
import dev.stationmaster.engine.input.InvalidInputException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The part of a message by which a consumer group is ordered. Written as `key`, `subject`, `headers.NAME`, or the path
/// of a JSON field; `body.key` is the field named `key`. Immutable.
public final class OrderKey {
    public static final int TEXT_LENGTH_MAX = 256;

    /// Longer keys are cut and end with their hash.
    public static final int KEY_LENGTH_MAX = 128;

    private static final String KEY_HEADER = "sm-key";
    private static final String BEFORE_TOPIC = ".final.";
    private static final Set<String> WORDS = Set.of("key", "topic", "subject", DeliveryPolicy.OFF);

    public enum Source {
        /// The key, topic or routing key that the publisher set.
        KEY,
        SUBJECT,
        HEADER,
        FIELD
    }

    private final Source source;
    private final String name;
    private final @Nullable PayloadField field;

    private OrderKey(Source source, String name, @Nullable PayloadField field) {
        this.source = source;
        this.name = name;
        this.field = field;
    }

    /// The inverse of [#toString]. `topic` is the same as `key`.
    ///
    /// @throws InvalidInputException if the text names no part of a message
    public static OrderKey parse(String text) {
        if (text.length() > TEXT_LENGTH_MAX) {
            throw new InvalidInputException(
                    "The order key has " + text.length() + " characters; the limit is " + TEXT_LENGTH_MAX);
        }
        String stripped = text.strip();
        if (stripped.equals("key") || stripped.equals("topic")) {
            return new OrderKey(Source.KEY, "", null);
        }
        if (stripped.equals("subject")) {
            return new OrderKey(Source.SUBJECT, "", null);
        }
        for (String prefix : List.of("headers.", "header.")) {
            if (stripped.startsWith(prefix)) {
                return ofHeader(stripped.substring(prefix.length()));
            }
        }
        try {
            FieldPath path = FieldPath.parse(stripped);
            return new OrderKey(Source.FIELD, path.toString(), new PayloadField(path));
        } catch (FilterSyntaxException e) {
            throw new InvalidInputException(
                    "Order key '" + text + "' is not key, subject, headers.NAME or a JSON field: " + e.getMessage(), e);
        }
    }

    private static OrderKey ofHeader(String name) {
        if (name.isEmpty() || !name.chars().allMatch(c -> c > ' ' && c < 0x7f && c != ':')) {
            throw new InvalidInputException(
                    "Order key 'headers." + name + "' must name a header: visible ASCII characters except ':'");
        }
        return new OrderKey(Source.HEADER, name, null);
    }

    public Source source() {
        return source;
    }

    /// The header's name or the field's path; `""` for the other sources.
    public String name() {
        return name;
    }

    /// The key of a stored message; `""` if it has none.
    ///
    /// @param payload is read only for [Source#FIELD]
    public String of(String subject, byte[] headers, byte[] payload) {
        String key = switch (source) {
            case KEY -> ownKey(subject, headers);
            case SUBJECT -> subject;
            case HEADER -> Objects.requireNonNullElse(HeaderBlock.valueIgnoreCase(headers, name), "");
            case FIELD ->
                Objects.requireNonNull(field)
                        .read(payload)
                        .map(OrderKey::wellFormed)
                        .orElse("");
        };
        return shorten(key);
    }

    private static String ownKey(String subject, byte[] headers) {
        String header = HeaderBlock.value(headers, KEY_HEADER);
        if (header != null) {
            return TopicKeys.unescape(header);
        }
        int dot = subject.indexOf('.');
        if (subject.startsWith(BEFORE_TOPIC, dot)) {
            return TopicKeys.fromTokens(subject.substring(dot + BEFORE_TOPIC.length()));
        }
        return AmqpProperties.decode(HeaderBlock.value(headers, AmqpProperties.HEADER))
                .map(AmqpProperties::routingKey)
                .orElse("");
    }

    /// A JSON escape can produce half of a surrogate pair, which would change when the key is stored.
    private static String wellFormed(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
    }

    /// Two keys with the same result are ordered as one, which costs only parallelism.
    private static String shorten(String key) {
        if (key.length() <= KEY_LENGTH_MAX) {
            return key;
        }
        int end = Character.isHighSurrogate(key.charAt(KEY_LENGTH_MAX - 1)) ? KEY_LENGTH_MAX - 1 : KEY_LENGTH_MAX;
        return key.substring(0, end) + "…" + Integer.toHexString(key.hashCode());
    }

    static Optional<OrderKey> parseUnlessOff(@Nullable String text) {
        return text == null || DeliveryPolicy.isOff(text) ? Optional.empty() : Optional.of(parse(text));
    }

    @Override
    public String toString() {
        return switch (source) {
            case KEY -> "key";
            case SUBJECT -> "subject";
            case HEADER -> "headers." + name;
            case FIELD -> WORDS.contains(name) ? "body." + name : name;
        };
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof OrderKey key && source == key.source && name.equals(key.name);
    }

    @Override
    public int hashCode() {
        return Objects.hash(source, name);
    }
}
