package dev.stationmaster.engine.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Schemas as people write them, each with its verdict: `corpus/KIND-corpus.json` and the files beside it.
///
/// `valid`: whether it has to be taken; `line`: the refusal has to name this line, `names`: and this in its words or
/// field;
/// `pass` and `fail`: messages. A pair has two versions and whether each can read what the other writes; `witness` is a
/// message that proves a "no".
class SchemaCorpusTest {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final List<SchemaKind> KINDS = List.of(
            SchemaKind.JSON, //
            SchemaKind.GRAPHQL);

    private record Entry(SchemaKind kind, JsonNode node) {}

    @TestFactory
    Stream<DynamicTest> schemasAreTakenOrRefusedAndSoAreTheirMessages() {
        return entries("schemas")
                .map(entry -> dynamicTest(
                        entry.node().get("file").stringValue(),
                        () -> checkSchema(
                                new SchemaText(
                                        entry.kind(),
                                        resource(entry.node().get("file").stringValue()),
                                        entry.node().path("message").asString(""),
                                        Map.of()),
                                entry.node())));
    }

    private static void checkSchema(SchemaText text, JsonNode verdict) throws Exception {
        if (!verdict.get("valid").booleanValue()) {
            SchemaFault fault = catchThrowableOfType(SchemaFault.class, () -> Schemas.read(text));
            assertThat(fault).as(verdict.get("why").stringValue()).isNotNull();
            assertThat(fault.line()).as("line of: " + fault.getMessage()).isPositive();
            if (verdict.has("line")) {
                assertThat(fault.line()).isEqualTo(verdict.get("line").intValue());
            }
            assertThat(fault.getMessage() + " " + fault.field())
                    .contains(verdict.path("names").asString(""));
            return;
        }
        MessageSchema schema = Schemas.read(text);
        for (JsonNode message : verdict.get("pass")) {
            assertThat(schema.judge(payload(message))).as("%s", message).isEmpty();
            assertThatCode(() -> schema.readable(payload(message))).doesNotThrowAnyException();
        }
        for (JsonNode message : verdict.get("fail")) {
            assertThat(schema.judge(payload(message))).as("%s", message).isPresent();
        }
        assertPassClients(schema, text, verdict.get("pass"));
    }

    /// Clients are sent another text, which must not refuse what the schema takes.
    private static void assertPassClients(MessageSchema schema, SchemaText text, JsonNode messages) throws Exception {
        ClientSchema sent = schema.forClients("orders", 3);
        MessageSchema read = Schemas.read(new SchemaText(text.kind(), sent.text(), sent.message(), Map.of()));
        for (JsonNode message : messages) {
            assertThat(read.judge(payload(message)))
                    .as("%s by %s", message, sent.text())
                    .isEmpty();
        }
    }

    @TestFactory
    Stream<DynamicTest> versionsAreComparedByWhatPasses() {
        return entries("pairs")
                .map(entry -> dynamicTest(
                        entry.kind().word() + " " + entry.node().get("name").stringValue(), () -> checkPair(entry)));
    }

    private static void checkPair(Entry pair) throws SchemaFault {
        SchemaText older = SchemaText.of(pair.kind(), text(pair.node().get("old")));
        SchemaText newer = SchemaText.of(pair.kind(), text(pair.node().get("new")));
        Comparison comparison = Schemas.compare(older, newer);
        assertThat(comparison.isBackward())
                .as("backward: %s", comparison)
                .isEqualTo(pair.node().get("backward").booleanValue());
        assertThat(comparison.isForward())
                .as("forward: %s", comparison)
                .isEqualTo(pair.node().get("forward").booleanValue());
        assertThat(Schemas.compare(newer, newer).differences()).isEmpty();
    }

    private static byte[] payload(JsonNode message) {
        return text(message).getBytes(StandardCharsets.UTF_8);
    }

    private static String text(JsonNode node) {
        return node.isString() ? node.stringValue() : node.toString();
    }

    private static Stream<Entry> entries(String part) {
        List<Entry> entries = new ArrayList<>();
        for (SchemaKind kind : KINDS) {
            JSON.readTree(resource(kind.word() + "-corpus.json"))
                    .get(part)
                    .forEach(node -> entries.add(new Entry(kind, node)));
        }
        return entries.stream();
    }

    private static String resource(String name) {
        try (InputStream file = SchemaCorpusTest.class.getResourceAsStream("corpus/" + name)) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
