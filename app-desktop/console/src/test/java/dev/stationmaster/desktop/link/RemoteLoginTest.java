package dev.stationmaster.desktop.link;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.preview.PreviewGateway;
import dev.stationmaster.engine.contract.TlsFiles;
import java.net.URI;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RemoteLoginTest {
    private static LoginResult.Reason failure(Credentials credentials) throws InterruptedException {
        return ((LoginResult.Failed) RemoteLogin.attempt(credentials, false)).reason();
    }

    @Test
    void thePasswordIsNotSentToAServerThatIsNotAGateway() throws Exception {
        try (PreviewGateway server = new PreviewGateway()) {
            server.version = "";
            assertThat(failure(new Credentials(server.api(), "root", "secret")))
                    .isEqualTo(LoginResult.Reason.NOT_A_GATEWAY);
            assertThat(server.requests).containsExactly("/api/monitoring/getClusterInfo");
        }
    }

    @Test
    void throttlingAndAMissingCaFileAreNotReportedAsAWrongPassword(@TempDir Path folder) throws Exception {
        try (PreviewGateway gateway = new PreviewGateway()) {
            gateway.loginStatus = 429;
            assertThat(failure(new Credentials(gateway.api(), "root", PreviewGateway.PASSWORD)))
                    .isEqualTo(LoginResult.Reason.THROTTLED);
            URI secure = URI.create("https://" + gateway.api().getAuthority());
            TlsFiles missing = new TlsFiles("", "", folder.resolve("ca.pem").toString());
            assertThat(failure(new Credentials(secure, "root", "secret", missing)))
                    .isEqualTo(LoginResult.Reason.TLS_FILES);
        }
    }
}
