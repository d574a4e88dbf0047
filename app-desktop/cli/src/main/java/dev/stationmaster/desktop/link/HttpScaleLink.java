package dev.stationmaster.desktop.link;

import dev.stationmaster.engine.contract.StreamMove;
import dev.stationmaster.gateway.api.ScaleEndpoints;
import dev.stationmaster.gateway.contract.RebalanceOptions;
import dev.stationmaster.gateway.contract.ScaleChange;
import dev.stationmaster.gateway.contract.ScalePlan;
import dev.stationmaster.gateway.contract.ScaleView;
import java.util.List;

/// A [ScaleLink] on the management API.
record HttpScaleLink(ApiClient api) implements ScaleLink {
    @Override
    public ScaleView status() {
        return api.send(ScaleEndpoints.GET.call());
    }

    @Override
    public ScalePlan scale(ScaleChange change) {
        return api.send(ScaleEndpoints.SCALE.call().body(change));
    }

    @Override
    public List<StreamMove> moves() {
        return api.send(ScaleEndpoints.LIST_MOVES.call().queryIfSet(ScaleEndpoints.FAILED, "true"))
                .moves();
    }

    @Override
    public List<StreamMove> rebalance(boolean dryRun) {
        return api.send(ScaleEndpoints.REBALANCE.call().body(new RebalanceOptions(dryRun)))
                .moves();
    }
}
