package dev.stationmaster.desktop.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SchemaFileTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aDroppedSchemaIsReadInAnyUnicodeEncoding(Charset encoding) throws IOException {
        Path file =
                Files.write(directory.resolve("fare.proto"), "\uFEFF// Größe\r\nmessage Fare {}".getBytes(encoding));
        assertThat(new SchemaChoice.OfFile(file, "").request("").text()).isEqualTo("// Größe\nmessage Fare {}");
    }

    @Test
    void anOversizedFileIsRejectedWithTheLimit() throws IOException {
        Path file = Files.write(directory.resolve("fare.avsc"), new byte[1_100_000]);
        assertThatThrownBy(() -> new SchemaChoice.OfFile(file, "").request(""))
                .hasMessageContainingAll("1,100,000", "1,048,576");
    }
}
