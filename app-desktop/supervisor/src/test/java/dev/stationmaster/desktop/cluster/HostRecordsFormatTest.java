package dev.stationmaster.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.contract.ScaleRequest;
import dev.stationmaster.engine.group.Topology;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.SettingsStore;
import dev.stationmaster.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Reads the settings `hosts.…` as release 0.4.0 wrote them.
class HostRecordsFormatTest {
    @Test
    void theRecordsOfTheReleaseAreRead() throws IOException {
        SettingsStore settings = MetadataStores.inMemory().settings();
        JsonFile.JSON
                .readTree(Files.readString(
                        Checkout.path("app-desktop/supervisor/src/test/resources/hosts-584dd6ee.json")))
                .forEachEntry((key, value) -> settings.put(key, value.asString()));
        HostRecords records = new HostRecords(settings, "production");
        Topology topology =
                Topology.founding(List.of(new NodeConfig.Member(1, "disk-1", "10.0.0.1", 6666, 7222, 7223)));

        assertThat(records.hasDisk("disk-1")).isTrue();
        assertThat(records.topology()).contains(topology);
        assertThat(records.joining().find(2))
                .contains(new ScaleRequest.Node(2, "disk-2", "10.0.0.2", 6666, 7222, 7223));
        assertThat(records.recordRecovery(0)).isEqualTo(1);
        assertThat(new HostRecovery(records, 1).isPendingFor(1, topology)).isFalse();

        HostRecovery.Report report =
                records.read("recovery-report", "1", HostRecovery.Report.class).orElseThrow();
        assertThat(report.recovery()).isEqualTo(2);
        assertThat(report.survey().replicas().get("meta").index()).isEqualTo(40);
        assertThat(records.read("recovery-plan", "2", HostRecovery.Plan.class))
                .contains(new HostRecovery.Plan(topology, List.of(report)));
    }
}
