package dev.stationmaster.desktop.cluster;

import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.engine.input.TextFiles;
import dev.stationmaster.metadata.DurableFiles;
import dev.stationmaster.metadata.OwnerOnly;
import dev.stationmaster.metadata.SharingViolations;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/// JSON files of ours: whole or absent, flushed, readable by their owner alone.
final class JsonFile {
    static final JsonMapper JSON = JsonMapper.builder()
            // People edit some of these files.
            .enable(
                    JsonReadFeature.ALLOW_JAVA_COMMENTS,
                    JsonReadFeature.ALLOW_YAML_COMMENTS,
                    JsonReadFeature.ALLOW_TRAILING_COMMA)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private static final long FILE_BYTES_MAX = 1 << 20;

    private JsonFile() {}

    /// What a cluster cannot be without.
    ///
    /// @return empty where there is no such file
    /// @throws ClusterException when it is damaged
    static <T> Optional<T> read(Path file, Class<T> type) {
        try {
            return Optional.ofNullable(JSON.readValue(TextFiles.read(file, FILE_BYTES_MAX), type));
        } catch (InvalidInputException cause) {
            if (cause.getCause() instanceof NoSuchFileException) {
                return Optional.empty();
            }
            String code = cause.getCause() instanceof IOException ? "SM-DATA" : "SM-DATA-DAMAGED";
            throw new ClusterException(code, ClusterException.FAILED, String.valueOf(cause.getMessage()), cause);
        } catch (JacksonException cause) {
            throw new ClusterException(
                    "SM-DATA-DAMAGED",
                    ClusterException.FAILED,
                    file + " is " + (file.toFile().length() == 0 ? "empty" : "damaged" + position(cause))
                            + "; fix it, restore it from a backup, or use another data directory",
                    cause);
        }
    }

    /// Leaves out the parser's message, which may quote a secret.
    private static String position(JacksonException cause) {
        TokenStreamLocation location = cause.getLocation();
        return location == null || location.getLineNr() < 1
                ? ""
                : " at line " + location.getLineNr() + ", column " + location.getColumnNr();
    }

    /// What is made anew at the next start: a damaged file counts as none.
    static <T> Optional<T> readIfWhole(Path file, Class<T> type) {
        try {
            return read(file, type);
        } catch (ClusterException unusable) {
            return Optional.empty();
        }
    }

    static void write(Path file, Object value) {
        writeText(file, JSON.writerWithDefaultPrettyPrinter().writeValueAsString(value));
    }

    /// Needs no disk space if the file already holds this text.
    static void writeTextIfChanged(Path file, String text) {
        if (!holds(file, text)) {
            writeText(file, text);
        }
    }

    private static boolean holds(Path file, String text) {
        try {
            return Files.readString(file).equals(text);
        } catch (IOException unreadable) {
            return false;
        }
    }

    static void writeText(Path file, String text) {
        Path aside = file.resolveSibling(file.getFileName() + ".new");
        try {
            Files.deleteIfExists(aside);
            OwnerOnly.create(aside);
            try (FileChannel channel =
                    SharingViolations.retry(() -> FileChannel.open(aside, StandardOpenOption.WRITE))) {
                ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
                while (bytes.hasRemaining()) {
                    channel.write(bytes);
                }
                channel.force(true);
            }
            DurableFiles.replace(aside, file);
        } catch (IOException cause) {
            throw new ClusterException(
                    "SM-DATA",
                    ClusterException.FAILED,
                    "failed to write " + file + ": " + DataDirectory.reason(cause),
                    cause);
        }
    }
}
