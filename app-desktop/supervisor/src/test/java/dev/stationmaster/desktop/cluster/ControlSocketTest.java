package dev.stationmaster.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.gateway.SupervisorClient;
import dev.stationmaster.metadata.OperatingSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The control channel where no Unix-domain socket is to be had, as on some Windows. Here the path is too long for one.
class ControlSocketTest {
    @TempDir
    Path directory;

    private final AtomicInteger requests = new AtomicInteger();

    @Test
    void theOwnerIsServedOverTheLoopback() throws IOException {
        SupervisorClient client = new SupervisorClient(Optional.of(path()));
        try (ControlSocket _ = open()) {
            assertThat(client.isThere()).isTrue();
            client.stop();
            assertThat(requests).hasValue(1);
            if (OperatingSystem.current() != OperatingSystem.WINDOWS) {
                assertThat(Files.getPosixFilePermissions(path()))
                        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
            }
        }
        assertThat(client.isThere()).isFalse();
    }

    @Test
    void nothingIsAskedUnlessBothEndsKnowTheirSecret() throws IOException {
        SupervisorClient client = new SupervisorClient(Optional.of(path()));
        try (ControlSocket _ = open()) {
            String whole = Files.readString(path());
            for (String secret : List.of(whole.split(" ")).subList(1, 3)) {
                Files.writeString(path(), whole.replace(secret, "0".repeat(secret.length())));
                assertThat(client.isThere()).isFalse();
                assertThatThrownBy(client::stop).hasMessageContaining("is unreachable");
            }
            assertThat(requests).hasValue(0);
        }
    }

    private Path path() {
        return directory.resolve("s".repeat(120));
    }

    private ControlSocket open() throws IOException {
        return ControlSocket.at(path(), _ -> Map.of("ok", true, "number", requests.incrementAndGet()));
    }
}
