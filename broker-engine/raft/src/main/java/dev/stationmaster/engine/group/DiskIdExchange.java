package dev.stationmaster.engine.group;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.replication.ReplicatedLogs.DiskIds;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// The call by which a node learns the current disk id of another. Its own configuration only has the ids of its start.
final class DiskIdExchange {
    private static final String METHOD = "disk-id";

    private DiskIdExchange() {}

    /// Serves this node's id and returns the lookup of the others'.
    ///
    /// @param members of the meta group. A node that is not among them must not be added to any group.
    static DiskIds serve(NodeConfig config, PeerRpc peers, Supplier<List<Integer>> members) {
        byte[] own = config.members().stream()
                .filter(member -> member.node() == config.node())
                .findFirst()
                .orElseThrow()
                .diskId()
                .getBytes(UTF_8);
        peers.register(
                METHOD,
                (_, _) -> members.get().contains(config.node())
                        ? CompletableFuture.completedFuture(own)
                        : CompletableFuture.failedFuture(
                                new IOException("node " + config.node() + " is not a member")));
        return node -> peers.call(node, METHOD, new byte[0]).thenApply(id -> new String(id, UTF_8));
    }
}
