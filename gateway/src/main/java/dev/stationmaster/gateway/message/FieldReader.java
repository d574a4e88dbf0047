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

    public FieldReader(MessageSchemas schemas, StationsReply.Station station) {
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
                                term.schema(),
                                term.version(),
                                "the payload is truncated; open the full message to decode it"));
    }

    public Optional<PayloadFields> of(long storedNanos, byte[] payload) {
        return term(storedNanos).map(term -> read(term, payload));
    }

    /// What a text search looks at: the decoded fields if there are any, else the payload.
    ///
    /// @throws Refusal `UNAVAILABLE` while the schema cannot be loaded: to find nothing would be a wrong answer
    byte[] searchedText(StoredMessage message) {
        return searched(message, MessageSchema::readable);
    }

    /// The same for comparisons of fields; see [MessageSchema#searchable].
    byte[] searchedFields(StoredMessage message) {
        return searched(message, MessageSchema::searchable);
    }

    private interface Decoder {
        String decode(MessageSchema schema, byte[] payload) throws UnreadableException;
    }

    private byte[] searched(StoredMessage message, Decoder decoder) {
        Optional<SchemaTerm> term = term(message.stored().storedNanos());
        try {
            return term.isEmpty()
                    ? message.payload()
                    : decoder.decode(schema(term.get()), message.payload()).getBytes(StandardCharsets.UTF_8);
        } catch (UnreadableException _) {
            return message.payload();
        } catch (Refusal e) {
            if (e.kind() == Refusal.Kind.UNAVAILABLE) {
                throw e;
            }
            return message.payload();
        }
    }

    private Optional<SchemaTerm> term(long storedNanos) {
        return terms.stream().filter(term -> term.covers(storedNanos)).findFirst();
    }

    private PayloadFields read(SchemaTerm term, byte[] payload) {
        try {
            return read(schema(term), term.schema(), term.version(), payload);
        } catch (Refusal e) {
            return PayloadFields.unread(term.schema(), term.version(), e.text());
        }
    }

    private MessageSchema schema(SchemaTerm term) {
        Refusal refusal = missing.get(term);
        if (refusal != null) {
            throw refusal;
        }
        try {
            return schemas.of(term);
        } catch (Refusal e) {
            missing.put(term, e);
            throw e;
        }
    }
}
