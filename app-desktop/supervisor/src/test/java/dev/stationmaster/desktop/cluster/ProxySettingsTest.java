package dev.stationmaster.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProxySettingsTest {
    @TempDir
    Path directory;

    private List<String> start(Optional<List<String>> proxies) {
        DataDirectory data = new DataDirectory(directory.resolve("data"));
        data.create();
        return ProxySettings.update(new ClusterOptions(
                        data,
                        Optional.empty(),
                        ClusterOptions.LOOPBACK,
                        true,
                        PortBases.NONE,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        Optional.empty(),
                        TlsChoice.UNSAID,
                        Optional.empty(),
                        proxies,
                        Optional.empty()))
                .trustedProxies();
    }

    @Test
    void proxiesAreKeptUntilTheyAreReplacedOrCleared() {
        assertThat(start(Optional.empty())).isEmpty();
        start(Optional.of(List.of("10.0.0.0/8", "::1")));
        assertThat(start(Optional.empty())).containsExactly("10.0.0.0/8", "::1");
        start(Optional.of(List.of()));
        assertThat(start(Optional.empty())).isEmpty();
    }

    @Test
    void aHostNameIsAUsageError() {
        assertThatThrownBy(() -> start(Optional.of(List.of("proxy.internal"))))
                .isInstanceOf(ClusterException.class)
                .hasMessageContainingAll("--trusted-proxy", "proxy.internal", "CIDR");
    }
}
