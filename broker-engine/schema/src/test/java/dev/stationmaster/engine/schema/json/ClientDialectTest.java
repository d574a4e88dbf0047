package dev.stationmaster.engine.schema.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.stationmaster.engine.schema.MessageSchema;
import dev.stationmaster.engine.schema.SchemaKind;
import dev.stationmaster.engine.schema.SchemaText;
import dev.stationmaster.testing.Checkout;
import dev.stationmaster.testing.StartsProcesses;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;

/// Has the unmodified npm client read what clients are sent. A text that it cannot read ends the process of an
/// application.
@StartsProcesses
class ClientDialectTest {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final Path MODULES =
            Checkout.path(System.getProperty("npm.modules", "app-desktop/system-tests/src/test/npm/node_modules"));

    /// Words that the client is particular about, each with messages that pass.
    private static final List<List<String>> PARTICULAR = List.of(
            List.of(
                    "{'properties': {'a1': {'type': 'integer'}}, 'patternProperties': {'^a': {'minimum': 0}},"
                            + " 'additionalProperties': false}",
                    "{'a1': 1, 'a2': 5}"),
            List.of("{'properties': {'constructor': {'type': 'string'}}}", "{}", "{'constructor': 'x'}"),
            List.of("{'pattern': '^[\\\\w-.]+\\\\@x\\\\_{1}$'}", "'a-b.c@x_'"),
            List.of("{'multipleOf': 0.01}", "19.99"),
            List.of("{'if': {'required': ['a']}}", "{}"),
            List.of("{'oneOf': [{'format': 'email'}, {'format': 'uint'}]}", "'a b'"),
            List.of("{'not': {'format': 'date-time', 'type': 'string'}}", "'x'"),
            List.of("{'enum': []}"),
            List.of("false"),
            List.of("true", "1"));

    @Test
    void theNpmClientReadsWhatItIsSentAndTakesWhatPasses(@TempDir Path folder) throws Exception {
        assumeTrue(Files.exists(MODULES.resolve("memphis-dev")), "the npm client: it is not in " + MODULES);
        assumeTrue(hasNode(), "the npm client: no node on this machine");
        ArrayNode questions = JSON.createArrayNode();
        for (JsonNode entry :
                JSON.readTree(resource("../corpus/json-corpus.json")).get("schemas")) {
            if (entry.get("valid").booleanValue()) {
                List<String> messages = new ArrayList<>();
                entry.get("pass").forEach(message -> messages.add(message.toString()));
                add(questions, resource("../corpus/" + entry.get("file").stringValue()), messages);
            }
        }
        for (List<String> entry : PARTICULAR) {
            List<String> texts =
                    entry.stream().map(text -> text.replace('\'', '"')).toList();
            add(questions, texts.getFirst(), texts.subList(1, texts.size()));
        }

        JsonNode answers = ask(folder, questions);

        assertThat(answers).hasSize(questions.size()).hasSizeGreaterThan(15);
        for (int i = 0; i < answers.size(); i++) {
            assertThat(answers.get(i).toString()).as("%s", questions.get(i)).isEqualTo("{\"refused\":[]}");
        }
    }

    private static void add(ArrayNode questions, String text, List<String> messages) throws Exception {
        MessageSchema schema = JsonSchemas.read(SchemaText.of(SchemaKind.JSON, text));
        for (String message : messages) {
            assertThat(schema.judge(message.getBytes(StandardCharsets.UTF_8)))
                    .as(text)
                    .isEmpty();
        }
        var question =
                questions.addObject().put("text", schema.forClients("orders", 1).text());
        messages.forEach(question.putArray("messages")::add);
    }

    private static JsonNode ask(Path folder, JsonNode questions) throws Exception {
        Path script = Files.write(
                folder.resolve("client.cjs"), resource("../client.cjs").getBytes(StandardCharsets.UTF_8));
        Path input = Files.writeString(folder.resolve("in.json"), questions.toString());
        Path output = folder.resolve("out.json");
        Process node = new ProcessBuilder("node", script.toString(), MODULES.toString())
                .redirectInput(input.toFile())
                .redirectOutput(output.toFile())
                .redirectError(folder.resolve("err.txt").toFile())
                .start();
        try {
            assertThat(node.waitFor(5, TimeUnit.MINUTES)).as("node ends").isTrue();
        } finally {
            node.destroyForcibly();
        }
        assertThat(node.exitValue())
                .as(Files.readString(folder.resolve("err.txt")))
                .isZero();
        return JSON.readTree(output);
    }

    private static boolean hasNode() throws InterruptedException {
        try {
            return new ProcessBuilder("node", "--version").start().waitFor() == 0;
        } catch (java.io.IOException e) {
            return false;
        }
    }

    private static String resource(String name) throws Exception {
        try (InputStream file = ClientDialectTest.class.getResourceAsStream(name)) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
