package dev.stationmaster.desktop.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.stationmaster.engine.input.TextFiles;
import dev.stationmaster.gateway.contract.SchemaRequest;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Reads the files of the `schema` commands.
final class SchemaFiles {

    private static final int PAYLOAD_BYTES_MAX = 8 * 1024 * 1024;
    private static final Map<String, String> KINDS_BY_EXTENSION =
            Map.of("proto", "protobuf", "avsc", "avro", "json", "json", "graphql", "graphql", "gql", "graphql");

    private SchemaFiles() {}

    /// The schema language that the file's extension implies.
    static @Nullable String kind(Path file) {
        String name = file.toString();
        return KINDS_BY_EXTENSION.get(name.substring(name.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT));
    }

    /// Drops trailing blank lines, so that they do not make a different version.
    static String readSchema(Path file) {
        String text = TextFiles.read(file, SchemaRequest.TEXT_BYTES_MAX);
        int lastLineEnd = text.indexOf('\n', text.stripTrailing().length());
        return lastLineEnd < 0 ? text : text.substring(0, lastLineEnd + 1);
    }

    static byte[] readPayload(Path file) {
        return TextFiles.readBytes(file, PAYLOAD_BYTES_MAX);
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
                || (schemaKind.equals("avro") && "json".equals(kind(file)));
        return isText ? TextFiles.decode(payload, file.toString()).getBytes(UTF_8) : payload;
    }
}
