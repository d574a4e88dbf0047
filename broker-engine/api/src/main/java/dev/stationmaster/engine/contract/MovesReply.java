package dev.stationmaster.engine.contract;

import java.util.List;

/// The response to [#SUBJECT], [ReplicasRequest] and [RebalanceRequest].
///
/// @param error `""` on success
/// @param code a [StationError#code()], `""` on success
public record MovesReply(List<StreamMove> moves, String error, String code) {
    /// Lists the moves in progress. With `{"failed": true}`, those that recently failed follow.
    public static final String SUBJECT = "$SM.API.MOVES";

    public MovesReply {
        moves = List.copyOf(moves);
    }
}
