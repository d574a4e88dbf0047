package dev.stationmaster.engine.jsapi.archive;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchIOException;

import dev.stationmaster.engine.partition.StoredMessage;
import dev.stationmaster.engine.partition.StreamArchive;
import dev.stationmaster.engine.stream.StreamConfig;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.compressors.snappy.FramedSnappyCompressorOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The errors for damaged archives, which go to the log and to the client.
class UploadedArchiveTest {
    private static final StreamConfig CONFIG = StreamConfig.of("s", List.of("s"));

    @TempDir
    Path directory;

    @Test
    void aDamagedLengthDoesNotPutPayloadsIntoTheError() throws IOException {
        StreamArchive.Writer writer = new StreamArchive.Writer();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.write(writer.head(new StreamArchive.Head(CONFIG, 1, 1, 0, Map.of(), List.of())));
        bytes.write(writer.message(
                new StoredMessage(1, 0, "s", new byte[0], "private".repeat(30).getBytes(UTF_8))));
        bytes.write(writer.end());
        byte[] archive = bytes.toByteArray();
        archive[new String(archive, ISO_8859_1).indexOf("LIMITS") - 1] = 127;

        assertThat(errorFor(archive)).isEqualTo("a stored name of 127 bytes is not a valid Retention");
    }

    @Test
    void textFromTheArchiveIsOneShortLine() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes)) {
            addFile(tar, "meta.inf", "{}");
            addFile(tar, "errors.txt", "disk full\n\0" + "x".repeat(1000));
        }

        assertThat(errorFor(compress(bytes.toByteArray())))
                .startsWith("nats-server did not complete the archive: disk full??xxx")
                .endsWith("x...")
                .hasSize(303);
    }

    @Test
    void manySmallConsumersExceedTheLimit() throws IOException {
        assertThat(errorFor(withEmptyConsumers(140_000)))
                .isEqualTo("the consumers of the archive exceed the limit of 33554432 bytes");
    }

    private String errorFor(byte[] archive) throws IOException {
        Path file = Files.write(directory.resolve("archive"), archive);
        IOException error =
                catchIOException(() -> UploadedArchive.open(file, CONFIG).close());
        assertThat(error).isNotNull();
        return error.getMessage();
    }

    private static void addFile(TarArchiveOutputStream tar, String name, String content) throws IOException {
        TarArchiveEntry entry = new TarArchiveEntry(name);
        entry.setSize(content.length());
        tar.putArchiveEntry(entry);
        tar.write(content.getBytes(UTF_8));
        tar.closeArchiveEntry();
    }

    private static byte[] withEmptyConsumers(int count) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.write(NatsArchiveReader.MAGIC.getBytes(UTF_8));
        addEntry(bytes, NatsArchiveReader.STATE_FILE, "{\"consumer_count\":" + count + "}");
        for (int i = 0; i < count; i++) {
            addEntry(bytes, NatsArchiveReader.CONSUMERS, "");
        }
        addEntry(bytes, "", "");
        return compress(bytes.toByteArray());
    }

    private static void addEntry(ByteArrayOutputStream out, String name, String content) {
        List.of(name.length(), 0, 0, 0, content.length()).forEach(number -> Varints.write(out, number));
        out.writeBytes((name + content).getBytes(UTF_8));
    }

    private static byte[] compress(byte[] content) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new FramedSnappyCompressorOutputStream(bytes)) {
            out.write(content);
        }
        return bytes.toByteArray();
    }
}
