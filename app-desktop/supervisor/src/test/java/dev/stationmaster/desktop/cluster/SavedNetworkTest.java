package dev.stationmaster.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.gateway.contract.ClientProtocol;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Which ports a start moves, and what later starts remember. No port is bound.
class SavedNetworkTest {
    private static final Set<ClientProtocol> PROTOCOLS = Set.of(ClientProtocol.MQTT, ClientProtocol.AMQP);
    private static final ClusterPorts STANDARD = ClusterPorts.fixed(3, PROTOCOLS, PortBases.NONE);

    private DataDirectory data;

    @BeforeEach
    void createData(@TempDir Path directory) {
        data = new DataDirectory(directory);
        data.create();
    }

    @Test
    void internalPortsMoveWithoutAskingAndStayMoved() {
        Map<String, Integer> moved = Map.of("postgres", 15_433, "link-2", 17_232);

        assertThat(start(options(), 5432, 15_432, 7232)).isEqualTo(moved);
        assertThat(start(options())).isEqualTo(moved);
    }

    @Test
    void aClientPortMovesOnlyOnRequestAndAlone() {
        assertThatThrownBy(() -> start(options(), 6666)).hasMessageContainingAll("port 6666", "--ports free");
        Map<String, Integer> moved = Map.of("client-1", 6667, "mqtt-2", 1894);

        assertThat(start(options().movesTakenPorts(true), 6666, 1893)).isEqualTo(moved);
        assertThat(start(options())).isEqualTo(moved);
    }

    @Test
    void aMovedPortLeavesRoomForFurtherNodes() {
        Integer[] taken = {6686, 6687, 6688, 6689, 6690, 6691, 6692, 6693, 6694, 6695};

        assertThat(start(options().movesTakenPorts(true), taken)).isEqualTo(Map.of("client-3", 6697));
    }

    @Test
    void aPortThatWasNamedIsNeverMoved() {
        assertThatThrownBy(() -> start(options().movesTakenPorts(true).bases(PortBases.parse("postgres=5432")), 5432))
                .hasMessageContaining("port 5432");
    }

    @Test
    void hostAndBasesAreSavedAndABaseUndoesAMove() {
        start(options().host("0.0.0.0").bases(PortBases.parse("api=9100")), 5432);

        assertThat(options().build().host()).isEqualTo("0.0.0.0");
        assertThat(start(options().bases(PortBases.parse("postgres=5432")))).isEqualTo(Map.of("api", 9100));
    }

    @Test
    void originsAreSavedUntilTheyAreReplacedOrCleared() {
        start(options().allowedOrigins(List.of("https://Shop.example:443")));
        start(options().host("0.0.0.0"));
        assertThat(options().build().allowedOrigins()).containsExactly("https://shop.example");

        start(options().portsAuto(true).allowedOrigins(List.of("http://other.example")));
        assertThat(options().build().allowedOrigins()).containsExactly("http://other.example");

        assertThat(DetachedSupervisor.words(options().allowedOrigins(List.of()).build(), "--mode"))
                .containsSequence("--allow-origin", "none");
        start(options().allowedOrigins(List.of()));
        assertThat(options().build().allowedOrigins()).isEmpty();
    }

    @Test
    void aFileOfVersion2IsRead() throws IOException {
        Files.writeString(data.networkFile(), """
                {"formatVersion": 2, "allowedOrigins": ["https://shop.example"]}""");

        assertThat(options().build().allowedOrigins()).containsExactly("https://shop.example");
    }

    @Test
    void version2IsWrittenOnlyWithOrigins() {
        start(options().allowedOrigins(List.of("https://shop.example")));
        assertThat(data.networkFile()).content().containsIgnoringWhitespaces("\"formatVersion\": 2");

        start(options().allowedOrigins(List.of()));
        assertThat(data.networkFile())
                .content()
                .containsIgnoringWhitespaces("\"formatVersion\": 1")
                .doesNotContain("allowedOrigins");
    }

    @Test
    void portsAutoNeitherUsesNorChangesTheSavedPorts() {
        start(options().bases(PortBases.parse("api=9100")));

        assertThat(start(options().portsAuto(true).bases(PortBases.parse("rest=14444"))))
                .hasSameSizeAs(STANDARD.byName())
                .doesNotContainValue(9100);
        assertThat(start(options())).isEqualTo(Map.of("api", 9100));
    }

    @Test
    void scalingKeepsMovedPortsAndMovesInternalOnesOfNewNodes() {
        ClusterOptions options = options().build();
        ClusterPorts one = PortAssignment.of(options, 1, PROTOCOLS, ClusterFixture.taken(5432))
                .ports();

        ClusterPorts three = PortAssignment.extend(options, one, 3, ClusterFixture.taken(15_432, 6222, 6232));

        assertThat(differences(three)).isEqualTo(Map.of("postgres", 15_432, "cluster-2", 16_232));
    }

    @Test
    void aFileOfVersion1IsRead() throws IOException {
        Files.writeString(data.networkFile(), """
                {"formatVersion": 1, "host": "0.0.0.0", "portBases": {"client": 4222}, "movedPorts": {"client-2": 4233}}""");

        assertThat(options().build().host()).isEqualTo("0.0.0.0");
        assertThat(start(options())).isEqualTo(Map.of("client-1", 4222, "client-2", 4233, "client-3", 4242));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"formatVersion": 3}            | has format version 3
            {"portBases": {"api": 70000}}   | port api must be between 1 and 65535, got 70000
            {"movedPorts": {"api": null}}   | port api must be between 1 and 65535, got null
            {"allowedOrigins": ["shop"]}    | invalid allowed origin shop
            {"allowedOrigins": [null]}      | invalid allowed origin null
            {"host":                        | is damaged
            """)
    void anUnusableFileIsNamed(String text, String problem) throws IOException {
        Files.writeString(data.networkFile(), text);

        assertThatThrownBy(() -> options().build()).hasMessageContainingAll("network.json", problem);
    }

    private ClusterOptionsBuilder options() {
        return ClusterOptions.builder(data);
    }

    /// Assigns and saves ports as a start does, and returns those that are not standard.
    private Map<String, Integer> start(ClusterOptionsBuilder builder, Integer... taken) {
        ClusterOptions options = builder.build();
        PortCheck check = ClusterFixture.taken(taken);
        ClusterPorts ports = PortAssignment.of(options, 3, PROTOCOLS, check).ports();
        check.require(ports, 3);
        SavedNetwork.read(data).afterStart(options, ports).write(data);
        return differences(ports);
    }

    private static Map<String, Integer> differences(ClusterPorts ports) {
        Map<String, Integer> differences = new HashMap<>(ports.byName());
        differences.entrySet().removeAll(STANDARD.byName().entrySet());
        return differences;
    }
}
