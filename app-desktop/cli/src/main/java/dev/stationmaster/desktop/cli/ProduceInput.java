package dev.stationmaster.desktop.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.stationmaster.desktop.cluster.ClusterException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options of `produce` that select its payloads and headers.
final class ProduceInput {
    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "Send this file, or standard input for -, as one message, byte for byte.")
    private @Nullable Path file;

    @Option(
            names = "--binary",
            description = "Send the lines of standard input byte for byte instead of reading them as text.")
    private boolean isBinary;

    @Option(names = "--count", paramLabel = "N", description = "Send MESSAGE or FILE this many times (default: 1).")
    private int count = 1;

    @Option(
            names = "--header",
            converter = KeyValue.Converter.class,
            paramLabel = "KEY=VALUE",
            description = "Add a header to each message. Repeatable, even with the same key.")
    private List<KeyValue> headers = new ArrayList<>();

    void validate(@Nullable String message) {
        TypedValues.requireAtLeast("--count", count, 1);
        if (message != null && file != null) {
            throw ClusterException.wrongUsage("MESSAGE and --file cannot be combined");
        }
        if (count > 1 && message == null && file == null) {
            throw ClusterException.wrongUsage("--count requires MESSAGE or --file");
        }
    }

    /// In the order given, including repeated keys.
    List<Map.Entry<String, String>> headers() {
        return headers.stream()
                .map(header -> Map.entry(header.key(), header.value()))
                .toList();
    }

    /// A file is read at once, standard input as the iterator advances.
    Iterator<byte[]> payloads(@Nullable String message, InputStream stdin, long bytesMax) {
        if (file != null) {
            return Collections.nCopies(count, StandardStream.readBytes(file, bytesMax))
                    .iterator();
        }
        if (message != null) {
            return Collections.nCopies(count, message.getBytes(UTF_8)).iterator();
        }
        return isBinary ? InputLines.binary(stdin, bytesMax) : InputLines.text(stdin, bytesMax);
    }
}
