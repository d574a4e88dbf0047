package dev.stationmaster.desktop.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.metadata.OperatingSystem;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsoleLogTest {
    @ParameterizedTest
    @CsvSource({
        "LINUX, XDG_STATE_HOME, /x, /x/stationmaster",
        "LINUX, XDG_STATE_HOME, '', /ada/.local/state/stationmaster",
        "WINDOWS, LOCALAPPDATA, /x, /x/Stationmaster/logs",
        "WINDOWS, LOCALAPPDATA, '', /ada/AppData/Local/Stationmaster/logs"
    })
    void theSystemsVariableNamesTheDirectory(OperatingSystem system, String variable, String value, Path expected) {
        assertThat(ConsoleLog.file(system, Map.of(variable, value), Path.of("/ada")))
                .isEqualTo(expected.resolve("console.log"));
    }
}
