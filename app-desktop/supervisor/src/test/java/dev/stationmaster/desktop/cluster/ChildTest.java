package dev.stationmaster.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.testing.StartsProcesses;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@StartsProcesses
class ChildTest {
    @TempDir
    Path directory;

    /// As a node does that is just opening its files.
    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell and signals")
    void whatIsNotReadyYetCannotPutOffItsEnd() throws Exception {
        List<String> stubborn = List.of("sh", "-c", "trap '' TERM; while :; do sleep 1; done");
        Child child = Child.start("stubborn", stubborn, Map.of(), new BoundedLog(directory.resolve("log")));
        child.terminate();
        assertThat(child.exit().get(60, TimeUnit.SECONDS)).isEqualTo(137);
    }

    /// After a signal its exit code would be 143, and on Windows it would have been killed.
    @Test
    void whatIsReadyIsStoppedWithoutASignal() throws Exception {
        Child child = ready();
        child.terminate();
        assertThat(child.exit().get(60, TimeUnit.SECONDS)).isZero();
    }

    @Test
    void itsLineKeepsItsLettersInAnyLocale() throws Exception {
        Child child = ready();
        child.kill();
        child.exit().get(60, TimeUnit.SECONDS);
        assertThat(child.ready().get().path("data").asString()).isEqualTo("für");
    }

    /// Only stderr reaches the supervisor's log, and the first line of a child's stdout is read as its ready line.
    @Test
    void aJvmThatCannotStartReportsTheCauseOnStderr() throws Exception {
        List<String> command = JavaCommand.supervisor(
                Installation.ofThisProcess().classPath(), FakeGatewayMain.class.getName(), "-Xms128m");
        Path errors = directory.resolve("errors.log");

        Process process =
                JavaCommand.builder(command).redirectError(errors.toFile()).start();

        assertThat(process.getInputStream()).isEmpty();
        assertThat(process.waitFor()).isEqualTo(1);
        assertThat(errors).content().contains("Initial heap size");
    }

    private Child ready() throws Exception {
        List<String> command = JavaCommand.gateway(
                Installation.ofThisProcess().classPath(), FakeGatewayMain.class.getName(), List.of());
        Map<String, String> codePage = Map.of("JAVA_TOOL_OPTIONS", "-Dstdout.encoding=US-ASCII");
        // In no folder, so that nothing is written while the test's own is deleted.
        Child child = Child.start("gateway", command, codePage, new BoundedLog(directory.resolve("none/log")));
        child.ready().get(60, TimeUnit.SECONDS);
        return child;
    }
}
