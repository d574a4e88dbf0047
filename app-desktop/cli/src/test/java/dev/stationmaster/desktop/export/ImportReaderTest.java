package dev.stationmaster.desktop.export;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.gateway.contract.ExportView;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ImportReaderTest {
    private static final String LINES = "{\"text\":\"größe 😀\"}\n{\"payload\":\"AP8=\"}\n";

    @TempDir
    private Path folder;

    private static ImportFile of(Path file, ImportFormat format) {
        return new ImportFile(file, file.toString(), format, "--format");
    }

    private static List<String> read(Path file) throws InterruptedException {
        List<String> payloads = new ArrayList<>();
        ImportReader.read(
                of(file, null),
                (line, _) ->
                        payloads.add(HexFormat.of().formatHex(line.message().bytes())));
        return payloads;
    }

    @ParameterizedTest
    @CsvSource({"UTF-8,true", "UTF-8,false", "UTF-16LE,true", "UTF-16LE,false", "UTF-16BE,true", "UTF-32LE,true"})
    void theWayAFileWasSavedChangesNothing(String charset, boolean hasMark) throws Exception {
        String text = LINES.repeat(5_000);
        String saved = (hasMark ? "\uFEFF" : "") + "\r\n"
                + text.replace("\n", "\r\n \r\n").stripTrailing();

        assertThat(read(Files.writeString(folder.resolve("saved"), saved, Charset.forName(charset))))
                .hasSize(10_000)
                .isEqualTo(read(Files.writeString(folder.resolve("plain"), text)))
                .endsWith("6772c3b6c39f6520f09f9880", "00ff");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"text\":|not valid JSON",
                "{\"text\":\"a\"} {}|more text after",
                "[1]|not in the format export",
                "{\"text\":\"a\",\"payload\":\"\"}|exactly one of the fields",
                "{\"payload\":\"*\"}|not valid Base64",
                "{\"text\":\"\",\"headers\":[null]}|a header lacks",
                "{\"text\":\"\",\"headers\":[{\"name\":\"a\",\"value\":\"1\\r\\nb: 2\"}]}|has a line break",
                "{\"text\":\"é\"}|not valid UTF-8"
            })
    void aBadLineIsNamedByItsNumber(String line, String problem) throws Exception {
        Path file = Files.writeString(
                folder.resolve("bad"), "{\"text\":\"a\"}\n\n" + line + "\n{}", StandardCharsets.ISO_8859_1);

        assertThatThrownBy(() -> StationImport.validate(of(file, null)))
                .hasMessageStartingWith("Line 3 of")
                .hasMessageContaining(problem);
    }

    @ParameterizedTest
    @CsvSource({"JSONL", "CSV", "RAW"})
    void eachFormatOfAnExportIsRead(ExportFormat format) throws Exception {
        List<String> texts = List.of("=1+1", "'=1", "'plain", "-5", "a,\"b\"\r\n\nc;", "");
        Path file = folder.resolve("export");
        try (MessageFile out = format.open(file)) {
            for (int i = 0; i < texts.size(); i++) {
                out.write(new ExportView.Message(1, 8 + i, "", "s$1.final", List.of(), texts.get(i), null));
            }
            out.finish();
        }

        assertThat(read(file))
                .isEqualTo(texts.stream()
                        .map(text -> HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8)))
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Text,PAYLOAD\na,\n,AP8=\n",
                " text ,payload\na,\n,AP8=\n",
                "text,payload\na,\n,\n,AP8=\n,\n",
                "sep=;\ntext;payload\na;\n;AP8=\n",
                "text,payload\ra,\r,AP8=\r",
                "{\"text\":\"a\"}\r{\"payload\":\"AP8=\"}"
            })
    void whatASpreadsheetOrEditorChangesIsIgnored(String saved) throws Exception {
        assertThat(read(Files.writeString(folder.resolve("saved"), saved))).containsExactly("61", "00ff");
    }

    @Test
    void aTableWithoutItsPayloadsOrItsHeaderIsRejected() throws Exception {
        Path cut = Files.writeString(folder.resolve("cut"), "partition,text\r\n1,a\r\n1,\r\n");
        Path titled = Files.writeString(folder.resolve("titled"), "Orders\ntext\na\n");

        assertThatThrownBy(() -> read(cut)).hasMessageContainingAll("Line 3 of", "no column 'payload'");
        assertThatThrownBy(() -> read(titled)).hasMessageContainingAll("Line 1 of", "CSV header");
    }

    @Test
    void anExportOfDeadLettersIsRead() throws Exception {
        String line =
                "{\"letter\":{\"partition\":2,\"payload\":\"AP8=\"},\"headers\":[{\"name\":\"a\",\"value\":\"1\"}]}";

        assertThat(read(Files.writeString(folder.resolve("letters"), line))).containsExactly("00ff");
    }
}
