package dev.stationmaster.desktop.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.desktop.preferences.Preferences;
import dev.stationmaster.engine.contract.TlsFiles;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterNamesTest {

    @Test
    void aNameSelectsOneSavedClusterOrListsTheChoices(@TempDir Path directory) {
        KnownClusters known =
                new KnownClusters(Preferences.read(directory.resolve("settings")), directory.resolve("a"));
        KnownCluster shop = new KnownCluster.Local(directory.resolve("shop"));
        KnownCluster ada = new KnownCluster.Remote(URI.create("https://prod.example:9000"), "ada", TlsFiles.NONE);
        KnownCluster root = new KnownCluster.Remote(URI.create("https://prod.example:9000"), "root", TlsFiles.NONE);
        List.of(shop, ada, root).forEach(known::add);

        assertThat(ClusterNames.find(known, "local")).isEqualTo(known.standard());
        assertThat(ClusterNames.find(known, "shop")).isEqualTo(shop);
        assertThat(ClusterNames.find(known, "ada@prod.example")).isEqualTo(ada);
        assertThat(ClusterNames.find(known, "root@https://prod.example:9000")).isEqualTo(root);
        assertThatThrownBy(() -> ClusterNames.find(known, "prod.example"))
                .hasMessageEndingWith("Use one of: ada@prod.example, root@prod.example");
        assertThatThrownBy(() -> ClusterNames.find(known, "prod"))
                .hasMessageEndingWith("Expected one of: local, shop, ada@prod.example, root@prod.example");
    }
}
