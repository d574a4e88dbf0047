package dev.stationmaster.desktop.e2e;

import static dev.stationmaster.desktop.e2e.BackupScene.succeed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.preview.PreviewBackups;
import dev.stationmaster.testing.LongRunOnly;
import dev.stationmaster.testing.StartsProcesses;
import dev.stationmaster.testing.WithCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/// The stored backup of format version 1 can be restored, and definitions can be applied to the result.
@NeedsPosix
@StartsProcesses
class StoredBackupTest {

    @WithCluster(shared = true)
    private static ProcessCluster cluster;

    private static final String FIXTURE = PreviewBackups.FIXTURE.toString();

    @Test
    void aStationOfVersion1IsRestoredAndThenChangedByDefinitions(@TempDir Path folder) throws Exception {
        JsonNode report = succeed(cluster, "restore", FIXTURE, "--station", BackupScene.STATION);
        try {
            assertThat(report.path("notes").toString())
                    .contains("Replicas change to 1", "without their dead-letter station");
            BackupScene.assertStationRestored(cluster);
            assertThat(defaultRetention(cluster)).isEqualTo(604_800);
            assertThat(cluster.run("restore", FIXTURE, "--station", BackupScene.STATION)
                            .out())
                    .contains("already exist: station backup-orders", "--station backup-orders --as NEW_NAME");
            assertThat(cluster.run("restore", FIXTURE, "--dry-run").out())
                    .containsPattern("what is missing from the cluster, use --station \\S+")
                    .doesNotContainPattern("--station \\S*backup-orders|Delete");

            String file =
                    Files.writeString(folder.resolve("definitions.json"), """
                    {"stations": [{"name": "backup-orders", "retentionValue": 50, "tags": []}],
                     "schemas": [{"name": "backup-order", "text": "{\\"type\\": \\"object\\"}"}]}
                    """).toString();
            JsonNode planned = succeed(cluster, "definitions", "apply", file, "--dry-run");
            assertThat(planned.toString()).contains("retentionValue: 1000 -> 50", "activate version 1", "billing");
            assertThat(succeed(cluster, "definitions", "apply", file)).isEqualTo(planned);
            assertThat(succeed(cluster, "definitions", "apply", file).path("changes"))
                    .isEmpty();
        } finally {
            ConsoleCalls api = new ConsoleCalls(cluster);
            api.delete("stations/" + BackupScene.STATION);
            api.delete("schemas/backup-order");
        }
    }

    @Test
    @LongRunOnly
    void allOfVersion1IsRestored() throws Exception {
        Path data = Product.newData("stored-backup");
        try (ProcessCluster cluster = ProcessCluster.start(data, "--nodes", "1")) {
            succeed(cluster, "restore", FIXTURE);
            BackupScene.assertStationRestored(cluster);
            BackupScene.assertRestRestored(cluster);
            assertThat(defaultRetention(cluster)).isEqualTo(3600);
        }
        Product.delete(data);
    }

    private static long defaultRetention(ProcessCluster cluster) {
        return succeed(cluster, "station", "defaults").path("retentionValue").asLong();
    }
}
