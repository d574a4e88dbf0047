package dev.stationmaster.desktop.link;

import dev.stationmaster.engine.input.TextFiles;
import dev.stationmaster.gateway.contract.SchemaRequest;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Reads a schema definition from a file, for the console and the command line.
public final class SchemaDefinitionFile {
    private static final Map<String, String> KINDS_BY_EXTENSION =
            Map.of("proto", "protobuf", "avsc", "avro", "json", "json", "graphql", "graphql", "gql", "graphql");

    private SchemaDefinitionFile() {}

    /// Patterns such as `*.proto`.
    public static List<String> patterns() {
        return KINDS_BY_EXTENSION.keySet().stream()
                .sorted()
                .map(extension -> "*." + extension)
                .toList();
    }

    /// The schema language that the file's extension implies.
    public static @Nullable String kind(Path file) {
        String name = file.toString();
        return KINDS_BY_EXTENSION.get(name.substring(name.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT));
    }

    public static String read(Path file) {
        return trim(TextFiles.read(file, SchemaRequest.TEXT_BYTES_MAX));
    }

    /// Drops trailing blank lines, so that they do not make a different version.
    public static String trim(String text) {
        int lastLineEnd = text.indexOf('\n', text.stripTrailing().length());
        return lastLineEnd < 0 ? text : text.substring(0, lastLineEnd + 1);
    }
}
