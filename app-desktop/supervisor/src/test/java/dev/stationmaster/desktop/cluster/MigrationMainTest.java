package dev.stationmaster.desktop.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.testing.StartsProcesses;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@StartsProcesses
class MigrationMainTest {
    private final List<Path> classPath =
            new ArrayList<>(Installation.ofThisProcess().classPath());

    @TempDir
    Path directory;

    @Test
    void aClassPathWithoutALibraryOfTheNodesIsRefused() throws IOException {
        classPath.removeIf(entry -> entry.toString().contains("netty-codec-mqtt"));

        assertThat(migrate()).contains("SM-INSTALLATION", "class io.netty.handler.codec.mqtt.", "No node was stopped");
    }

    @Test
    void aLibraryThatTheManifestListsMustExist() throws IOException {
        classPath.addFirst(InstallationTest.writeManifest(directory.resolve("main.jar"), "pruned.jar"));

        assertThat(migrate()).contains("SM-INSTALLATION", "pruned.jar is missing");
    }

    @Test
    void aCompleteClassPathReachesTheDataDirectory() throws IOException {
        assertThat(migrate()).contains("SM-CREDENTIALS");
    }

    private String migrate() throws IOException {
        List<String> command = JavaCommand.supervisor(classPath, MigrationMain.class.getName());
        command.add(directory.toString());
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        return new String(process.getInputStream().readAllBytes(), UTF_8);
    }
}
