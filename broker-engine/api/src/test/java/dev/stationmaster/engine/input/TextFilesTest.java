package dev.stationmaster.engine.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextFilesTest {
    private static final String TEXT = "name: Łódź 🚂\nsize: 3\n";

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void everyUnicodeEncodingGivesTheSameText(String encoding) throws IOException {
        for (String mark : new String[] {"", "\uFEFF"}) {
            for (String lineEnd : new String[] {"\n", "\r\n"}) {
                Path file = write(mark + TEXT.replace("\n", lineEnd), encoding);
                assertThat(TextFiles.read(file, 1000)).isEqualTo(TEXT);
            }
        }
    }

    @Test
    void legacyEncodingIsRefusedWithItsLine() throws IOException {
        Path file = write("a\r\nb\r\ncafé au lait\r\n", "windows-1252");

        assertThatThrownBy(() -> TextFiles.read(file, 1000))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageContainingAll(file.toString(), "not valid UTF-8", "0xE9 in line 3", "Windows-1252");
        assertThat(TextFiles.readLenient(file, 1000)).isEqualTo("a\nb\ncafé au lait\n");
    }

    @Test
    void truncatedUtf16IsRefused() {
        assertThatThrownBy(() -> TextFiles.decode(new byte[] {-1, -2, 'a', 0, 'b'}, "input"))
                .hasMessageContaining("input is not valid UTF-16LE");
    }

    @Test
    void sizeIsCheckedBeforeReading() throws IOException {
        Path file = directory.resolve("sparse");
        try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
            sparse.setLength(3_000_000);
        }

        assertThatThrownBy(() -> TextFiles.read(file, 2_999_999))
                .hasMessage(file + " is 3,000,000 bytes, which exceeds the limit of 2,999,999 bytes");
        assertThat(TextFiles.readBytes(file, 3_000_000)).hasSize(3_000_000);
    }

    @Test
    void endlessInputStopsAtTheLimit() {
        InputStream endless = new InputStream() {
            @Override
            public int read() {
                return 'y';
            }

            @Override
            public int read(byte[] target, int offset, int length) {
                return length;
            }
        };

        assertThatThrownBy(() -> TextFiles.readBytes(endless, "standard input", 2048))
                .hasMessage("standard input is at least 2,049 bytes, which exceeds the limit of 2,048 bytes");
    }

    @Test
    void missingFileAndDirectoryAreNamed() {
        Path missing = directory.resolve("missing.json");

        assertThatThrownBy(() -> TextFiles.read(missing, 10)).hasMessage("Cannot read " + missing + ": no such file");
        assertThatThrownBy(() -> TextFiles.read(directory, 10)).hasMessageContaining("it is a directory");
    }

    private Path write(String text, String encoding) throws IOException {
        return Files.write(directory.resolve("saved.txt"), text.getBytes(Charset.forName(encoding)));
    }
}
