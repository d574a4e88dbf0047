package dev.stationmaster.gateway.message;

import dev.stationmaster.engine.contract.SchemaTerm;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.schema.MessageSchema;
import dev.stationmaster.engine.schema.UnreadableException;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.PayloadFields;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Reads the Protobuf and Avro of one station, each message by the version that was in force when it was stored. Made
/// for one call: a version that can not be had is not asked for again. Thread-safe.
public final class FieldReader {
    private final MessageSchemas schemas;
    private final List<SchemaTerm> terms;
    private final Map<SchemaTerm, Refusal> missing = new ConcurrentHashMap<>();

    FieldReader(MessageSchemas schemas, StationsReply.Station station) {
        this.schemas = schemas;
        terms = station.terms().stream()
                .filter(term -> PayloadFields.isNeededBy(term.kind()))
                .toList();
    }

    /// The fields, or where the payload does not fit.
    public static PayloadFields read(MessageSchema schema, String name, int version, byte[] payload) {
        List<String> messages = name.isEmpty() ? schema.messages() : List.of();
        try {
            return new PayloadFields(name, version, messages, schema.readable(payload), "", null);
        } catch (UnreadableException e) {
            return new PayloadFields(
                    name,
                    version,
                    messages,
                    null,
                    String.valueOf(e.getMessage()),
                    e.position() < 0 ? null : e.position());
        }
    }

    /// Whether any message of the station may have such fields.
    boolean isNeeded() {
        return !terms.isEmpty();
    }

    Optional<PayloadFields> of(StoredMessage message) {
        return term(message.stored().storedNanos())
                .map(term -> message.isWhole()
                        ? read(term, message.payload())
                        : PayloadFields.unread(
                                term.schema(), term.version(), "it takes the whole message to read its fields"));
    }

    Optional<PayloadFields> of(long storedNanos, byte[] payload) {
        return term(storedNanos).map(term -> read(term, payload));
    }

    /// What a filter looks at: the fields where there are some, else the payload.
    ///
    /// @throws Refusal `UNAVAILABLE` while the schema can not be had: to find nothing would be a wrong answer
    byte[] searched(StoredMessage message) {
        Optional<String> json = of(message).map(PayloadFields::json);
        for (Refusal refusal : missing.values()) {
            if (refusal.kind() == Refusal.Kind.UNAVAILABLE) {
                throw refusal;
            }
        }
        return json.map(text -> text.getBytes(StandardCharsets.UTF_8)).orElse(message.payload());
    }

    private Optional<SchemaTerm> term(long storedNanos) {
        return terms.stream().filter(term -> term.covers(storedNanos)).findFirst();
    }

    private PayloadFields read(SchemaTerm term, byte[] payload) {
        Refusal refusal = missing.get(term);
        if (refusal == null) {
            try {
                return read(schemas.of(term), term.schema(), term.version(), payload);
            } catch (Refusal e) {
                missing.put(term, e);
                refusal = e;
            }
        }
        return PayloadFields.unread(term.schema(), term.version(), refusal.text());
    }
}
