package dev.stationmaster.metadata.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.metadata.OperatingSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What PostgreSQL's programs need on Windows. The long run starts them under Wine.
class WindowsProgramsTest {
    @Test
    void theVisualCppLibrariesOfTheJdkAreCopied(@TempDir Path jdk, @TempDir Path postgres) throws IOException {
        Files.createDirectories(jdk.resolve("bin"));
        Files.createDirectories(postgres.resolve("bin"));
        Files.writeString(jdk.resolve("bin/vcruntime140.dll"), "code");
        Files.writeString(jdk.resolve("bin/java.dll"), "other");
        assertThat(Binaries.copyVisualCpp(jdk, postgres)).containsExactly("4 bin/vcruntime140.dll");
        assertThat(postgres.resolve("bin/vcruntime140.dll")).hasContent("code");
    }

    @Test
    void aSilentFailureHasItsExitCode() {
        assertThat(Program.reason("\n", 3)).isEqualTo("no output, exit code 3");
        assertThat(Program.reason("", 0xC0000005)).isEqualTo("no output, exit code 0xC0000005");
        assertThat(Program.reason("", 0xC0000135)).contains("0xC0000135", "Visual C++");
        assertThat(Program.reason("FATAL: full\nremoving", 1)).isEqualTo("FATAL: full");
    }

    @Test
    void initdbAcceptsItsOwnPathInTheCodePage() {
        String accented = "C:\\Users\\Renée\\initdb.exe";
        assertThat(ServerSettings.templateEncoding(OperatingSystem.WINDOWS, accented))
                .isEqualTo("SQL_ASCII");
        assertThat(ServerSettings.templateEncoding(OperatingSystem.WINDOWS, "C:\\Users\\Ann\\initdb.exe"))
                .isEqualTo("UTF8");
        assertThat(ServerSettings.templateEncoding(OperatingSystem.LINUX, accented))
                .isEqualTo("UTF8");
    }
}
