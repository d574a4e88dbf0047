package dev.stationmaster.desktop.feature.connect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.cluster.MachineAddress;
import dev.stationmaster.desktop.snippets.Snippets;
import dev.stationmaster.gateway.contract.ConnectView;
import dev.stationmaster.gateway.contract.ProtocolAddresses;
import dev.stationmaster.metadata.OperatingSystem;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientOriginTest {
    private static final List<ClientOrigin> ORIGINS =
            ClientOrigin.ofLocalCluster(List.of(new MachineAddress("192.0.2.7", "wlan0")));

    @ParameterizedTest
    @CsvSource({"0, 127.0.0.1", "1, 192.0.2.7", "2, host.docker.internal"})
    void everySnippetOfAnOpenClusterHasTheHostOfItsOrigin(int index, String host) {
        ConnectView view = ORIGINS.get(index).apply(view("0.0.0.0", "127.0.0.1"));

        assertThat(view.clients()).containsExactly(host + ":6666");
        assertThat(Snippets.of(view, "secret"))
                .allSatisfy(snippet -> assertThat(snippet.code().replace(host, "HOST"))
                        .contains("HOST")
                        .doesNotContain("0.0.0.0", "127.0.0.1"));
    }

    @Test
    void aLoopbackClusterOffersNoAddressThatWouldNotWork() {
        ConnectView view = view("127.0.0.1", "127.0.0.1");

        assertThat(ORIGINS).extracting(origin -> origin.isRefusedBy(view)).containsExactly(false, true, true);
        assertThat(ORIGINS).extracting(origin -> origin.apply(view)).containsOnly(view);
    }

    @Test
    void onWindowsTheFirewallHintNamesJava() {
        ConnectView view = view("0.0.0.0", "127.0.0.1");

        assertThat(ORIGINS.get(1).hint(view, OperatingSystem.WINDOWS)).contains("Windows Firewall", "Java");
        assertThat(ORIGINS.get(1).hint(view, OperatingSystem.LINUX)).startsWith("A firewall");
    }

    @Test
    void nodesOnOtherMachinesKeepTheirHosts() {
        ConnectView view = ClientOrigin.thisComputer("gateway.example").apply(view("0.0.0.0", "node-1.example"));

        assertThat(view.restUrl()).isEqualTo("http://gateway.example:4444");
        assertThat(view.clients()).containsExactly("node-1.example:6666");
    }

    private static ConnectView view(String host, String node) {
        return new ConnectView(
                host,
                6666,
                List.of(node + ":6666"),
                7770,
                4444,
                "http://" + host + ":4444",
                9000,
                7777,
                "root",
                1,
                null,
                List.of(new ProtocolAddresses(node + ":1883", node + ":5672", "")));
    }
}
