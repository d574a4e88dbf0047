package dev.stationmaster.engine.contract.filter;

import java.util.Optional;
import java.util.stream.Stream;

/// Reads one field of JSON payloads, without building a tree. Immutable.
public final class PayloadField {
    private final BodyFields fields;

    public PayloadField(FieldPath path) {
        this.fields = new BodyFields(Stream.of(new Field(Field.Kind.BODY, path.steps())));
    }

    /// The field's first string, number or boolean, as text. Empty if it has none, or the payload is not JSON.
    public Optional<String> read(byte[] payload) {
        for (Value value : fields.of(payload).getFirst()) {
            if (value.hasContent()) {
                return Optional.of(value.text());
            }
        }
        return Optional.empty();
    }
}
