package dev.stationmaster.engine.contract;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Changes the number of nodes of a running cluster, by a request on [#SUBJECT] to any node. The [ScaleReply] comes at
/// once and the cluster continues by itself. Repeating a request changes nothing.
///
/// @param nodes 1, 3 or 5. Nodes are numbered from 1, so the highest numbers join or leave.
/// @param joining the new nodes; entries for current members are ignored, and a dry run needs none
/// @param shrink whether streams may lose replicas
/// @param dryRun only checks the request and lists the moves
public record ScaleRequest(int nodes, List<Node> joining, boolean shrink, boolean dryRun) {
    public static final String SUBJECT = "$SM.API.SCALE";

    /// Takes an empty request.
    public static final String STATUS_SUBJECT = "$SM.API.SCALE.STATUS";

    /// Takes an empty request. Possible while [ScaleStatus#cancelable].
    public static final String CANCEL_SUBJECT = "$SM.API.SCALE.CANCEL";

    /// A joining node, as its own configuration lists it.
    public record Node(int node, String diskId, String host, int clientPort, int clusterPort, int linkPort) {}

    public ScaleRequest(int nodes, @Nullable List<Node> joining, boolean shrink, boolean dryRun) {
        this.nodes = nodes;
        this.joining = List.copyOf(Objects.requireNonNullElse(joining, List.of()));
        this.shrink = shrink;
        this.dryRun = dryRun;
    }
}
