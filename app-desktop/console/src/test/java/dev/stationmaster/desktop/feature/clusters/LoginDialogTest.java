package dev.stationmaster.desktop.feature.clusters;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.link.LoginResult.Reason;
import dev.stationmaster.metadata.OperatingSystem;
import org.junit.jupiter.api.Test;

class LoginDialogTest {
    @Test
    void onlyAFailedConnectionOnMacosNamesTheLocalNetworkPermission() {
        assertThat(LoginDialog.localNetworkHint(Reason.REFUSED, OperatingSystem.MACOS))
                .contains("Local Network");
        assertThat(LoginDialog.localNetworkHint(Reason.PASSWORD, OperatingSystem.MACOS))
                .isEmpty();
        assertThat(LoginDialog.localNetworkHint(Reason.REFUSED, OperatingSystem.LINUX))
                .isEmpty();
    }
}
