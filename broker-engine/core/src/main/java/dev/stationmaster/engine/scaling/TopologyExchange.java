package dev.stationmaster.engine.scaling;

import dev.stationmaster.engine.group.PeerRpc;
import dev.stationmaster.engine.group.Topology;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.json.JsonMapper;

/// The call by which the meta group's leader hands a committed topology to a node and learns how far the node is.
/// Nodes never take one from their own meta replica: a new node has none yet, a departing one loses it, and a replay
/// would lead through earlier topologies. Thread-safe.
final class TopologyExchange {
    static final JsonMapper JSON = JsonMapper.builder().build();

    private static final String METHOD = "topology";
    private static final long TIMEOUT_SECONDS = 3;

    private final int ownNode;
    private final PeerRpc peers;
    private final LocalTopology local;

    /// @param reached whether the node responded
    /// @param problem why it does not run with the topology, as a sentence; `""` if it does
    /// @param pending see [LocalTopology#pending]
    record Progress(int node, boolean reached, String problem, List<String> pending) {}

    TopologyExchange(int ownNode, PeerRpc peers, LocalTopology local) {
        this.ownNode = ownNode;
        this.peers = peers;
        this.local = local;
        peers.register(
                METHOD,
                (_, request) ->
                        adoptSoon(JSON.readValue(request, Topology.class)).thenApply(JSON::writeValueAsBytes));
    }

    /// Sends the topology to all its nodes, and blocks for their responses.
    List<Progress> publish(Topology topology) {
        List<CompletableFuture<Progress>> responses =
                topology.nodes().stream().map(node -> send(node, topology)).toList();
        return responses.stream().map(CompletableFuture::join).toList();
    }

    private CompletableFuture<Progress> send(int node, Topology topology) {
        CompletableFuture<Progress> response = node == ownNode
                ? adoptSoon(topology)
                : peers.call(node, METHOD, JSON.writeValueAsBytes(topology))
                        .thenApply(reply -> JSON.readValue(reply, Progress.class));
        return response.orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .exceptionally(_ -> new Progress(node, false, "Waiting for node " + node + ".", List.of()));
    }

    private CompletableFuture<Progress> adoptSoon(Topology topology) {
        return CompletableFuture.supplyAsync(
                () -> adopt(topology),
                task -> Thread.ofVirtual().name("topology").start(task));
    }

    private Progress adopt(Topology topology) {
        try {
            return local.tryAdopt(topology)
                    ? new Progress(ownNode, true, "", local.pending())
                    : new Progress(
                            ownNode,
                            true,
                            "Waiting for node " + ownNode + " to open or close its replicas.",
                            List.of());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return failed("the node is stopping");
        } catch (IOException | RuntimeException e) {
            return failed(String.valueOf(e.getMessage()));
        }
    }

    private Progress failed(String cause) {
        return new Progress(ownNode, true, "Failed to reconfigure node " + ownNode + ": " + cause + ".", List.of());
    }
}
