package dev.stationmaster.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.contract.StopTimeouts;
import dev.stationmaster.gateway.Patience;
import dev.stationmaster.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Whatever stops one of our processes waits longer than the process may take.
class StopTimeoutsTest {
    @Test
    void serviceManagersWaitForNodesAndGateways() throws IOException {
        assertThat(timeout("systemd/stationmaster-node.service", "TimeoutStopSec="))
                .isGreaterThan(StopTimeouts.NODE_KILL);
        assertThat(timeout("systemd/stationmaster-gateway.service", "TimeoutStopSec="))
                .isGreaterThan(StopTimeouts.GATEWAY_KILL);
        assertThat(timeout("container/compose.yaml", "stop_grace_period: ")).isGreaterThan(StopTimeouts.NODE_KILL);
    }

    @Test
    void downAndDockerWaitForTheSupervisor() throws IOException {
        assertThat(Patience.CHANGE).isGreaterThan(StopTimeouts.CLUSTER);
        assertThat(timeout("container/Containerfile", "--stop-timeout ")).isGreaterThanOrEqualTo(StopTimeouts.CLUSTER);
    }

    private static Duration timeout(String file, String key) throws IOException {
        Matcher value = Pattern.compile(key + "([0-9]+)")
                .matcher(Files.readString(Checkout.path("installers").resolve(file)));
        assertThat(value.find()).as("%s in %s", key, file).isTrue();
        return Duration.ofSeconds(Long.parseLong(value.group(1)));
    }
}
