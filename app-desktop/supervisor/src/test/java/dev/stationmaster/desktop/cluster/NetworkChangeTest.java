package dev.stationmaster.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.gateway.contract.ClientProtocol;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NetworkChangeTest {
    private static final String PASSWORD = "a long secret";
    private static final NetworkSettings OPEN =
            new NetworkSettings("0.0.0.0", Map.of(PortKey.CLIENT, 4222), Set.of(ClientProtocol.GRPC), "on", "devices");

    private final List<String> calls = new ArrayList<>();
    private boolean isRunning = true;
    private int failingStarts;
    private int recordedStarts = Integer.MAX_VALUE;
    private String failureCode = "SM-START";
    private DataDirectory data;

    @BeforeEach
    void formCluster(@TempDir Path directory) {
        data = new DataDirectory(directory);
        data.create();
        ProtocolSettings.update(ClusterOptions.standard(data));
        JsonFile.write(data.clusterFile(), new ClusterIdentity(1, "c", 3, "always", List.of("a", "b", "c"), null));
        Secrets.random(ClusterOptions.DEFAULT_PASSWORD, "", "").save(data);
        LastStart.write(
                ClusterOptions.builder(data)
                        .allowedOrigins(List.of("https://shop.example"))
                        .build(),
                "",
                "");
    }

    @Test
    void aRunningClusterIsRestartedWithTheSavedSettings() throws InterruptedException {
        change(6666).apply(OPEN, PASSWORD);

        assertThat(calls).containsExactly("stop", "start 0.0.0.0 [https://shop.example]");
        assertThat(change().hasDefaultPassword()).isFalse();
        assertThat(change().current())
                .usingRecursiveComparison()
                .ignoringFields("ports")
                .isEqualTo(OPEN);
        assertThat(change().current().ports())
                .containsEntry(PortKey.CLIENT, 4222)
                .containsEntry(PortKey.API, 9000);
    }

    @Test
    void aStoppedClusterStaysStopped() throws InterruptedException {
        isRunning = false;

        change().apply(OPEN, PASSWORD);

        assertThat(calls).isEmpty();
        assertThat(ClusterOptions.standard(data).host()).isEqualTo("0.0.0.0");
    }

    @Test
    void theDoctorSuggestsTheNewAddressOfAStoppedClusterAndKeepsItsFailure() throws InterruptedException {
        isRunning = false;
        NetworkSettings local = change().current();
        change().apply(OPEN, PASSWORD);
        LastStart.write(ClusterOptions.standard(data), "SM-START", "no such luck");

        change().apply(local, "");

        LastStart last = LastStart.read(data);
        assertThat(last.command()).containsExactly("up", "--detach");
        assertThat(last.message()).isEqualTo("no such luck");
    }

    @Test
    void theDoctorKeepsThePortOptionsOfAStoppedClusterUntilAPortIsChanged() throws InterruptedException {
        isRunning = false;
        LastStart.write(ClusterOptions.builder(data).portsAuto(true).build(), "", "");

        change().apply(change().current(), "");
        assertThat(LastStart.read(data).command()).containsExactly("up", "--detach", "--ports", "auto");

        change().apply(OPEN, PASSWORD);
        assertThat(LastStart.read(data).command()).containsExactly("up", "--detach", "--host", "0.0.0.0");
    }

    @Test
    void whatCanBeFoundBeforehandChangesNothing() {
        NetworkSettings before = change().current();

        assertThatThrownBy(() -> change().apply(OPEN, "")).hasMessageContaining("default password");
        assertThatThrownBy(() -> change().apply(OPEN, "short")).hasMessageContaining("8 to 256 bytes");
        assertThatThrownBy(() -> change(4242).apply(OPEN, PASSWORD))
                .hasMessageContaining("Port 4242 (client port of node 3) is in use");
        assertThatThrownBy(() -> change(8444).apply(OPEN, PASSWORD)).hasMessageContaining("Port 8444");

        assertThat(calls).isEmpty();
        assertThat(change().current()).isEqualTo(before);
        assertThat(change().hasDefaultPassword()).isTrue();
    }

    @Test
    void aFailedStartIsRolledBack() {
        NetworkSettings before = change().current();
        failingStarts = 1;

        assertThatThrownBy(() -> change().apply(OPEN, PASSWORD))
                .hasMessageContainingAll(
                        "no such luck", "keeps the new password", "running with the previous settings");

        assertThat(calls).last().asString().startsWith("start 127.0.0.1");
        assertThat(change().current()).isEqualTo(before);
    }

    @Test
    void aFailedRollbackSaysThatTheClusterIsStopped() {
        failingStarts = 2;
        // A supervisor that cannot be launched records nothing.
        recordedStarts = 1;

        assertThatThrownBy(() -> change().apply(OPEN, PASSWORD)).hasMessageContaining("is stopped");
        assertThat(ClusterOptions.standard(data).host()).isEqualTo("127.0.0.1");
        assertThat(LastStart.read(data).host()).isEqualTo("127.0.0.1");
    }

    @Test
    void aStopDuringTheRestartLeavesTheClusterStopped() {
        failingStarts = 1;
        failureCode = "SM-STOPPED";

        assertThatThrownBy(() -> change().apply(OPEN, PASSWORD)).hasMessageContaining("previous settings");
        assertThat(calls).containsExactly("stop", "start 0.0.0.0 [https://shop.example]");
        assertThat(ClusterOptions.standard(data).host()).isEqualTo("127.0.0.1");
        assertThat(LastStart.read(data).command())
                .containsExactly("up", "--detach", "--allow-origin", "https://shop.example");
    }

    @Test
    void thePortsOfPortsAutoAreKept() throws InterruptedException {
        LastStart.write(ClusterOptions.builder(data).portsAuto(true).build(), "", "");
        ClusterPorts chosen =
                PortChoice.of(ClusterFixture.taken(), data, PortBases.NONE).choose(3, Set.of(), PortBases.NONE, data);
        JsonFile.write(data.portsFile(), new PortChoice.Kept(chosen.byName()));

        change().apply(change().current(), "");

        assertThat(ClusterPorts.fixed(3, Set.of(), PortBases.NONE, SavedNetwork.read(data)))
                .isEqualTo(chosen);
    }

    private NetworkChange change(Integer... taken) {
        NetworkChange.Lifecycle cluster = new NetworkChange.Lifecycle() {
            @Override
            public boolean isRunning() {
                return isRunning;
            }

            @Override
            public void stop() {
                calls.add("stop");
            }

            @Override
            public void start(ClusterOptions options) {
                calls.add("start " + options.host() + " " + options.allowedOrigins());
                if (recordedStarts-- > 0) {
                    LastStart.write(options, "", "");
                }
                if (failingStarts-- > 0) {
                    throw ClusterException.failed(failureCode, "no such luck");
                }
            }
        };
        return new NetworkChange(data, cluster, _ -> ClusterFixture.taken(taken));
    }
}
