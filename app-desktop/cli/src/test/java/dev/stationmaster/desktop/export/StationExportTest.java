package dev.stationmaster.desktop.export;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.desktop.link.ExportSpan;
import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.contract.ExportView;
import dev.stationmaster.gateway.contract.MessagePlace;
import dev.stationmaster.gateway.contract.MessagesView.Header;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class StationExportTest {
    private static final List<ExportSpan> ALL = List.of(new ExportSpan("orders", 0, "oldest", "newest", ""));
    private static final ExportView.Message TEXT = new ExportView.Message(
            1,
            7,
            "2026-03-02T13:02:09.000000001Z",
            "orders$1.final",
            List.of(new Header("trace", "one"), new Header("trace", "two")),
            "say \"hi\",\nthere",
            null);
    private static final ExportView.Message BYTES =
            new ExportView.Message(2, 3, "2026-03-02T13:02:10Z", "orders$2.final", List.of(), null, "5AD/");

    @TempDir
    private Path folder;

    private final Deque<Supplier<ExportView>> answers = new ArrayDeque<>();
    private final List<String> asked = new ArrayList<>();
    private final List<Double> parts = new ArrayList<>();

    private StationExport.Done export(ExportFormat format, Path file) throws InterruptedException {
        return new StationExport(
                        span -> {
                            asked.add(span.from() + " " + span.until());
                            return answers.removeFirst().get();
                        },
                        (part, messages) -> parts.add(part))
                .run(ALL, format, file);
    }

    private void answer(ExportView.Message message, String next, long left) {
        answers.add(() -> new ExportView(List.of(message), next, "up:1=9,2=9", left, List.of()));
    }

    private List<String> names() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    @Test
    void aLineIsAMessageAsItCame() throws Exception {
        answer(TEXT, "up:2=3", 1);
        answer(BYTES, null, 0);
        Path file = folder.resolve("orders.jsonl");
        assertThat(export(ExportFormat.JSONL, file)).isEqualTo(new StationExport.Done(2, List.of()));
        assertThat(Files.readAllLines(file).stream()
                        .map(line -> Json.mapper().readValue(line, ExportView.Message.class)))
                .containsExactly(TEXT, BYTES);
        assertThat(asked).containsExactly("oldest newest", "up:2=3 up:1=9,2=9");
        assertThat(parts).containsExactly(0.5, 1.0);
        assertThat(names()).containsExactly("orders.jsonl");
    }

    @Test
    void aRowIsAMessageAsRfc4180HasIt() throws Exception {
        answer(TEXT, "up:2=3", 1);
        answer(BYTES, null, 0);
        Path file = folder.resolve("orders.csv");
        export(ExportFormat.of(file), file);
        assertThat(file).hasContent("""
                partition,sequence,stored,subject,headers,text,payload\r
                1,7,2026-03-02T13:02:09.000000001Z,orders$1.final,"[{""name"":""trace"",""value"":""one""},\
                {""name"":""trace"",""value"":""two""}]","say ""hi"",
                there",\r
                2,3,2026-03-02T13:02:10Z,orders$2.final,[],,5AD/\r
                """);
    }

    @ParameterizedTest
    @EnumSource
    void halfAnExportNeverBearsItsName(ExportFormat format) throws Exception {
        answer(TEXT, "up:2=3", 1);
        answers.add(() -> {
            throw LinkException.refused("SM-STATION-UNKNOWN", "Station orders does not exist");
        });
        Path file = folder.resolve("taken");
        assertThatThrownBy(() -> export(format, file))
                .hasMessage("Export failed after 1 message: Station orders does not exist; taken was not written, and"
                        + " the partial output is in " + file + ".stationmaster-part");
        assertThat(names()).containsExactly("taken.stationmaster-part");

        answer(BYTES, "up:1=8", 1);
        answers.add(() -> {
            Thread.currentThread().interrupt();
            throw LinkException.unreachable("the request was cancelled");
        });
        assertThatThrownBy(() -> export(format, file)).isInstanceOf(InterruptedException.class);
        assertThat(names()).containsExactly("taken.stationmaster-part");

        answer(BYTES, null, 0);
        export(format, file);
        assertThat(names()).as("nothing is left of those before").containsExactly("taken");
        if (format == ExportFormat.RAW) {
            assertThat(file.resolve("2-3")).hasBinaryContent(new byte[] {(byte) 0xe4, 0, (byte) 0xff});
            assertThat(file.toFile().list()).containsExactly("2-3");
        }
    }

    @Test
    void aLeaderThatMovesIsWaitedFor() throws Exception {
        answer(TEXT, "up:2=3", 1);
        answers.add(() -> {
            throw LinkException.refused("SM-PARTITION-UNAVAILABLE", "Partition 2 has no leader that answers");
        });
        answer(BYTES, null, 0);
        assertThat(export(ExportFormat.JSONL, folder.resolve("x")).messages()).isEqualTo(2);
        assertThat(asked.get(1)).isEqualTo(asked.get(2));
    }

    @Test
    void whatCannotBeReadOrWrittenAtAllLeavesNothing() throws Exception {
        answers.add(() -> {
            throw LinkException.unreachable("nobody answers");
        });
        assertThatThrownBy(() -> export(ExportFormat.JSONL, folder.resolve("x")))
                .hasMessage("nobody answers");
        Path nowhere = folder.resolve("none/x");
        assertThatThrownBy(() -> export(ExportFormat.CSV, nowhere))
                .hasMessage("Failed to write " + nowhere + ": the parent directory does not exist: " + nowhere
                        + ".stationmaster-part");
        assertThat(names()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void twoExportsDoNotMix(ExportFormat format) throws Exception {
        Path file = folder.resolve("x");
        answer(TEXT, "up:2=3", 1);
        answers.add(() -> {
            assertThatThrownBy(() -> export(format, file)).hasMessageContaining("another export is writing to " + file);
            return new ExportView(List.of(BYTES), null, "up:1=9", 0, List.of());
        });
        answer(TEXT, null, 0);
        assertThat(export(format, file).messages()).isEqualTo(2);
        assertThat(names()).containsExactly("x");
    }

    @Test
    void aPartialFileOfAnotherProgramStays() throws Exception {
        Path download = Files.writeString(folder.resolve("x.part"), "mine");
        answer(TEXT, null, 0);
        export(ExportFormat.JSONL, folder.resolve("x"));
        assertThat(download).hasContent("mine");
    }

    @Test
    void aFolderIsNoFile() {
        assertThatThrownBy(() -> export(ExportFormat.JSONL, folder))
                .hasMessageContaining(folder + " is a directory; specify a file");
    }

    @Test
    void neighboursAmongMarkedMessagesAreOneSpan() {
        List<MessagePlace> marked = List.of(
                new MessagePlace(2, 5), new MessagePlace(1, 8), new MessagePlace(1, 7), new MessagePlace(1, 10));
        assertThat(ExportSpan.of("orders", marked))
                .containsExactly(
                        new ExportSpan("orders", 1, "seq:7", "seq:8", ""),
                        new ExportSpan("orders", 1, "seq:10", "seq:10", ""),
                        new ExportSpan("orders", 2, "seq:5", "seq:5", ""));
    }
}
