package dev.stationmaster.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.OutputStreamAppender;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessLogTest {
    private static final char ESCAPE = 0x1b;

    private final LoggerContext context = new LoggerContext();
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final Logger log = context.getLogger("dev.stationmaster.engine.Session");

    @BeforeEach
    void captureOutput() {
        context.setMDCAdapter(new LogbackMDCAdapter());
        new ProcessLog().configure(context);
        var appender = context.getLogger(Logger.ROOT_LOGGER_NAME)
                .iteratorForAppenders()
                .next();
        ((OutputStreamAppender<?>) appender).setOutputStream(output);
    }

    @Test
    void clientTextStaysWithinItsLine() {
        log.error(
                "Client '{}' in C:\\data: 100%s Zürich",
                "a\r\nb" + ESCAPE + "[2J" + (char) 0x9b + (char) 0x2028 + (char) 0x202e);
        assertThat(lines())
                .singleElement()
                .asString()
                .matches("\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d\\.\\d{3} ERROR \\[.+] Session - .*")
                .endsWith("Client 'a\\r\\nb\\u001b[2J\\u009b\\u2028\\u202e' in C:\\data: 100%s Zürich");
    }

    @Test
    void exceptionMessagesAreEscapedAndStackTracesAreKept() {
        Exception failure = new IllegalStateException("a\nforged", new IOException("b\nforged" + ESCAPE));
        failure.addSuppressed(new IOException("c\nforged"));
        log.error("Request failed", failure);
        assertThat(lines())
                .noneMatch(line -> line.startsWith("forged") || line.indexOf(ESCAPE) >= 0)
                .contains(
                        "java.lang.IllegalStateException: a\\nforged",
                        "Caused by: java.io.IOException: b\\nforged\\u001b")
                .anyMatch(line -> line.endsWith("Suppressed: java.io.IOException: c\\nforged"))
                .anyMatch(line -> line.startsWith("\tat " + getClass().getName()));
    }

    @Test
    void anAppendToAClosingReplicaIsNoErrorButOtherFailuresAre() {
        Logger ratis = context.getLogger("org.apache.ratis.server.RaftServer$Division");
        String format = "{}: Failed appendEntries* {}";
        ratis.error(format, "n1", "#1", new ServerNotReadyException());
        ratis.error(format, "n1", "#2", new IllegalStateException("log is expected to be opened but it is CLOSED"));
        assertThat(lines()).isEmpty();

        ratis.error(format, "n1", "#3", new IllegalStateException("gap between entries"));
        log.error("Proposal failed", new ServerNotReadyException());
        assertThat(lines()).filteredOn(line -> line.contains(" ERROR ")).hasSize(2);
    }

    @Test
    void aConnectionThatAnInterruptClosedIsNoWarning() {
        Logger pool = context.getLogger("com.zaxxer.hikari.pool.ProxyConnection");
        Thread.currentThread().interrupt();
        try {
            pool.warn("canceled");
            log.warn("unrelated");
        } finally {
            Thread.interrupted();
        }
        pool.warn("broken");
        assertThat(lines())
                .extracting(line -> line.substring(line.lastIndexOf(' ') + 1))
                .containsExactly("unrelated", "broken");
    }

    /// This module does not depend on Ratis.
    private static final class ServerNotReadyException extends IOException {}

    @Test
    void aLogFileIsBoundedAndHasWhatStderrOmits(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("100%d (new)/console.log");
        assertThat(ProcessLog.tryAddFile(context, file)).isTrue();
        for (int i = 0; i < 350; i++) {
            log.info("x".repeat(10_000));
        }
        log.error(ProcessLog.FILE_ONLY, "No window in Zürich");
        log.warn("Both");
        assertThat(lines()).singleElement().asString().endsWith("Both");
        context.stop();

        assertThat(Files.readString(file)).contains("No window in Zürich", "Both");
        assertThat(file.getParent().toFile().listFiles())
                .hasSize(2)
                .allSatisfy(kept -> assertThat(kept.length()).isLessThan(1_100_000));
    }

    @Test
    void aFileThatCannotBeWrittenLeavesStderrWorking(@TempDir Path folder) {
        assertThat(ProcessLog.tryAddFile(context, folder)).isFalse();
        log.warn("Still here");
        assertThat(lines()).hasSize(1);
    }

    private List<String> lines() {
        return output.toString(StandardCharsets.UTF_8).lines().toList();
    }
}
