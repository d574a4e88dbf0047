package dev.stationmaster.gateway.export;

import dev.stationmaster.gateway.watch.ClusterReply;
import dev.stationmaster.gateway.watch.GroupStats;
import dev.stationmaster.gateway.watch.Picture;
import dev.stationmaster.gateway.watch.StationFigures;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// What one node holds, as its own page would tell it: each copy of a partition counts where it is.
///
/// @param complete false if a stream did not respond or is not listed, so that only `streams` is known
record ServerTotals(long streams, long consumers, long messages, long bytes, boolean complete) {
    private static final ServerTotals NOTHING = new ServerTotals(0, 0, 0, 0, true);

    /// By node; nodes that do not answer are left out.
    static Map<Integer, ServerTotals> of(ClusterReply cluster, Picture picture) {
        Map<String, List<Integer>> holders = cluster.groupList().stream()
                .collect(Collectors.toMap(
                        ClusterReply.Group::id,
                        group -> group.memberList().stream()
                                .map(ClusterReply.Member::node)
                                .toList(),
                        (one, _) -> one));
        Map<Integer, ServerTotals> totals = new TreeMap<>();
        cluster.nodeList().stream().filter(ClusterReply.Node::up).forEach(node -> totals.put(node.id(), NOTHING));
        for (StationFigures station : picture.allWithInternal()) {
            for (StationFigures.OnPartition on : station.partitions()) {
                ServerTotals copy = of(on);
                holders.getOrDefault(on.partition().group(), List.of())
                        .forEach(node -> totals.computeIfPresent(node, (_, before) -> before.plus(copy)));
            }
        }
        cluster.nodeList()
                .forEach(node -> totals.computeIfPresent(node.id(), (_, listed) -> listed.outOf(node.holds())));
        return totals;
    }

    private static ServerTotals of(StationFigures.OnPartition on) {
        GroupStats.Stream stream = on.stream();
        return stream == null
                ? new ServerTotals(1, 0, 0, 0, false)
                : new ServerTotals(1, stream.consumerList().size(), stream.messages(), stream.bytes(), true);
    }

    /// The gateway lists only the first thousand or so plain streams, but a node counts all that it holds.
    private ServerTotals outOf(int held) {
        return new ServerTotals(held, consumers, messages, bytes, complete && held <= streams);
    }

    private ServerTotals plus(ServerTotals other) {
        return new ServerTotals(
                streams + other.streams,
                consumers + other.consumers,
                messages + other.messages,
                bytes + other.bytes,
                complete && other.complete);
    }
}
