package dev.stationmaster.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalSupervisorTest {
    private static final long UNUSED_PID = Integer.MAX_VALUE;

    private DataDirectory data;

    @BeforeEach
    void createDirectory(@TempDir Path directory) {
        data = new DataDirectory(directory);
        data.create();
    }

    @Test
    void aLockedDirectoryIsNotReportedAsStopped() {
        try (DataLock _ = DataLock.take(data)) {
            assertThatThrownBy(() -> LocalSupervisor.stop(data, Duration.ZERO))
                    .hasMessageContainingAll("nothing was stopped", data.toString());
        }
        assertThat(LocalSupervisor.stop(data)).isFalse();
    }

    @Test
    void aStartingSupervisorIsStoppedOnceItAcceptsRequests() throws IOException {
        List<String> requests = new CopyOnWriteArrayList<>();
        try (ControlSocket _ = ControlSocket.at(data.run().resolve(ControlSocket.NAME), request -> {
            requests.add(request.path("op").asString());
            if (requests.size() == 1) {
                throw ClusterException.failed("SM-STARTING", "the cluster is still starting");
            }
            return Map.of("ok", true, "running", false, "supervisorPid", UNUSED_PID, "uptimeMs", 0, "nodes", List.of());
        })) {
            assertThat(LocalSupervisor.stop(data)).isTrue();
        }
        assertThat(requests).containsExactly("status", "status", "stop");
    }
}
