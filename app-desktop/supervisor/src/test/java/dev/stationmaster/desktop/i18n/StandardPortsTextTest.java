package dev.stationmaster.desktop.i18n;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.contract.StandardPorts;
import java.util.List;
import org.junit.jupiter.api.Test;

class StandardPortsTextTest {
    @Test
    void portsOfAFrozenHolderAreCalledUnreachable() {
        StandardPorts ports = new StandardPorts(2, List.of(6666), List.of(), List.of());

        assertThat(StandardPortsText.of(ports, List.of("healthy", "unknown", "healthy")))
                .contains("cannot connect");
        assertThat(StandardPortsText.of(ports, List.of("unknown", "healthy", "healthy")))
                .doesNotContain("cannot connect");
    }

    @Test
    void theBriefTextSaysSoForAFrozenNodeOne() {
        StandardPorts ports = new StandardPorts(1, List.of(6666), List.of(), List.of());

        assertThat(StandardPortsText.brief(ports, List.of("unknown", "healthy", "healthy")))
                .contains("6666", "cannot connect");
        assertThat(StandardPortsText.brief(ports, List.of("healthy", "unknown", "healthy")))
                .isEqualTo("Node 1 holds the standard ports.");
    }
}
