package dev.stationmaster.desktop.logs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogDirectoryTest {
    private static final Instant START = Instant.parse("2026-03-01T12:00:00Z");
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS", Locale.ROOT);

    @TempDir
    Path logs;

    @Test
    void processesAndRotatedFilesAreMergedByTime() throws IOException {
        append("node-1.log.1", line(1, "INFO", "rotated"));
        append("node-1.log", line(4, "ERROR", "failed") + "java.io.IOException: closed\n\tat a.B.c(B.java:1)\n");
        append("supervisor-errors.log", line(2, "INFO", "detached"));
        append(
                "postgres.log",
                "2026-03-01 12:00:03.000 UTC [7] FATAL:  refused\n2026-03-01 12:00:03.000 UTC [7] DETAIL:  why\n");
        append("notes.log", line(0, "INFO", "not a process"));

        List<LogRecord> records = new LogDirectory(logs, LogFilter.ALL).pollNewest(10);

        assertThat(records.stream()
                        .map(record -> record.process() + " " + record.level().id() + " " + record.message()))
                .containsExactly(
                        "node-1 info rotated",
                        "supervisor info detached",
                        "postgres error refused",
                        "node-1 error failed");
        assertThat(records.get(2).details()).containsExactly("DETAIL:  why");
        assertThat(records.get(3).details()).hasSize(2);
    }

    @Test
    void eachPartOfAFilterNarrowsTheResult() throws IOException {
        append(
                "node-1.log",
                line(1, "WARN", "Disk early")
                        + line(2, "INFO", "disk low level")
                        + line(3, "WARN", "other text")
                        + line(4, "ERROR", "DISK match")
                        + line(9, "WARN", "disk late"));
        append("gateway.log", line(4, "WARN", "disk of another process"));
        LogFeed feed =
                new LogDirectory(logs, new LogFilter(Set.of("node-1"), LogLevel.WARN, "Disk", millis(2), millis(4)));

        assertThat(messages(feed)).containsExactly("DISK match");
        assertThat(feed.processes()).containsExactly("gateway", "node-1");
    }

    @Test
    void followingLosesAndRepeatsNothingAcrossRotations() throws IOException {
        LogFeed feed = new LogDirectory(logs, LogFilter.ALL);
        assertThat(messages(feed)).isEmpty();
        String split = line(2, "INFO", "split");
        append("node-1.log", line(1, "INFO", "first") + split.substring(0, 10));
        assertThat(messages(feed)).containsExactly("first");

        append("node-1.log", split.substring(10, 20));
        Files.move(logs.resolve("node-1.log"), logs.resolve("node-1.log.1"));
        append("node-1.log", split.substring(20) + line(3, "INFO", "renamed"));
        assertThat(messages(feed)).containsExactly("split", "renamed");

        append("node-1.log", line(4, "INFO", "copied"));
        Files.copy(logs.resolve("node-1.log"), logs.resolve("node-1.log.1"), StandardCopyOption.REPLACE_EXISTING);
        Files.writeString(logs.resolve("node-1.log"), "");
        assertThat(messages(feed)).containsExactly("copied");
        assertThat(messages(feed)).isEmpty();

        append("node-1.log", line(5, "INFO", "truncated"));
        assertThat(messages(feed)).containsExactly("truncated");
        assertThat(messages(feed)).isEmpty();
    }

    @Test
    void outputOfTheJvmIsARecordOfItsOwn() throws IOException {
        append(
                "node-1.log",
                line(1, "INFO", "ready") + "Terminating due to java.lang.OutOfMemoryError: Java heap space\n");

        assertThat(new LogDirectory(logs, LogFilter.ALL).pollNewest(1))
                .containsExactly(new LogRecord(
                        millis(1),
                        "node-1",
                        LogLevel.ERROR,
                        "Terminating due to java.lang.OutOfMemoryError: Java heap space"));
    }

    @Test
    void endlessLinesAndStackTracesAreTruncated() throws IOException {
        append(
                "node-1.log",
                line(1, "INFO", "x".repeat(200_000))
                        + line(2, "ERROR", "deep")
                        + "\tat a.B.c(B.java:1)\n".repeat(10_000)
                        + line(3, "INFO", "after"));

        assertThat(new LogDirectory(logs, LogFilter.ALL).pollNewest(10))
                .hasSize(3)
                .allMatch(record -> record.text().length() < 2 * LogLines.LINE_BYTES_MAX);
    }

    private static List<String> messages(LogFeed feed) throws IOException {
        return feed.pollNewest(100).stream().map(LogRecord::message).toList();
    }

    private static long millis(int second) {
        return START.plusSeconds(second).toEpochMilli();
    }

    private static String line(int second, String level, String message) {
        return "%s %-5s [main] Node - %s\n"
                .formatted(TIME.format(START.plusSeconds(second).atZone(ZoneId.systemDefault())), level, message);
    }

    private void append(String file, String text) throws IOException {
        Files.writeString(logs.resolve(file), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}
