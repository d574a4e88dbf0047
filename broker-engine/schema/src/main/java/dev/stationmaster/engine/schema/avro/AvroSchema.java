package dev.stationmaster.engine.schema.avro;

import dev.stationmaster.engine.input.TokenLimit;
import dev.stationmaster.engine.schema.ClientSchema;
import dev.stationmaster.engine.schema.MessageSchema;
import dev.stationmaster.engine.schema.UnreadableException;
import dev.stationmaster.engine.schema.Utf8Payloads;
import dev.stationmaster.engine.schema.Violation;
import java.util.List;
import java.util.Optional;
import org.apache.avro.Schema;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// An Avro schema and its messages, which are JSON text. Avro's binary form does not fit, but can be read.
final class AvroSchema implements MessageSchema {
    private static final JsonMapper JSON = new JsonMapper();

    private final Schema schema;

    AvroSchema(Schema schema) {
        this.schema = schema;
    }

    @Override
    public Optional<Violation> judge(byte[] payload) {
        return Utf8Payloads.check(payload)
                .or(() -> TokenLimit.violation(payload).map(text -> new Violation("size", "", "the message " + text)))
                .or(() -> validateJson(payload));
    }

    private Optional<Violation> validateJson(byte[] payload) {
        try {
            JsonNode message = JSON.readTree(payload);
            Misfit misfit = new MessageWalk(payload.length).check(schema, message);
            return misfit == null ? Optional.empty() : Optional.of(misfit.violation());
        } catch (JacksonException e) {
            return Optional.of(new Violation("type", "", "the message " + Part.problem(e)));
        }
    }

    @Override
    public String readable(byte[] payload) throws UnreadableException {
        return print(payload, LogicalValues.DECODED);
    }

    @Override
    public String searchable(byte[] payload) throws UnreadableException {
        return print(payload, LogicalValues.DECODED_AND_STORED);
    }

    private String print(byte[] payload, LogicalValues logical) throws UnreadableException {
        UnreadableException.checkTokens(TokenLimit.violation(payload));
        Optional<Violation> violation = validateJson(payload);
        if (violation.isEmpty()) {
            return JsonPrinter.print(schema, payload, logical);
        }
        int position = position(payload, violation.get().field());
        JsonNode json = asJson(payload);
        // A number is not proof of JSON: the binary form of 25 is the character 2.
        if (!json.isMissingNode() && !json.isNumber()) {
            throw new UnreadableException(violation.get().text(), position);
        }
        try {
            return BinaryPrinter.print(schema, payload, logical);
        } catch (UnreadableException e) {
            boolean isText = json.isNumber() || (payload.length > 0 && payload[0] == '{');
            throw isText ? new UnreadableException(violation.get().text(), position) : e;
        }
    }

    private static JsonNode asJson(byte[] payload) {
        try {
            return JSON.readTree(payload);
        } catch (JacksonException _) {
            return JSON.missingNode();
        }
    }

    /// Where the text is no JSON any more; else where the field begins, or the last value on the way to it.
    private static int position(byte[] payload, String field) {
        String wanted = "/" + field.replaceAll("^\\[|]", "").replaceAll("[.\\[]", "/") + "/";
        int position = 0;
        try (JsonParser parser = JSON.createParser(payload)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token.isScalarValue() || token.isStructStart()) {
                    if (wanted.startsWith(parser.streamReadContext().pathAsPointer() + "/")) {
                        position = (int) parser.currentTokenLocation().getByteOffset();
                    } else {
                        parser.skipChildren();
                    }
                }
            }
            return position;
        } catch (JacksonException e) {
            TokenStreamLocation place = e.getLocation();
            return place == null ? -1 : (int) place.getByteOffset();
        }
    }

    @Override
    public ClientSchema forClients(String name, int version) {
        return new ClientSchema(new ClientText().write(schema).toString(), "", new byte[0]);
    }

    @Override
    public List<String> messages() {
        return List.of();
    }
}
