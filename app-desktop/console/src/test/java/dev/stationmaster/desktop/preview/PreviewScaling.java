package dev.stationmaster.desktop.preview;

import dev.stationmaster.desktop.link.ScaleLink;
import dev.stationmaster.engine.contract.StreamMove;
import dev.stationmaster.gateway.contract.ScaleChange;
import dev.stationmaster.gateway.contract.ScalePlan;
import dev.stationmaster.gateway.contract.ScaleProgress;
import dev.stationmaster.gateway.contract.ScaleView;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// A cluster of three nodes whose scaling and moves start but never finish.
public final class PreviewScaling implements ScaleLink {
    /// The requests that were not dry runs.
    public final List<ScaleChange> started = new CopyOnWriteArrayList<>();

    private volatile List<StreamMove> moves = List.of();

    @Override
    public ScaleView status() {
        return new ScaleView(
                true,
                3,
                started.isEmpty()
                        ? null
                        : new ScaleProgress(3, started.getLast().nodes(), 2, 5, "Waiting for node 3"));
    }

    @Override
    public ScalePlan scale(ScaleChange change) {
        if (!Boolean.TRUE.equals(change.dryRun())) {
            started.add(change);
        }
        ScalePlan.Move losing = new ScalePlan.Move("orders", 3, 3, 1, 1_200_000_000);
        ScalePlan.Move moving = new ScalePlan.Move("clicks", 1, 1, 1, 48_000);
        if (change.nodes() == 1) {
            return new ScalePlan(3, 1, List.of(losing, moving), 0, 0);
        }
        ScalePlan.Move raised = new ScalePlan.Move("clicks", 1, 1, 3, -1);
        return new ScalePlan(
                3, change.nodes(), Boolean.TRUE.equals(change.raiseReplicas()) ? List.of(raised) : List.of(), 0, 1);
    }

    public void abandonMoves(String problem) {
        moves = moves.stream()
                .map(move -> new StreamMove(
                        move.stream(),
                        move.station(),
                        move.partition(),
                        move.from(),
                        move.to(),
                        move.replicasFrom(),
                        move.replicasTo(),
                        StreamMove.FAILED,
                        0,
                        -1,
                        problem))
                .toList();
    }

    @Override
    public List<StreamMove> moves() {
        return moves;
    }

    @Override
    public List<StreamMove> rebalance(boolean dryRun) {
        List<StreamMove> planned = List.of(new StreamMove(
                "orders$2",
                "orders",
                2,
                "r3-1",
                "r3-2",
                3,
                3,
                dryRun ? StreamMove.PLANNED : StreamMove.COPYING,
                dryRun ? 0 : 100_000_000,
                400_000_000,
                ""));
        if (!dryRun) {
            moves = planned;
        }
        return planned;
    }
}
