package dev.stationmaster.desktop.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.metadata.OperatingSystem;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CloseActionTest {
    @ParameterizedTest
    @CsvSource({
        "MACOS, false, true, CLOSE",
        "MACOS, false, false, CLOSE",
        "MACOS, true, true, QUIT",
        "MACOS, true, false, QUIT",
        "WINDOWS, false, true, CLOSE_TO_TRAY",
        "WINDOWS, true, true, CLOSE_TO_TRAY",
        "LINUX, false, true, CLOSE_TO_TRAY",
        "LINUX, true, false, CLOSE"
    })
    void theWindowHidesOnlyWithATrayAndNeverOnMacos(
            OperatingSystem system, boolean isMinimized, boolean hasClusterInTray, CloseAction expected) {
        assertThat(CloseAction.of(system, isMinimized, hasClusterInTray)).isEqualTo(expected);
    }
}
