package dev.stationmaster.desktop.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.engine.input.InvalidInputException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ProduceInputTest {
    @TempDir
    Path directory;

    @Test
    void repeatedHeadersKeepAllValuesInOrder() {
        assertThat(parse("--header", "Via=edge", "--header=q=a=\"b,c\"", "--header", "Via=core", "--header", "Via=")
                        .headers())
                .containsExactly(
                        Map.entry("Via", "edge"),
                        Map.entry("q", "a=\"b,c\""),
                        Map.entry("Via", "core"),
                        Map.entry("Via", ""));
    }

    @Test
    void quotesInHeadersAreOrdinaryCharacters() {
        assertThat(parse("--header=a\"b=c\"d", "--header", "\"e=f\"", "--header=g=\"h")
                        .headers())
                .containsExactly(Map.entry("a\"b", "c\"d"), Map.entry("\"e", "f\""), Map.entry("g", "\"h"));
    }

    @Test
    void headerWithoutValueIsRefused() {
        assertThatThrownBy(() -> parse("--header=Via")).hasMessageContainingAll("--header", "'Via'", "KEY=VALUE");
    }

    @Test
    void fileIsSentByteForByte() throws IOException {
        byte[] content = "\uFEFFa\r\n\r\n".getBytes(Charset.forName("UTF-16LE"));
        Path file = Files.write(directory.resolve("saved.txt"), content);
        assertThat(parse("--file=" + file)
                        .payloads(null, InputStream.nullInputStream(), content.length)
                        .next())
                .isEqualTo(content);
    }

    @Test
    void largeFileIsRefusedWithItsSizeAndTheLimit() throws IOException {
        Path file = Files.write(directory.resolve("backup.tar"), new byte[1025]);
        assertThatThrownBy(() -> parse("--file=" + file).payloads(null, InputStream.nullInputStream(), 1024))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageContainingAll("1,025 bytes", "1,024 bytes");
    }

    @Test
    void inputThatWouldBeIgnoredIsRefused() {
        assertThatThrownBy(() -> parse("--file=f").validate("text")).hasMessageContaining("cannot be combined");
        assertThatThrownBy(() -> parse("--count=2").validate(null)).hasMessageContaining("--count requires");
    }

    private static ProduceInput parse(String... arguments) {
        CommandLine produce = new CommandLine(new ProduceCommand());
        produce.parseArgs(
                Stream.concat(Stream.of("orders"), Stream.of(arguments)).toArray(String[]::new));
        return (ProduceInput) produce.getMixins().get("input");
    }
}
