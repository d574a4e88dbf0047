package dev.stationmaster.desktop.feature.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.cluster.Fault;
import dev.stationmaster.desktop.drill.DrillPlan;
import dev.stationmaster.desktop.i18n.NodeClientsText;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.preview.ClusterViews;
import dev.stationmaster.desktop.preview.PreviewConnections;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.contract.ClusterView;
import dev.stationmaster.gateway.contract.ConnectionsView;
import dev.stationmaster.gateway.contract.StandardPorts;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeOutageTest {
    @Test
    void aStationIsNamedForTheNodeOfItsOnlyReplica() {
        ClusterView view = ClusterViews.edited(json -> json.withArray("/partitions/3/members")
                .removeIf(member -> member.get("node").asInt() != 1));
        assertThat(describe(view, 1))
                .isEqualTo("This station becomes unavailable, in whole or in part, until the node is back: payments.");
        assertThat(describe(view, 2)).isEqualTo("No station becomes unavailable.");
    }

    @Test
    void aSecondFailureStopsEveryReplicatedStation() {
        assertThat(describe(ClusterViews.inState("degraded", "killed"), 2))
                .startsWith("These stations become unavailable")
                .endsWith(": orders, payments, emails, audit, clicks.");
    }

    @Test
    void aRecoveringReplicaDoesNotCompleteTheRemainingMajority() {
        ClusterView view = ClusterViews.edited(json -> json.withArray("/partitions/3/members")
                .forEach(member -> {
                    if (member.get("node").asInt() == 3) {
                        member.withObject("").put("replica", "recovering").put("inSync", false);
                    }
                }));

        assertThat(describe(view, 1)).endsWith("until the node is back: payments.");
        assertThat(describe(view, 3)).isEqualTo("No station becomes unavailable.");
    }

    @Test
    void nothingIsPromisedWithoutACurrentViewOfThePartitions() {
        assertThat(describe(ClusterViews.inState("unknown"), 1)).contains("is unknown");
        assertThat(describe(ClusterViews.inState("healthy").brief(), 1)).contains("is unknown");
    }

    @Test
    void theClientsThatCannotFindAnotherNodeAreNamed() {
        PreviewLink link = new PreviewLink();
        PreviewConnections connections = (PreviewConnections) link.connections();
        assertThat(NodeOutage.strandedClients(link, 1, false))
                .isEqualTo("No MQTT, AMQP or gRPC client is connected to node 1.");

        connections.open.add(ConnectionsView.Row.builder(1, 99)
                .name("notifier")
                .protocol("amqp")
                .build());
        assertThat(NodeOutage.strandedClients(link, 1, false))
                .isEqualTo("These clients cannot find another node by themselves: notifier (AMQP).");
        assertThat(NodeOutage.strandedClients(link, 1, true))
                .isEqualTo(
                        "These clients can reconnect only if they use the standard ports or know another node: notifier (AMQP).");
        assertThat(DrillPlan.of(link.cluster(), Fault.STOP_NODE, "2", 7).consequences())
                .anyMatch(text -> text.contains("AMQP at 127.0.0.1:5682) stay disconnected"));
        assertThat(NodeClientsText.of(ClusterViews.inState("degraded", "healthy", "killed", "killed"), 1))
                .startsWith("No other node");
    }

    @Test
    void clientsOfTheStandardPortsCanReconnectUnlessTheirHolderHangs() {
        ClusterView view = withPorts(1, 2, 3);

        assertThat(NodeClientsText.of(view, 1))
                .endsWith(
                        "Node 2 takes over the standard ports (6666, 5672), so clients of any protocol can reconnect there.");
        assertThat(NodeClientsText.of(view, 2)).doesNotContain("takes over").contains("stay disconnected");
        assertThat(DrillPlan.of(view, Fault.FREEZE_NODE, "1", 7).consequences())
                .anyMatch(text -> text.contains("It keeps the standard ports (6666, 5672)"));
        assertThat(NodeClientsText.ofHanging(view, 2)).doesNotContain("standard ports");
        assertThat(NodeClientsText.of(withPorts(2, 3), 2)).contains("Node 3 takes over", "stay disconnected");
        assertThat(NodeClientsText.of(withPorts(1), 1))
                .doesNotContain("takes over")
                .contains("stay disconnected");
    }

    @Test
    void noReconnectionIsPromisedWithoutAQuorum() {
        ClusterView view = ClusterViews.edited(json -> {
            json.withObject("/nodes/0").put("state", "killed");
            json.set("standardPorts", Json.mapper().valueToTree(withPorts(2, 3).standardPorts()));
        });

        assertThat(NodeClientsText.of(view, 2))
                .contains("Node 3 takes over the standard ports (6666, 5672).", "not a quorum")
                .doesNotContain("any protocol");
        assertThat(NodeClientsText.of(view, 3)).contains("not a quorum");
        assertThat(NodeClientsText.of(withPorts(2, 3), 2)).doesNotContain("quorum");
    }

    private static ClusterView withPorts(int holder, Integer... successors) {
        return ClusterViews.edited(json -> json.set(
                "standardPorts",
                Json.mapper()
                        .valueToTree(new StandardPorts(holder, List.of(6666, 5672), List.of(), List.of(successors)))));
    }

    private static String describe(ClusterView view, int node) {
        return NodeOutage.describe(new ViewState.Fresh<>(view, Instant.EPOCH), node);
    }
}
