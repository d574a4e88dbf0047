package dev.stationmaster.desktop.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.desktop.link.SchemaDefinitionFile;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SchemaFilesTest {
    private static final String SCHEMA = "# Café\ntype Query {\n  price: Int\n}\n";

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void everySavedFormGivesTheSameSchema(String encoding) throws IOException {
        for (String text : List.of(SCHEMA, "\uFEFF" + SCHEMA, (SCHEMA + "\n \n").replace("\n", "\r\n"))) {
            assertThat(SchemaDefinitionFile.read(file(text.getBytes(Charset.forName(encoding)))))
                    .isEqualTo(SCHEMA);
        }
    }

    @Test
    void windows1252IsNamed() {
        assertThatThrownBy(() -> SchemaDefinitionFile.read(file(SCHEMA.getBytes(ISO_8859_1))))
                .hasMessageContaining("Windows-1252");
    }

    @Test
    void filesPastTheirLimitAreRefusedWithSizeAndLimit() throws IOException {
        assertThat(SchemaDefinitionFile.read(file("x".repeat(250_000).getBytes(UTF_8))))
                .hasSize(250_000);
        Path large = directory.resolve("large.avsc");
        try (RandomAccessFile sparse = new RandomAccessFile(large.toFile(), "rw")) {
            sparse.setLength(8_388_609);
        }
        assertThatThrownBy(() -> SchemaDefinitionFile.read(large)).hasMessageContainingAll("8,388,609", "250,000");
        assertThatThrownBy(() -> SchemaFiles.readPayload(large)).hasMessageContainingAll("8,388,609", "8,388,608");
    }

    @ParameterizedTest
    @CsvSource({
        "json, m.bin, true",
        "graphql, m.gql, true",
        "avro, m.json, true",
        "avro, m.bin, false",
        "protobuf, m.json, false"
    })
    void sampleIsDecodedOnlyWhereItIsText(String kind, String name, boolean isText) {
        byte[] saved = "\uFEFF{}\r\n".getBytes(Charset.forName("UTF-16LE"));
        assertThat(SchemaFiles.decodeIfText(saved, Path.of(name), kind))
                .isEqualTo(isText ? "{}\n".getBytes(UTF_8) : saved);
    }

    private Path file(byte[] content) throws IOException {
        return Files.write(directory.resolve("shop.graphql"), content);
    }
}
