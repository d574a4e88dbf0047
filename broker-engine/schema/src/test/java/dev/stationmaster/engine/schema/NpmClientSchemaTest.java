package dev.stationmaster.engine.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.stationmaster.testing.Checkout;
import dev.stationmaster.testing.StartsProcesses;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The unmodified npm client reads what it is sent of a protobuf or Avro schema, and takes the messages that fit. A
/// text that it can not read ends its whole process.
@StartsProcesses
class NpmClientSchemaTest {
    private static final Path MODULES = Checkout.path("app-desktop/system-tests/src/test/npm/node_modules");
    private static final JsonMapper JSON = new JsonMapper();

    private final List<Map<String, Object>> schemas = new ArrayList<>();

    @Test
    void readsWhateverIsLegal() throws Exception {
        BinarySchemaCorpusTest.legal().forEach(each -> {
            List<byte[]> payloads = each.messages("pass").stream()
                    .filter(message -> !isWrittenByPython(message))
                    .map(each::payload)
                    .toList();
            try {
                add(each.toString(), each.schema(), payloads);
            } catch (IOException | SchemaFault e) {
                throw new AssertionError(each.toString(), e);
            }
        });
        assertThat(refused()).isEmpty();
    }

    /// The one message of the corpus that has a union's value without its type.
    private static boolean isWrittenByPython(JsonNode message) {
        return message.path("mail").isString();
    }

    @Test
    void readsTypesOfOtherSchemas() throws Exception {
        Map<String, String> protos = Map.of(
                "berth",
                "syntax = \"proto2\"; package port; message Berth { required int32 id = 1; }",
                "ship.proto",
                "syntax = \"proto3\"; package sea; import \"berth\"; enum Kind { NONE = 0; TUG = 1; }"
                        + " message Ship { port.Berth berth = 1; Kind kind = 2; repeated int32 decks = 3; }");
        String call = """
                syntax = "proto3";
                package port;
                import "ship.proto";
                import "google/protobuf/struct.proto";
                import "google/protobuf/timestamp.proto";
                enum Kind { NONE = 0; CALL = 1; }
                message Call {
                  sea.Ship ship = 1;
                  google.protobuf.Timestamp at = 2;
                  google.protobuf.Struct more = 3;
                  Kind kind = 4;;
                }
                """;
        // ship { berth { id: 7 } kind: TUG decks: [1, 2] } at { seconds: 1 } kind: CALL
        add(
                "call",
                new SchemaText(SchemaKind.PROTOBUF, call, "", protos),
                List.of(HexFormat.of().parseHex("0a0a0a02080710011a020102" + "12020801" + "2001")));
        add(
                "value",
                SchemaText.of(
                        SchemaKind.PROTOBUF,
                        "import \"google/protobuf/timestamp.proto\";"
                                + " message Value { optional google.protobuf.Timestamp at = 1;"
                                + " optional group Old = 2 { optional string word = 1 [default = \"a\\\"b\"]; } }"),
                List.of(HexFormat.of().parseHex("0a020801" + "130a016114")));
        add(
                "tank",
                SchemaText.of(
                        SchemaKind.PROTOBUF,
                        "package tank; message tank { oneof one { string word = 1; group Old = 2 { } } }"),
                List.of(HexFormat.of().parseHex("0a0161"), HexFormat.of().parseHex("1314")));
        String order = """
                {"type": "record", "name": "Order", "namespace": "shop", "fields": [
                  {"name": "price", "type": "money.Price"},
                  {"name": "old", "type": ["null", "money.Price"], "default": null},
                  {"name": "seal", "type": ["bytes", "null", {"type": "fixed", "name": "Seal", "size": 2}], "default": null},
                  {"name": "tags", "type": {"type": "map", "values": "bytes"}, "default": {"a": "\\u00ff"}}]}
                """;
        String price = """
                {"type": "record", "name": "Price", "namespace": "money", "fields": [
                  {"name": "amount", "type": {"type": "bytes", "logicalType": "decimal", "precision": 4}},
                  {"name": "unit", "type": {"type": "enum", "name": "Unit", "symbols": ["EUR"]}, "default": "EUR"}]}
                """;
        add(
                "order",
                new SchemaText(SchemaKind.AVRO, order, "", Map.of("price", price)),
                List.of(
                        bytes(
                                "{\"price\": {\"amount\": \"x\", \"unit\": \"EUR\"}, \"old\": null, \"seal\": null, \"tags\": {}}"),
                        bytes("{\"price\": {\"amount\": \"x\"}, \"old\": {\"money.Price\": {\"amount\": \"\"}},"
                                + " \"seal\": {\"string\": \"ab\"}}")));
        assertThat(refused()).isEmpty();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private void add(String id, SchemaText text, List<byte[]> payloads) throws SchemaFault {
        MessageSchema schema = Schemas.read(text);
        payloads.forEach(payload -> assertThat(schema.judge(payload)).as(id).isEmpty());
        ClientSchema sent = schema.forClients(id, 1);
        schemas.add(Map.of(
                "id",
                id,
                "type",
                text.kind().word(),
                "text",
                sent.text(),
                "message",
                sent.message(),
                "payloads",
                payloads.stream().map(Base64.getEncoder()::encodeToString).toList()));
    }

    private List<String> refused() throws Exception {
        assumeTrue(
                Files.exists(MODULES.resolve("memphis-dev")),
                "the npm client is not installed: ./verify does it (npm ci in app-desktop/system-tests/src/test/npm)");
        Path script = Path.of(getClass().getResource("npm-client.cjs").toURI());
        Process node = node(script);
        try (OutputStream out = node.getOutputStream()) {
            out.write(JSON.writeValueAsBytes(schemas));
        }
        String said = new String(node.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(node.waitFor(60, TimeUnit.SECONDS)).isTrue();
        assertThat(node.exitValue()).as(said).isZero();
        return JSON.readTree(said).valueStream().map(JsonNode::stringValue).toList();
    }

    private static Process node(Path script) {
        try {
            return new ProcessBuilder(
                            "node",
                            script.toString(),
                            MODULES.toAbsolutePath().normalize().toString())
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
        } catch (IOException e) {
            assumeTrue(false, "there is no node on this machine: " + e.getMessage());
            throw new AssertionError(e);
        }
    }
}
