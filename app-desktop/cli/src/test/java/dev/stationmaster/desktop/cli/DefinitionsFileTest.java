package dev.stationmaster.desktop.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.engine.input.InvalidInputException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DefinitionsFileTest {

    @TempDir
    Path folder;

    @Test
    void readsUtf16WithCommentsAndTrailingCommas() throws IOException {
        String text = "// orders\r\n{\"users\": [{\"name\": \"ann\", \"description\": \"Zürich\"},]}\r\n";
        Path file = Files.writeString(folder.resolve("a.json"), text, StandardCharsets.UTF_16);

        assertThat(DefinitionsFile.toTree(DefinitionsFile.read(file).build().definitions()))
                .hasToString("{\"users\":[{\"name\":\"ann\",\"description\":\"Zürich\"}]}");
    }

    @Test
    void anExportOfRabbitMqIsPassedOnAsItIs() throws IOException {
        Path file = Files.writeString(folder.resolve("a.json"), "{\"queues\": [{\"auto_delete\": false}]}");

        assertThat(DefinitionsFile.read(file).build().rabbitmq()).containsOnlyKeys("queues");
    }

    @Test
    void aVirtualHostRaisesTheVersionSoThatAnEarlierGatewayRefusesIt() throws IOException {
        Path file = Files.writeString(folder.resolve("a.json"), "{\"queues\": [{\"vhost\": \"shop\"}]}");

        assertThat(DefinitionsFile.read(file).build().definitions().formatVersion())
                .isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({"age=7d, message_age_sec, 604800", "7d, message_age_sec, 604800", "10kB, bytes, 10000"})
    void aRetentionIsWrittenAsOnTheCommandLine(String text, String type, long value) throws IOException {
        Path file = Files.writeString(folder.resolve("a.json"), "{\"stations\": [{\"retention\": \"" + text + "\"}]}");

        assertThat(DefinitionsFile.toTree(DefinitionsFile.read(file).build().definitions()))
                .hasToString("{\"stations\":[{\"retentionType\":\"%s\",\"retentionValue\":%d}]}", type, value);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"stations": [{"retention": "10M"}]}   | Invalid retention '10M'
            {"stations": [{"retention": 3600}]}    | Invalid retention '3600'
            {"stations": [{"partition": 2}]}       | unknown field stations[0].partition (expected one of:
            {"stations": [{"partitions": 1.5}]}    | stations[0].partitions in line 1 (expected: an integer)
            {"users": [{"kind": "admin"}]}         | (expected: root, management, application)
            {"users": [], "users": []}             | is not valid JSON in line 1
            []                                     | must contain a JSON object
            """)
    void anErrorNamesTheField(String text, String message) throws IOException {
        Path file = Files.writeString(folder.resolve("a.json"), text);

        assertThatThrownBy(() -> DefinitionsFile.read(file))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageContaining(message);
    }
}
