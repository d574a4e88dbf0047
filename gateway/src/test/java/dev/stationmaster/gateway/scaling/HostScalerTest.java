package dev.stationmaster.gateway.scaling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.engine.contract.AmqpRequests;
import dev.stationmaster.engine.contract.MovesReply;
import dev.stationmaster.engine.contract.ReplicasRequest;
import dev.stationmaster.engine.contract.ScaleReply;
import dev.stationmaster.engine.contract.ScaleRequest;
import dev.stationmaster.engine.contract.ScaleStatus;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.contract.StationsRequest;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.contract.ScaleChange;
import dev.stationmaster.gateway.contract.ScaleView;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.SettingsStore;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HostScalerTest {
    private static final ScaleRequest.Node FOURTH = new ScaleRequest.Node(4, "a4", "d.example", 6666, 6222, 7222);
    private static final ScaleRequest.Node FIFTH = new ScaleRequest.Node(5, "a5", "e.example", 6666, 6222, 7222);

    private final SettingsStore settings = MetadataStores.inMemory().settings();
    private final JoiningNodes joining = new JoiningNodes(settings);
    private final HostScaler scaler = newScaler();
    private final List<ScaleRequest> started = new ArrayList<>();
    private final List<String> raised = new ArrayList<>();
    private ScaleStatus status = stable(3);
    private String error = "";

    @Test
    void growthNeedsAllNewNodesAndPassesOnTheirDisks() {
        joining.register(FOURTH);
        assertThatThrownBy(() -> scaler.scale(new ScaleChange(5, false, false, false)))
                .hasMessageStartingWith("node 5 is not waiting to join");
        joining.register(FIFTH);
        scaler.scale(new ScaleChange(5, false, false, true));
        assertThat(started).isEmpty();

        scaler.scale(new ScaleChange(5, false, false, false));
        scaler.scale(new ScaleChange(5, false, false, false));

        assertThat(started).singleElement().extracting(ScaleRequest::joining).isEqualTo(List.of(FOURTH, FIFTH));
        assertThat(scaler.view().scaling().detail()).isEqualTo("Connecting");
        assertThatThrownBy(() -> scaler.scale(new ScaleChange(1, true, false, false)))
                .hasMessageStartingWith("scaling from 3 to 5 nodes is in progress");
    }

    @Test
    void shrinkingNeedsConfirmation() {
        assertThatThrownBy(() -> scaler.scale(new ScaleChange(1, false, false, false)))
                .hasMessageContaining("--shrink");
        assertThat(started).isEmpty();
    }

    @Test
    void anotherGatewayRaisesReplicasOnceTheClusterHasGrown() {
        growAndRaise();
        HostScaler other = newScaler();
        other.maybeRaiseReplicas();
        assertThat(raised).isEmpty();

        status = stable(5);
        assertThat(scaler.view().scaling()).isNotNull();
        other.maybeRaiseReplicas();

        assertThat(raised).containsExactly("orders");
        assertThat(scaler.view()).isEqualTo(new ScaleView(false, 5, null));
    }

    @Test
    void theFormerSizeCancelsTheChangeAndItsRaise() {
        growAndRaise();

        scaler.scale(new ScaleChange(3, false, false, false));
        scaler.maybeRaiseReplicas();
        assertThat(scaler.view()).isEqualTo(new ScaleView(false, 3, null));

        status = stable(5);
        scaler.maybeRaiseReplicas();
        assertThat(raised).isEmpty();
    }

    @Test
    void theSizeIsUnknownWithoutALeader() {
        error = "The meta group has no leader";

        assertThat(scaler.view().nodes()).isZero();
        assertThatThrownBy(() -> scaler.scale(new ScaleChange(5, false, false, false)))
                .hasMessage(error);
    }

    private void growAndRaise() {
        List.of(FOURTH, FIFTH).forEach(joining::register);
        scaler.scale(new ScaleChange(5, false, true, false));
    }

    private HostScaler newScaler() {
        return new HostScaler(
                new ScaleClient((subject, body) -> Json.mapper().writeValueAsString(respond(subject, body))), settings);
    }

    private Object respond(String subject, String body) {
        switch (subject) {
            case ScaleRequest.SUBJECT -> {
                ScaleRequest request = Json.mapper().readValue(body, ScaleRequest.class);
                if (!request.dryRun()) {
                    started.add(request);
                    status = new ScaleStatus(status.to(), request.nodes(), "connecting", 1, 6, 0, "", 3, true);
                }
            }
            case ScaleRequest.CANCEL_SUBJECT -> status = stable(status.from());
            case ScaleRequest.STATUS_SUBJECT -> {}
            case StationsRequest.SUBJECT -> {
                return new StationsReply(List.of(orders()), null);
            }
            case AmqpRequests.TEMPORARY -> {
                return new AmqpRequests.Stations(List.of());
            }
            default -> {
                if (subject.equals(ReplicasRequest.SUBJECT)) {
                    raised.add(
                            Json.mapper().readValue(body, ReplicasRequest.class).name());
                }
                return new MovesReply(List.of(), "", "");
            }
        }
        return new ScaleReply(status, List.of(), error.isEmpty() ? "" : ScaleReply.UNAVAILABLE, error);
    }

    private static ScaleStatus stable(int nodes) {
        return new ScaleStatus(nodes, nodes, ScaleStatus.STABLE, 0, 0, 0, "", nodes, false);
    }

    private static StationsReply.Station orders() {
        return new StationsReply.Station(
                "orders",
                "orders",
                "root",
                "",
                "ack_based",
                0,
                "file",
                1,
                0,
                true,
                true,
                "",
                "",
                false,
                List.of(new StationsReply.Partition(1, "orders", "1", "r1-1")),
                List.of());
    }
}
