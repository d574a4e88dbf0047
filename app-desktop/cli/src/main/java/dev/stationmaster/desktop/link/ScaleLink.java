package dev.stationmaster.desktop.link;

import dev.stationmaster.engine.contract.StreamMove;
import dev.stationmaster.gateway.contract.ScaleChange;
import dev.stationmaster.gateway.contract.ScalePlan;
import dev.stationmaster.gateway.contract.ScaleView;
import java.util.List;

/// The part of a [ConsoleLink] that scales the cluster and moves partitions. Changes continue in the background.
public interface ScaleLink {
    ScaleView status();

    ScalePlan scale(ScaleChange change);

    List<StreamMove> moves();

    List<StreamMove> rebalance(boolean dryRun);
}
