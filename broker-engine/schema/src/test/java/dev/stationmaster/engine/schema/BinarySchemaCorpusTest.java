package dev.stationmaster.engine.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Protobuf and Avro schemas as people write them, each with its verdict, and pairs of their versions.
class BinarySchemaCorpusTest {
    private static final JsonMapper JSON = new JsonMapper();

    /// One schema of the corpus.
    record Case(JsonNode entry) {
        SchemaText schema() throws IOException {
            return SchemaText.of(kind(), text(entry.get("file").stringValue()));
        }

        SchemaKind kind() {
            return SchemaKind.of(entry.get("type").stringValue()).orElseThrow();
        }

        List<JsonNode> messages(String verdict) {
            return entry.path(verdict).valueStream().toList();
        }

        byte[] payload(JsonNode message) {
            return kind() == SchemaKind.PROTOBUF
                    ? HexFormat.of().parseHex(message.get("hex").stringValue())
                    : message.toString().getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public String toString() {
            return (entry.has("id") ? entry.get("id") : entry.get("name")).stringValue();
        }
    }

    static Stream<Case> legal() {
        return schemas().filter(each -> each.entry.get("valid").booleanValue());
    }

    static Stream<Case> faulty() {
        return schemas().filter(each -> !each.entry.get("valid").booleanValue());
    }

    static Stream<Case> pairs() {
        return corpus("pairs");
    }

    private static Stream<Case> schemas() {
        return corpus("schemas");
    }

    private static Stream<Case> corpus(String part) {
        return Stream.of("protobuf", "avro")
                .flatMap(kind ->
                        JSON.readTree(text(kind + "-corpus.json")).get(part).valueStream())
                .map(Case::new);
    }

    static String text(String file) {
        try (InputStream in = BinarySchemaCorpusTest.class.getResourceAsStream("corpus/" + file)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new AssertionError(file, e);
        }
    }

    @ParameterizedTest
    @MethodSource("legal")
    void takesWhatFitsAndRefusesWhatDoesNot(Case each) throws Exception {
        MessageSchema schema = Schemas.read(each.schema());
        for (JsonNode message : each.messages("pass")) {
            assertThat(schema.judge(each.payload(message)))
                    .as(message.toString())
                    .isEmpty();
        }
        assertThat(each.messages("fail")).isNotEmpty();
        for (JsonNode message : each.messages("fail")) {
            Optional<Violation> violation = schema.judge(each.payload(message));
            assertThat(violation).as(message.toString()).isPresent();
            assertThat(violation.orElseThrow().text()).isNotBlank().doesNotEndWith(".");
            assertThatThrownBy(() -> schema.readable(each.payload(message))).isInstanceOf(UnreadableException.class);
        }
    }

    @ParameterizedTest
    @MethodSource("legal")
    void showsMessagesWithTheNamesOfTheSchema(Case each) throws Exception {
        MessageSchema schema = Schemas.read(each.schema());
        for (JsonNode message : each.messages("pass")) {
            JsonNode shown = JSON.readTree(schema.readable(each.payload(message)));
            if (each.kind() == SchemaKind.PROTOBUF) {
                removeDefaults(shown, message.get("means"));
                assertThat(shown).isEqualTo(message.get("means"));
            } else if (Pattern.compile("logicalType|\"null\"|\"default\"")
                    .matcher(each.schema().text())
                    .find()) {
                // DecodedFieldsTest checks how these values are printed.
                assertThat(shown.propertyNames()).containsAll(message.propertyNames());
            } else {
                assertThat(shown).isEqualTo(message);
            }
        }
    }

    /// The corpus lists only the fields that are on the wire.
    private static void removeDefaults(JsonNode shown, JsonNode meant) {
        if (shown instanceof ObjectNode object) {
            object.properties()
                    .removeIf(field -> !meant.has(field.getKey())
                            && field.getValue().toString().matches("\"0?\"|0|0\\.0|false|\"\\w+_UNSPECIFIED\""));
            object.properties().forEach(field -> removeDefaults(field.getValue(), meant.path(field.getKey())));
        } else {
            for (int i = 0; i < shown.size(); i++) {
                removeDefaults(shown.get(i), meant.path(i));
            }
        }
    }

    @ParameterizedTest
    @MethodSource("legal")
    void sendsClientsTheMessageThatCounts(Case each) throws Exception {
        MessageSchema schema = Schemas.read(each.schema());
        String message = each.entry.path("message").asString("");
        assertThat(schema.forClients("any", 1).message()).isEqualTo(message);
        assertThat(schema.messages().stream().findFirst().orElse("")).isEqualTo(message);
        if (each.entry.has("other_message")) {
            String other = each.entry.get("other_message").stringValue();
            SchemaText named = new SchemaText(
                    each.kind(), each.schema().text(), other, each.schema().references());
            assertThat(Schemas.read(named).forClients("any", 1).message()).isEqualTo(other);
        }
    }

    @ParameterizedTest
    @MethodSource("faulty")
    void refusesFaultySchemasWithTheirPlace(Case each) throws Exception {
        SchemaText schema = each.schema();
        SchemaFault fault = catchThrowableOfType(SchemaFault.class, () -> Schemas.read(schema));
        assertThat(fault).isNotNull();
        assertThat(fault.getMessage()).isNotBlank().doesNotEndWith(".");
        assertThat(fault.line()).as(fault.getMessage()).isPositive();
        assertThat(fault.column()).as(fault.getMessage()).isPositive();
        if (each.entry.has("line")) {
            assertThat(fault.line()).isEqualTo(each.entry.get("line").intValue());
        }
    }

    @ParameterizedTest
    @MethodSource("pairs")
    void knowsWhoCanReadWhatAfterAChange(Case each) throws Exception {
        Comparison comparison = Schemas.compare(
                SchemaText.of(each.kind(), each.entry.get("old").stringValue()),
                SchemaText.of(each.kind(), each.entry.get("new").stringValue()));
        assertThat(comparison.isBackward())
                .as("backward: " + comparison)
                .isEqualTo(each.entry.get("backward").booleanValue());
        assertThat(comparison.isForward())
                .as("forward: " + comparison)
                .isEqualTo(each.entry.get("forward").booleanValue());
    }
}
