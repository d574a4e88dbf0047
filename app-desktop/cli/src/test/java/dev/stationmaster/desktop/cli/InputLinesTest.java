package dev.stationmaster.desktop.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@SuppressWarnings("InputStreamSlowMultibyteRead") // the stubs are read for a few kilobytes
class InputLinesTest {
    private static final String TEXT = "Łódź\n\n上海 \u0a0a🚆\nlast\n";

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void everySavedFormGivesTheSameLines(String encoding) {
        for (String start : List.of("id\n", "\uFEFFid\n")) {
            String clean = start + TEXT;
            for (String text : List.of(clean, clean.strip(), clean + "\n\n", (clean + "\n").replace("\n", "\r\n"))) {
                assertThat(read(text(text.getBytes(Charset.forName(encoding)), 100), UTF_8))
                        .containsExactly("id", "Łódź", "", "上海 \u0a0a🚆", "last");
            }
        }
    }

    @Test
    void joinedFilesLoseEachByteOrderMark() {
        assertThat(read(text("\uFEFFa\n\uFEFFb\n".getBytes(UTF_8), 1), UTF_8)).containsExactly("a", "b");
    }

    @Test
    void windows1252IsRefusedAtItsLine() {
        InputLines lines = text("tea\ncafé\n".getBytes(ISO_8859_1), 100);
        assertThat(lines.next()).asString(UTF_8).isEqualTo("tea");
        assertThatThrownBy(lines::hasNext).hasMessageContainingAll("Line 2", "0xE9", "Windows-1252");
    }

    @Test
    void truncatedUtf16IsRefused() {
        assertThatThrownBy(text(new byte[] {-1, -2, 'a', 0, 'b'}, 100)::hasNext)
                .hasMessageContaining("not valid UTF-16LE");
    }

    @Test
    void binaryLinesKeepEveryByteAndBlankLine() {
        assertThat(binary("")).isEmpty();
        assertThat(binary("\n")).containsExactly("");
        assertThat(binary("\u00ff\u00fea\u0000\nb\r\u0000\n\n"))
                .containsExactly("\u00ff\u00fea\u0000", "b\r\u0000", "");
        assertThat(binary("a\r\n\r\nb\r\r\nc\r")).containsExactly("a", "", "b\r", "c");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void limitCountsThePayloadInUtf8(String encoding) {
        InputLines lines = text("\uFEFF123é\r\n1234é\n".getBytes(Charset.forName(encoding)), 5);
        assertThat(lines.next()).hasSize(5);
        assertThatThrownBy(lines::hasNext).hasMessage("Line 2 of standard input exceeds the limit of 5 bytes");
    }

    @Test
    void endlessLineIsRefused() {
        assertThatThrownBy(InputLines.text(new EndlessInput("x"), 2000)::hasNext)
                .hasMessageContaining("2,000 bytes");
    }

    @Test
    void endlessInputIsStreamed() {
        InputLines lines = InputLines.text(new EndlessInput("ab\n"), 2);
        for (int i = 0; i < 1000; i++) {
            assertThat(lines.next()).hasSize(2);
        }
    }

    @Test
    void shortFirstLineIsReturnedWithoutWaitingForMore() {
        InputStream unanswered = new EndlessInput("") {
            @Override
            public int read() {
                throw new AssertionError("read beyond the typed line");
            }
        };
        InputStream typed = new SequenceInputStream(new ByteArrayInputStream("y\n".getBytes(UTF_8)), unanswered);
        assertThat(InputLines.text(typed, 10).next()).asString(UTF_8).isEqualTo("y");
    }

    private static InputLines text(byte[] input, long bytesMax) {
        return InputLines.text(new ByteArrayInputStream(input), bytesMax);
    }

    private static List<String> binary(String input) {
        return read(InputLines.binary(new ByteArrayInputStream(input.getBytes(ISO_8859_1)), 100), ISO_8859_1);
    }

    private static List<String> read(InputLines lines, Charset charset) {
        List<String> all = new ArrayList<>();
        lines.forEachRemaining(line -> all.add(new String(line, charset)));
        return all;
    }

    private static class EndlessInput extends InputStream {
        private final String pattern;
        private int position;

        EndlessInput(String pattern) {
            this.pattern = pattern;
        }

        @Override
        public int read() {
            return pattern.charAt(position++ % pattern.length());
        }
    }
}
