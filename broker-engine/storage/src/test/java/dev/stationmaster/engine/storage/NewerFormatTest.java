package dev.stationmaster.engine.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.stationmaster.engine.image.Fields;
import dev.stationmaster.engine.image.UnsupportedFormatException;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Newer data and damaged data are different failures: only damaged data may be replaced.
class NewerFormatTest {
    @TempDir
    Path directory;

    @Test
    void checkpointIsNewerOnlyIfItsChecksumHolds() throws IOException {
        CheckpointFile checkpoint = new CheckpointFile(directory);
        checkpoint.write(1, 2, new byte[] {7});
        Path file = directory.resolve("checkpoint");
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file)).putInt(4, 66);
        Files.write(file, bytes.array());
        assertDamaged(catchThrowable(checkpoint::read));

        CRC32C crc = new CRC32C();
        crc.update(bytes.array(), 0, 28);
        crc.update(7);
        Files.write(file, bytes.putInt(28, (int) crc.getValue()).array());
        assertNewer(catchThrowable(checkpoint::read), file + " has version 66");
    }

    @Test
    void fileHeaderIsNewerOnlyIfItsChecksumHolds() throws IOException {
        Path file = directory.resolve("1.seg");
        ByteBuffer header =
                ByteBuffer.wrap(FileHeader.of(FileHeader.SEGMENT, 1, 1)).putInt(4, 65);
        assertThat(check(file, header.array()))
                .as("a damaged header is rewritten")
                .isNull();
        assertThat(file).hasBinaryContent(FileHeader.of(FileHeader.SEGMENT, 1, 1));

        header.putInt(28, FileHeader.crc(header.array(), 0, 28));
        assertNewer(check(file, header.array()), file + " has version 65");
    }

    @Test
    void imageIsNewerOnlyAboveTheKnownVersion() {
        assertNewer(catchThrowable(() -> Fields.requireVersion(image(3), 2, "an image")), "an image has version 3");
        assertThat(catchThrowable(() -> Fields.requireVersion(image(0), 2, "an image")))
                .isExactlyInstanceOf(IOException.class);
    }

    private static DataInputStream image(int version) {
        return new DataInputStream(new ByteArrayInputStream(new byte[] {(byte) version}));
    }

    private static Throwable check(Path path, byte[] header) throws IOException {
        Files.write(path, header);
        AppendFile file = new AppendFile(path, FileHeader.SIZE);
        try {
            return catchThrowable(() -> FileHeader.check(file, FileHeader.SEGMENT, 1, 1));
        } finally {
            file.close();
        }
    }

    private static void assertDamaged(Throwable failure) {
        assertThat(failure).hasMessageContaining("damaged");
        assertThat(UnsupportedFormatException.find(failure)).isEmpty();
    }

    private static void assertNewer(Throwable failure, String found) {
        assertThat(failure).hasMessageContainingAll(found, "supports versions up to", "start this node with");
        assertThat(UnsupportedFormatException.find(failure)).isPresent();
    }
}
