package dev.stationmaster.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterIdentityTest {
    @TempDir
    Path folder;

    @Test
    void aCancelledClusterIsForgottenOnlyIfItNeverServed() throws IOException {
        DataDirectory data = new DataDirectory(folder);
        data.create();
        JsonFile.write(data.clusterFile(), new ClusterIdentity(1, "c", 1, "always", List.of("d"), null));
        Path raft = Files.createDirectories(data.node(1).resolve("raft"));
        Path served = Files.createFile(data.log(Supervised.GATEWAY));

        ClusterIdentity.forgetUnused(data);
        assertThat(PortSurvey.storedNodes(data)).isOne();
        assertThat(raft).exists();

        Files.delete(served);
        ClusterIdentity.forgetUnused(data);
        assertThat(PortSurvey.storedNodes(data)).isZero();
        assertThat(raft).doesNotExist();
    }
}
