package dev.stationmaster.desktop.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.stationmaster.desktop.link.SchemaDefinitionFile;
import dev.stationmaster.engine.input.TextFiles;
import java.nio.file.Path;

/// Reads the files of the `schema` commands.
final class SchemaFiles {

    private static final int PAYLOAD_BYTES_MAX = 8 * 1024 * 1024;

    private SchemaFiles() {}

    static byte[] readPayload(Path file) {
        return StandardStream.readBytes(file, PAYLOAD_BYTES_MAX);
    }

    /// Whether the content has a byte-order mark or looks like UTF-16 or UTF-32.
    static boolean isMarkedOrWide(byte[] content) {
        return TextFiles.wideEncoding(content).isPresent()
                || new String(content, 0, Math.min(3, content.length), UTF_8).equals("\uFEFF");
    }

    /// Converts a sample message to plain UTF-8 if it is text: for JSON Schema and GraphQL, and for Avro in a `.json`
    /// file. Any other payload is binary and stays unchanged.
    static byte[] decodeIfText(byte[] payload, Path file, String schemaKind) {
        boolean isText = schemaKind.equals("json")
                || schemaKind.equals("graphql")
                || (schemaKind.equals("avro") && "json".equals(SchemaDefinitionFile.kind(file)));
        return isText ? TextFiles.decode(payload, file.toString()).getBytes(UTF_8) : payload;
    }
}
