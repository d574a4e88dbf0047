package dev.stationmaster.engine.contract.filter;

import dev.stationmaster.engine.contract.AmqpProperties;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The values of one message's fields; its payload is taken apart once, when it is first asked for.
final class Facts {
    private final Candidate message;
    private final BodyFields body;
    private @Nullable List<List<Value>> bodyValues;
    private @Nullable List<Value> textValues;
    private @Nullable AmqpProperties amqp;
    private boolean isAmqpDecoded;

    Facts(Candidate message, BodyFields body) {
        this.message = message;
        this.body = body;
    }

    /// Every value that the field has; none where it is not there.
    List<Value> of(Field field) {
        return switch (field.kind()) {
            case SEQUENCE -> List.of(Value.of(message.sequence()));
            case TIME -> List.of(Value.of(message.storedNanos()));
            case SIZE -> List.of(Value.of(message.size()));
            case PRODUCER ->
                message.header(Candidate.PRODUCER).stream()
                        .map(name -> Value.of(name.toLowerCase(Locale.ROOT)))
                        .toList();
            case SUBJECT -> List.of(Value.of(message.subject()));
            case TEXT -> text();
            case CONTENT -> content();
            case DISPOSITION ->
                message.disposition(field.path().getFirst()).stream()
                        .map(Value::of)
                        .toList();
            case HEADER -> header(field.path().getFirst());
            case BODY -> body(field);
        };
    }

    /// AMQP's properties and its headers that are not text are no plain headers.
    private List<Value> header(String name) {
        if (name.equals(MessageFilter.TOPIC_HEADER) && message.topic().isPresent()) {
            return List.of(Value.of(message.topic().orElseThrow()));
        }
        List<String> plain = message.header(name);
        if (!plain.isEmpty()) {
            return plain.stream().map(Value::of).toList();
        }
        if (!isAmqpDecoded) {
            amqp = message.amqp().orElse(null);
            isAmqpDecoded = true;
        }
        return amqp == null
                ? List.of()
                : amqp.find(name).stream().map(Value::ofJson).toList();
    }

    private List<Value> content() {
        List<Value> values = new ArrayList<>(text());
        message.forEachHeader((name, value) ->
                SearchedHeaders.valuesOf(name, value).map(Value::of).forEach(values::add));
        return values;
    }

    /// The payload as it is and, if it is JSON with escapes, as it is meant.
    private List<Value> text() {
        List<Value> values = textValues;
        if (values == null) {
            byte[] payload = message.payload();
            String text = new String(payload, StandardCharsets.UTF_8);
            boolean hasEscapes = text.contains("\\") && (text.startsWith("\"") || BodyFields.beginsLikeJson(payload));
            values = hasEscapes ? List.of(Value.of(text), Value.of(JsonEscapes.decode(text))) : List.of(Value.of(text));
            textValues = values;
        }
        return values;
    }

    private List<Value> body(Field field) {
        List<List<Value>> values = bodyValues;
        if (values == null) {
            values = body.of(message.fields());
            bodyValues = values;
        }
        return values.get(body.number(field));
    }
}
