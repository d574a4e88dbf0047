package dev.stationmaster.engine.scaling;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.group.ScalePhase;
import dev.stationmaster.engine.group.Topology;
import dev.stationmaster.engine.meta.Directory;
import dev.stationmaster.engine.meta.LeaderDuty;
import dev.stationmaster.engine.meta.StreamMoves;
import dev.stationmaster.engine.meta.StreamRef;
import java.time.Duration;
import java.util.function.Supplier;

/// Gives the brokers' internal streams three replicas once the cluster has grown. Users do not see these streams, so
/// they would leave them on one node.
public final class InternalStreamReplicas {
    private static final int REPLICAS = 3;
    private static final Duration INTERVAL = Duration.ofSeconds(3);

    private InternalStreamReplicas() {}

    /// A request that fails is repeated at the next turn.
    public static LeaderDuty duty(Directory directory, Supplier<Topology> topology, StreamMoves moves) {
        return new LeaderDuty("internal stream replicas", INTERVAL, INTERVAL, () -> () -> {
            Topology current = topology.get();
            if (current.phase() != ScalePhase.STABLE || current.to() < REPLICAS) {
                return;
            }
            for (StreamRef stream : directory.streams()) {
                if (stream.name().startsWith(StationsReply.INTERNAL_STREAM)
                        && directory.plannedReplicas(stream.id(), stream.replicas()) < REPLICAS) {
                    moves.changeReplicas(StationsReply.STREAM + stream.name(), REPLICAS, false)
                            .join();
                }
            }
        });
    }
}
