package dev.stationmaster.gateway.scaling;

import dev.stationmaster.engine.contract.ScaleReply;
import dev.stationmaster.engine.contract.ScaleRequest;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.contract.StoredKind;
import dev.stationmaster.engine.contract.StreamMove;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.ScaleChange;
import dev.stationmaster.gateway.contract.ScalePlan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Computes what a change of the number of nodes would move.
public final class ScalePlanner {
    static final int RAISED_REPLICAS = 3;

    /// Keeps the plan below the size limit of a response on the control socket.
    private static final int MOVES_MAX = 2_000;

    private static final int NAMES_MAX = 20;

    private ScalePlanner() {}

    /// Why no cluster can make the change; empty if it is valid.
    public static Optional<String> problem(ScaleChange change) {
        int to = change.nodes();
        if (to != 1 && to != 3 && to != 5) {
            return Optional.of("the number of nodes must be 1, 3 or 5, got " + to);
        }
        return Boolean.TRUE.equals(change.raiseReplicas()) && to == 1
                ? Optional.of("raising stations to 3 replicas requires 3 or 5 nodes, got 1")
                : Optional.empty();
    }

    /// @throws Refusal if the nodes would refuse the change
    public static ScalePlan plan(ScaleClient client, int from, int to, boolean raiseReplicas) {
        ScaleReply reply = client.scale(new ScaleRequest(to, List.of(), true, true));
        if (!reply.code().isEmpty()) {
            throw ScaleClient.refusal(reply.error());
        }
        Map<String, ScalePlan.Move> byName = new TreeMap<>();
        reply.moves().stream()
                .map(ScalePlanner::move)
                .filter(move -> StoredKind.ofName(move.name()).hasChosenReplicas())
                .forEach(move -> byName.merge(move.name(), move, ScalePlanner::sum));
        List<StationsReply.Station> single = to < RAISED_REPLICAS ? List.of() : client.singleReplicaStations();
        if (raiseReplicas) {
            single.forEach(station -> byName.put(
                    station.name(),
                    new ScalePlan.Move(station.name(), station.partitions().size(), 1, RAISED_REPLICAS, -1)));
        }
        List<ScalePlan.Move> moves = new ArrayList<>(byName.values());
        moves.sort(Comparator.comparing(move -> !move.losesReplicas()));
        int listed = Math.min(moves.size(), MOVES_MAX);
        return new ScalePlan(from, to, moves.subList(0, listed), moves.size() - listed, single.size());
    }

    /// The refusal of a plan that removes nodes and was not confirmed.
    public static Refusal shrinkRequired(ScalePlan plan) {
        List<ScalePlan.Move> losing =
                plan.moves().stream().filter(ScalePlan.Move::losesReplicas).toList();
        String names = losing.stream()
                .limit(NAMES_MAX)
                .map(move -> move.name() + " (" + move.replicasFrom() + " to " + move.replicasTo() + ")")
                .collect(Collectors.joining(", "));
        String loss = losing.isEmpty()
                ? "No station loses replicas"
                : "These stations lose replicas: " + names + (losing.size() > NAMES_MAX ? " and others" : "");
        return new Refusal(
                Refusal.Kind.REFUSED,
                "SM-SHRINK-REQUIRED",
                "scaling from " + plan.from() + " to " + plan.to() + " removes " + (plan.from() - plan.to())
                        + " nodes and deletes their replicas. " + loss
                        + ". No changes were made. Add --shrink to confirm");
    }

    private static ScalePlan.Move move(StreamMove move) {
        String name = move.station().isEmpty() ? StationsReply.STREAM + move.stream() : move.station();
        return new ScalePlan.Move(name, 1, move.replicasFrom(), move.replicasTo(), move.bytesTotal());
    }

    private static ScalePlan.Move sum(ScalePlan.Move first, ScalePlan.Move second) {
        return new ScalePlan.Move(
                first.name(),
                first.partitions() + second.partitions(),
                Math.max(first.replicasFrom(), second.replicasFrom()),
                Math.min(first.replicasTo(), second.replicasTo()),
                first.bytes() < 0 || second.bytes() < 0 ? -1 : first.bytes() + second.bytes());
    }
}
