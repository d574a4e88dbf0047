package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.SupervisorClient;
import dev.stationmaster.gateway.api.ScaleEndpoints;
import dev.stationmaster.gateway.contract.MovesView;
import dev.stationmaster.gateway.contract.RebalanceOptions;
import dev.stationmaster.gateway.contract.ScaleView;
import dev.stationmaster.gateway.scaling.HostScaler;
import dev.stationmaster.gateway.station.Moves;
import java.util.Optional;

/// Serves [ScaleEndpoints].
public final class ScaleRoutes {
    private final SupervisorClient supervisor;
    private final Optional<HostScaler> hosts;
    private final Moves moves;

    public ScaleRoutes(SupervisorClient supervisor, Moves moves) {
        this(supervisor, Optional.empty(), moves);
    }

    /// @param hosts present if the cluster has no supervisor
    public ScaleRoutes(SupervisorClient supervisor, Optional<HostScaler> hosts, Moves moves) {
        this.hosts = hosts;
        this.supervisor = supervisor;
        this.moves = moves;
    }

    public void addTo(ApiRouter router) {
        router.add(ScaleEndpoints.GET, _ -> hosts.map(HostScaler::view).orElseGet(this::view));
        router.add(
                ScaleEndpoints.SCALE,
                request -> hosts.map(scaler -> scaler.scale(request.body()))
                        .orElseGet(() -> supervisor.scale(request.body())));
        router.add(
                ScaleEndpoints.LIST_MOVES,
                request -> new MovesView(moves.list(
                        request.rights(), ScaleEndpoints.FAILED.of(request).equals("true"))));
        router.add(ScaleEndpoints.REBALANCE, this::rebalance);
    }

    private ScaleView view() {
        if (!supervisor.isThere()) {
            return new ScaleView(false, 0, null);
        }
        var status = supervisor.status();
        return new ScaleView(true, status.nodes().size(), status.scaling());
    }

    private MovesView rebalance(ApiRequest<RebalanceOptions> request) {
        return new MovesView(moves.rebalance(Boolean.TRUE.equals(request.body().dryRun())));
    }
}
