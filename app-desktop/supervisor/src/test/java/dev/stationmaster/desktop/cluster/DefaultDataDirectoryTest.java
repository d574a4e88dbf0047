package dev.stationmaster.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.metadata.OperatingSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows ignores HOME")
class DefaultDataDirectoryTest {
    @TempDir
    Path home;

    @ParameterizedTest
    @CsvSource({
        "LINUX, XDG_DATA_HOME, /x, /x/stationmaster",
        "LINUX, XDG_DATA_HOME, ~/x, x/stationmaster",
        "WINDOWS, LOCALAPPDATA, /x, /x/Stationmaster/data",
        "MACOS, STATIONMASTER_DATA, /x, /x",
        "LINUX, STATIONMASTER_DATA, ~/x, x"
    })
    void aVariableNamesTheDirectory(OperatingSystem system, String variable, String value, String expected) {
        assertThat(DefaultDataDirectory.of(system, Map.of("HOME", home.toString(), variable, value)))
                .isEqualTo(withoutNotice(home.resolve(expected)));
    }

    @ParameterizedTest
    @CsvSource({
        "LINUX, .local/share/stationmaster",
        "MACOS, Library/Application Support/Stationmaster/data",
        "WINDOWS, AppData/Local/Stationmaster/data"
    })
    void withEmptyVariablesTheClusterIsInHome(OperatingSystem system, String expected) throws IOException {
        // With a cluster here, the result does not depend on the account's home.
        Path data = Files.createDirectories(home.resolve(expected));
        Files.createFile(new DataDirectory(data).secretsFile());
        Map<String, String> variables =
                Map.of("HOME", home.toString(), "STATIONMASTER_DATA", "", "XDG_DATA_HOME", "", "LOCALAPPDATA", "");

        assertThat(DefaultDataDirectory.of(system, variables)).isEqualTo(withoutNotice(data));
    }

    @Test
    void ourVariableTakesPrecedenceOverTheSystems() {
        Map<String, String> variables = Map.of("STATIONMASTER_DATA", "/ours", "XDG_DATA_HOME", "~bob/invalid");

        assertThat(DefaultDataDirectory.of(OperatingSystem.LINUX, variables))
                .isEqualTo(withoutNotice(Path.of("/ours")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"STATIONMASTER_DATA", "XDG_DATA_HOME"})
    void anInvalidVariableIsNamed(String variable) {
        assertThatThrownBy(() -> DefaultDataDirectory.of(OperatingSystem.LINUX, Map.of(variable, "~bob/x")))
                .isInstanceOf(ClusterException.class)
                .hasMessageContaining("Invalid " + variable);
    }

    private static DefaultDataDirectory withoutNotice(Path root) {
        return new DefaultDataDirectory(new DataDirectory(root), Optional.empty());
    }
}
