package dev.stationmaster.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeptClustersTest {
    private static final Instant NOW = Instant.parse("2030-01-01T12:00:00Z");

    @TempDir
    Path parent;

    @Test
    void aClusterStaysOnlyAfterItWasKept() {
        DataDirectory data = choose();
        TemporaryDirectory directory = TemporaryDirectory.create(data);
        data.create();
        assertThat(KeptClusters.mayStay(data, Instant.now())).isFalse();

        Instant end = KeptClusters.keep(data);

        assertThat(KeptClusters.mayStay(data, end.minusSeconds(1))).isTrue();
        assertThat(KeptClusters.mayStay(data, end)).isFalse();
        directory.remove();
    }

    @Test
    void theNewestThreeStay() throws IOException {
        List<DataDirectory> kept =
                List.of(kept(choose(), 40), kept(choose(), 30), kept(choose(), 20), kept(choose(), 10));
        kept(new DataDirectory(Path.of(kept.getLast() + ".saved")), 5);

        assertThat(kept).map(data -> KeptClusters.mayStay(data, NOW)).containsExactly(false, true, true, true);
    }

    @Test
    void aLastingOrAbandonedClusterIsNotKept() throws IOException {
        DataDirectory lasting = new DataDirectory(parent.resolve("data"));
        DataDirectory abandoned = choose();
        for (DataDirectory data : List.of(lasting, abandoned)) {
            data.create();
        }
        Files.createFile(abandoned.root().resolve("temporary.lock"));

        for (DataDirectory data : List.of(lasting, abandoned)) {
            assertThatThrownBy(() -> KeptClusters.keep(data)).hasMessageContaining("No temporary cluster is running");
            assertThat(KeptClusters.marker(data)).doesNotExist();
        }
    }

    private DataDirectory choose() {
        return TemporaryDirectory.choose(Map.of("TMPDIR", parent.toString()));
    }

    private static DataDirectory kept(DataDirectory data, int secondsAgo) throws IOException {
        data.create();
        Files.setLastModifiedTime(
                Files.createFile(KeptClusters.marker(data)), FileTime.from(NOW.minusSeconds(secondsAgo)));
        return data;
    }
}
