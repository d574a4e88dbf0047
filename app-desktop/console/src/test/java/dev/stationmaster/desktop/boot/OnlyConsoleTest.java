package dev.stationmaster.desktop.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OnlyConsoleTest {
    @TempDir
    Path folder;

    @Test
    void theSecondCallsTheFirstAndIsNotOne() throws Exception {
        BlockingQueue<List<String>> calls = new LinkedBlockingQueue<>();
        try (OnlyConsole first = OnlyConsole.claim(folder, ":0", List.of()).orElseThrow()) {
            first.onCall(calls::add);
            for (int i = 0; i < 3; i++) {
                List<String> arguments = List.of("--data", "/a földer").subList(0, i);
                assertThat(OnlyConsole.claim(folder, ":0", arguments)).isEmpty();
                assertThat(calls.poll(30, TimeUnit.SECONDS)).isEqualTo(arguments);
            }
            try (OnlyConsole elsewhere =
                    OnlyConsole.claim(folder, ":1", List.of()).orElseThrow()) {
                assertThat(elsewhere).isNotSameAs(first);
            }
        }
        try (OnlyConsole next = OnlyConsole.claim(folder, ":0", List.of()).orElseThrow()) {
            assertThat(next).isNotNull();
        }
    }

    @Test
    void whatADeadOneLeftIsNoConsole() throws Exception {
        Files.writeString(folder.resolve("console.lock"), "/gone");
        Files.createFile(folder.resolve("console.sock"));
        try (OnlyConsole console = OnlyConsole.claim(folder, "", List.of()).orElseThrow()) {
            assertThat(console).isNotNull();
        }
    }
}
