package dev.stationmaster.desktop.cluster;

import static dev.stationmaster.desktop.cluster.ClusterFixture.taken;
import static dev.stationmaster.gateway.contract.ClientProtocol.AMQP;
import static dev.stationmaster.gateway.contract.ClientProtocol.GRPC;
import static dev.stationmaster.gateway.contract.ClientProtocol.MQTT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.gateway.contract.ClientProtocol;
import dev.stationmaster.gateway.contract.SupervisorStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Which of MQTT, AMQP and gRPC a start serves, and on which ports. No port is bound.
class ProtocolPortsTest {
    private static final Set<ClientProtocol> ALL = Set.of(MQTT, AMQP, GRPC);

    private DataDirectory data;

    @BeforeEach
    void createData(@TempDir Path directory) {
        data = new DataDirectory(directory);
        data.create();
    }

    @Test
    void aNewClusterServesMqttAndAmqpAlsoAfterItIsFormed() {
        assertThat(update(ProtocolChoice.UNSPECIFIED).wanted()).containsOnly(MQTT, AMQP);
        form();

        assertThat(update(ProtocolChoice.UNSPECIFIED).wanted()).containsOnly(MQTT, AMQP);
    }

    @Test
    void aClusterOfAnEarlierReleaseServesNone() {
        form();

        assertThat(update(ProtocolChoice.UNSPECIFIED).wanted()).isEmpty();
        assertThat(update(new ProtocolChoice(Optional.empty(), Optional.of("devices")))
                        .wanted())
                .isEmpty();
    }

    @Test
    void theMqttWindowIsRememberedAndReachesTheNodes() {
        update(new ProtocolChoice(Optional.empty(), Optional.empty(), Optional.of(1000)));
        form();

        assertThat(update(ProtocolChoice.UNSPECIFIED)
                        .forNode(Set.of(MQTT), _ -> 0)
                        .mqttMaxInflight())
                .isEqualTo(1000);
        assertThatThrownBy(() -> new ProtocolChoice(Optional.empty(), Optional.empty(), Optional.of(1025)))
                .hasMessageContaining("--mqtt-max-inflight must be between 1 and 1024, got 1025");
    }

    @Test
    void eachOptionIsRememberedUntilItIsGivenAgain() {
        update(ClusterFixture.choice("grpc, MQTT", "Devices"));
        form();

        assertThat(update(ProtocolChoice.UNSPECIFIED))
                .isEqualTo(new ProtocolSettings(List.of("mqtt", "grpc"), "devices"));
        assertThat(update(new ProtocolChoice(Optional.of(Set.of()), Optional.empty())))
                .isEqualTo(new ProtocolSettings(List.of(), "devices"));
        update(ClusterFixture.choice("none", ""));
        assertThat(update(ProtocolChoice.UNSPECIFIED)).isEqualTo(new ProtocolSettings(List.of(), ""));
    }

    @Test
    void theStoredFileIsReadWithoutWhatALaterReleaseAdded() throws IOException {
        Files.writeString(data.protocolsFile(), """
                {"protocols": ["amqp", "stomp"], "mqttAnonymous": "devices", "later": 1}""");

        ProtocolSettings settings = update(ProtocolChoice.UNSPECIFIED);

        assertThat(settings.wanted()).containsOnly(AMQP);
        assertThat(settings.mqttAnonymous()).isEqualTo("devices");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "kafka", "mqtt,", "none,mqtt"})
    void anInvalidListNamesTheProtocols(String list) {
        assertThatThrownBy(() -> ProtocolChoice.parse(list))
                .hasMessageContaining("--protocols must list mqtt, amqp or grpc")
                .hasMessageContaining("'" + list + "'");
    }

    @Test
    void anInvalidAnonymousUserIsRefused() {
        assertThatThrownBy(() -> ClusterFixture.choice("mqtt", "$sm")).hasMessageContaining("--mqtt-anonymous");
    }

    @Test
    void eachNodeAddsTenToTheStandardPorts() {
        PortAssignment assignment = assign(PortBases.parse("amqp=15672"), taken());

        assertThat(assignment.warnings()).isEmpty();
        assertThat(assignment.ports().byName())
                .containsEntry("mqtt-1", 1883)
                .containsEntry("mqtt-3", 1903)
                .containsEntry("amqp-2", 15_682)
                .containsEntry("grpc-3", 8464);
    }

    @Test
    void aTakenDefaultPortOfAnyNodeLeavesOnlyItsProtocolOff() {
        PortCheck check = taken(1893);
        PortAssignment assignment = assign(PortBases.NONE, check);

        check.require(assignment.ports(), 3);
        assertThat(assignment.ports().protocols()).containsOnly(AMQP, GRPC);
        assertThat(assignment.warnings())
                .singleElement()
                .asString()
                .startsWith("MQTT is off, because port 1893 is in use")
                .endsWith("`--port-base mqtt=PORT`");
    }

    @Test
    void aDefaultPortThatWasGivenToSomethingElseLeavesItsProtocolOff() {
        PortAssignment assignment = assign(PortBases.parse("rest=5672"), taken());

        assertThat(assignment.ports().protocols()).containsOnly(MQTT, GRPC);
        assertThat(assignment.warnings()).singleElement().asString().contains("port 5672 is in use by this cluster");
    }

    @Test
    void aTakenPortThatWasNamedStopsTheStart() {
        PortCheck check = taken(1883);
        PortAssignment assignment = assign(PortBases.parse("mqtt=1883"), check);

        assertThatThrownBy(() -> check.require(assignment.ports(), 3))
                .hasMessageContaining("port 1883 (mqtt port of node 1)")
                .isInstanceOfSatisfying(
                        ClusterException.class,
                        failure -> assertThat(failure.exitCode()).isEqualTo(3));
    }

    @Test
    void optionsOfAProtocolThatIsOffAreReported() {
        ClusterOptions options =
                ClusterFixture.options(data, PortBases.parse("grpc=9444"), ClusterFixture.choice("amqp", "devices"));
        ProtocolSettings settings = ProtocolSettings.update(options);

        SupervisorStatus.Protocols report =
                settings.report(options, PortAssignment.of(options, 1, settings.wanted(), taken()));

        assertThat(report.mqttAnonymous()).isEmpty();
        assertThat(report.warnings())
                .containsExactly(
                        "MQTT is off, so its options have no effect; add mqtt to `--protocols`",
                        "gRPC is off, so its options have no effect; add grpc to `--protocols`");
    }

    private ProtocolSettings update(ProtocolChoice choice) {
        return ProtocolSettings.update(ClusterFixture.options(data, PortBases.NONE, choice));
    }

    private void form() {
        JsonFile.write(data.clusterFile(), new ClusterIdentity(1, "c", 1, "always", List.of("d"), null));
    }

    private PortAssignment assign(PortBases bases, PortCheck check) {
        return PortAssignment.of(ClusterFixture.options(data, bases, ProtocolChoice.UNSPECIFIED), 3, ALL, check);
    }
}
