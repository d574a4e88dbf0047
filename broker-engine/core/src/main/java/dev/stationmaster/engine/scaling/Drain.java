package dev.stationmaster.engine.scaling;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.contract.StoredKind;
import dev.stationmaster.engine.contract.StreamMove;
import dev.stationmaster.engine.group.Topology;
import dev.stationmaster.engine.meta.MetaClient.Result;
import dev.stationmaster.engine.meta.StreamMoves;
import dev.stationmaster.engine.replication.GroupId;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Empties the Raft groups that a smaller cluster does not have. Thread-safe; its calls block.
final class Drain {
    private static final int NAMES_MAX = 20;

    /// For the source of the last move to forward the requests that it held.
    private static final long FORWARDING_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final StreamMoves moves;
    private volatile long lastMoveNanos = System.nanoTime() - FORWARDING_NANOS;

    Drain(StreamMoves moves) {
        this.moves = moves;
    }

    /// The moves that the topology needs. Starts none.
    Result<List<StreamMove>> plan(Topology topology) {
        return moves.drain(topology.layout().acceptingStreams(), true).join();
    }

    /// Starts the moves that are still missing.
    Remaining proceed(Topology topology) {
        List<GroupId> remaining = topology.layout().acceptingStreams();
        if (remaining.containsAll(moves.groupsInUse())) {
            return System.nanoTime() - lastMoveNanos >= FORWARDING_NANOS ? Remaining.NOTHING : Remaining.UNKNOWN;
        }
        lastMoveNanos = System.nanoTime();
        Result<List<StreamMove>> result = plan(topology);
        if (result instanceof Result.Done<List<StreamMove>>(List<StreamMove> planned)) {
            // A stream may have been created between the request's check and the start of this phase.
            String refusal = refusal(topology, planned);
            if (!refusal.isEmpty()) {
                return new Remaining(planned.size(), refusal + ".");
            }
            result = planned.isEmpty() ? result : moves.drain(remaining, false).join();
        }
        if (result instanceof Result.Done) {
            result = moves.list().join();
        }
        return switch (result) {
            case Result.Failed<List<StreamMove>>(var error) ->
                new Remaining(-1, "Failed to move streams: " + error.description() + ".");
            case Result.Done<List<StreamMove>>(List<StreamMove> started) -> describe(started);
        };
    }

    private static Remaining describe(List<StreamMove> moves) {
        if (moves.isEmpty()) {
            return new Remaining(-1, "Waiting for streams that are being changed and for dead letters to be written.");
        }
        String detail = moves.stream()
                .filter(move -> !move.problem().isEmpty())
                .findFirst()
                .map(move -> "The move of stream " + move.stream() + " is delayed: " + move.problem() + ".")
                .orElse("Moving " + moves.size() + (moves.size() == 1 ? " stream." : " streams."));
        return new Remaining(moves.size(), detail);
    }

    /// Names the stations and streams that would lose replicas; `""` if there are none, or the topology allows it.
    static String refusal(Topology topology, List<StreamMove> moves) {
        List<String> names = moves.stream()
                .filter(move -> move.replicasTo() < move.replicasFrom())
                .filter(move ->
                        StoredKind.ofName(StationsReply.STREAM + move.stream()).hasChosenReplicas())
                .map(move -> move.station().isEmpty() ? "stream " + move.stream() : "station " + move.station())
                .distinct()
                .toList();
        if (topology.shrink() || names.isEmpty()) {
            return "";
        }
        String listed = names.size() <= NAMES_MAX
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, NAMES_MAX)) + " and " + (names.size() - NAMES_MAX) + " more";
        return "Scaling to " + topology.to() + (topology.to() == 1 ? " node" : " nodes") + " reduces the replicas of "
                + listed + "; use --shrink to allow that";
    }
}
