package dev.stationmaster.gateway.contract;

import dev.stationmaster.engine.contract.StreamMove;
import java.util.List;

/// Partitions and streams that are moving between Raft groups or, after a dry run, would move.
public record MovesView(List<StreamMove> moves) {
    public MovesView {
        moves = List.copyOf(moves);
    }
}
