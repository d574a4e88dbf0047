package dev.stationmaster.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OperatingSystemTest {
    @Test
    void windowsRunsNoSetsidThatItFinds() {
        assertThat(OperatingSystem.named("Windows 11").ownSession()).isEmpty();
    }

    @Test
    void onWindowsRootIsAnOrdinaryName() {
        assertThat(OperatingSystem.named("Windows Server 2025").isRoot("root")).isFalse();
        assertThat(OperatingSystem.named("Mac OS X").isRoot("root")).isTrue();
        assertThat(OperatingSystem.named("Mac OS X").isRoot("ana")).isFalse();
    }
}
