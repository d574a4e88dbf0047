package dev.stationmaster.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.stationmaster.metadata.OperatingSystem;
import dev.stationmaster.testing.StartsProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

@StartsProcesses
class SessionPriorityTest {
    private static final Path AUTOGROUP = Path.of("/proc/self/autogroup");
    private static final int ROUNDS = 3;

    @Test
    void changesAboveTheRateLimitOfTheKernelAreRetried() throws Exception {
        assumeTrue(Files.exists(AUTOGROUP), "needs Linux with autogroups");
        List<String> command = new ArrayList<>();
        if (OperatingSystem.current().isRoot()) {
            // This capability lifts the limit.
            command.addAll(List.of("setpriv", "--bounding-set=-sys_admin", "--inh-caps=-sys_admin"));
        }
        command.addAll(List.of(
                "setsid",
                "--wait",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                Changes.class.getName()));

        Process changes = new ProcessBuilder(command).redirectErrorStream(true).start();
        List<String> output = changes.inputReader().lines().toList();

        assertThat(changes.waitFor()).as("%s", output).isZero();
        assertThat(output).filteredOn(line -> line.endsWith(" nice 0")).hasSize(ROUNDS);
    }

    /// Lowers and at once restores the priority of its own session.
    static final class Changes {
        public static void main(String[] arguments) throws IOException {
            for (int round = 0; round < ROUNDS; ) {
                // Other processes use up the same limit.
                if (SessionPriority.tryLower(ProcessHandle.current())) {
                    SessionPriority.restore(ProcessHandle.current());
                    System.out.print(Files.readString(AUTOGROUP));
                    round++;
                }
            }
        }
    }
}
