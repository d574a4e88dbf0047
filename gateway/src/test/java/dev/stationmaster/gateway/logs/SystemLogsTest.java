package dev.stationmaster.gateway.logs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SystemLogsTest {
    @TempDir
    private Path directory;

    private SystemLogs logs() {
        return new SystemLogs(Optional.of(directory), () -> Instant.EPOCH);
    }

    /// Three entries share each millisecond.
    private static String lines(String level, int fromInclusive, int toExclusive) {
        return IntStream.range(fromInclusive, toExclusive)
                .mapToObj(i -> String.format(
                        Locale.ROOT,
                        "2026-06-01 12:00:%02d.%03d %-5s entry %d %s\n",
                        i / 3_000,
                        i / 3 % 1_000,
                        level,
                        i,
                        "x".repeat(200)))
                .collect(Collectors.joining());
    }

    @Test
    void pagesReachEveryEntryOfAllSourcesAndRotatedFiles() throws IOException {
        Files.writeString(directory.resolve("node-1.log.1"), lines("INFO", 0, 150));
        Files.writeString(directory.resolve("node-1.log"), lines("INFO", 150, 600));
        Files.writeString(directory.resolve("gateway.log"), lines("INFO", 0, 120));
        Map<Long, SystemLogEntry> seen = new TreeMap<>();
        long start = Long.MAX_VALUE;
        List<SystemLogEntry> page;
        do {
            page = logs().page(_ -> true, _ -> true, start);
            assertThat(page).extracting(SystemLogEntry::sequence).isSortedAccordingTo(Comparator.reverseOrder());
            page.forEach(entry -> seen.put(entry.sequence(), entry));
            start = page.getLast().sequence();
        } while (page.size() == SystemLogs.PAGE_SIZE);
        assertThat(seen.values())
                .hasSize(720)
                .map(entry -> entry.source() + entry.text())
                .doesNotHaveDuplicates();
    }

    @Test
    void aFilterSearchesBackToTheStartAndKeepsStackTraces() throws IOException {
        Files.writeString(
                directory.resolve("node-2.log"),
                "JVM warning\n2026-06-01 11:00:00.000 ERROR failed\n\tat Main\n" + lines("INFO", 0, 1_000));
        assertThat(logs().page(_ -> true, "err"::equals, Long.MAX_VALUE))
                .map(entry -> entry.source() + " " + entry.text())
                .containsExactly("memphis-1 failed\n\tat Main");
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        logs().writeTo(out);
        assertThat(out.toString(StandardCharsets.UTF_8).lines())
                .hasSize(1_001)
                .first()
                .asString()
                .endsWith("err failed\\n\tat Main");
    }
}
