package dev.stationmaster.desktop.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OutputTest {
    private static final String HOSTILE = "a\r\nb\u001b]0;title\u0007\u009b2J\u202egpj.exe\u2028é👩\u200d🔧";
    private static final String ESCAPED = "a\\r\\nb\\x1b]0;title\\x07\\u009b2J\\u202egpj.exe\\u2028é👩\u200d🔧";

    private final ByteArrayOutputStream written = new ByteArrayOutputStream();
    private final Output pipe = new Output(new PrintStream(written, true, UTF_8), false);
    private final Output terminal = new Output(new PrintStream(written, true, UTF_8), true);

    @Test
    void textStaysInItsLineAlsoInAPipe() {
        pipe.println(HOSTILE);
        pipe.printf("%3d %s%n", 7, HOSTILE);
        pipe.printNotice(HOSTILE);
        assertThat(written.toString(UTF_8).lines())
                .containsExactly(ESCAPED, "  7 " + ESCAPED, "stationmaster: " + ESCAPED);
    }

    @Test
    void jsonKeepsItsValuesAndHasNoControlCharacters() {
        terminal.printJson(Map.of("reason", HOSTILE + "\\\u007f"));
        String line = written.toString(UTF_8).strip();
        assertThat(line.chars().filter(TerminalText::isControl)).isEmpty();
        assertThat(CommandLineMain.JSON.readTree(line).path("reason").asString())
                .isEqualTo(HOSTILE + "\\\u007f");
    }

    @Test
    void pipedPayloadsAreExact() {
        byte[] large = "\u001b\u00ff".repeat(40_000).getBytes(ISO_8859_1);
        pipe.printPayloads(List.of(large, new byte[] {0, '\r'}));
        pipe.printDocument(new byte[] {(byte) 0x9b});
        assertThat(written.toString(ISO_8859_1))
                .isEqualTo(new String(large, ISO_8859_1) + "\n\0\r\n\u009b" + System.lineSeparator());
    }

    @Test
    void payloadsOnATerminalAreEscaped() {
        terminal.printPayloads(List.of(HOSTILE.getBytes(UTF_8), new byte[] {'x', (byte) 0x9b, 'y', (byte) 0xe2}));
        assertThat(written.toString(UTF_8).lines()).containsExactly(ESCAPED, "x\\x9by\\xe2");
    }

    @Test
    void documentOnATerminalKeepsOnlyItsLayout() {
        terminal.printDocument("{\r\n\t\"a\": \"x\ry\u001b[8m\"\n}".getBytes(UTF_8));
        assertThat(written.toString(UTF_8).lines()).containsExactly("{", "\t\"a\": \"x\\ry\\x1b[8m\"", "}");
    }
}
