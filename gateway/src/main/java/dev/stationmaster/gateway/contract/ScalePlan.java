package dev.stationmaster.gateway.contract;

import java.util.List;

/// What a [ScaleChange] does.
///
/// @param moves the stations and streams that move, those that lose replicas first; `more` are not listed
/// @param singleReplicaStations the number of stations and streams that `raiseReplicas` would change
public record ScalePlan(int from, int to, List<Move> moves, int more, int singleReplicaStations) {
    public ScalePlan {
        moves = List.copyOf(moves);
    }

    /// @param name of a station, or `stream:NAME`
    /// @param partitions how many of its partitions move
    /// @param bytes size of one replica of those partitions; -1 if unknown
    public record Move(String name, int partitions, int replicasFrom, int replicasTo, long bytes) {
        public boolean losesReplicas() {
            return replicasTo < replicasFrom;
        }
    }
}
