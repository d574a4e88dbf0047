package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.api.ClusterEndpoints;
import dev.stationmaster.gateway.cluster.ClusterQuery;
import dev.stationmaster.gateway.cluster.NodeAdmin;
import dev.stationmaster.gateway.contract.ClusterView;
import dev.stationmaster.gateway.contract.ConnectView;
import dev.stationmaster.gateway.contract.DoneView;
import dev.stationmaster.gateway.contract.ReplacementPreview;
import java.util.function.Function;

/// Serves the cluster and node endpoints of [ClusterEndpoints].
public final class ClusterRoutes {
    private final ClusterQuery cluster;
    private final NodeAdmin nodes;
    private final Function<String, ConnectView> connect;

    /// @param connect returns the connection details for a user
    public ClusterRoutes(ClusterQuery cluster, NodeAdmin nodes, Function<String, ConnectView> connect) {
        this.cluster = cluster;
        this.nodes = nodes;
        this.connect = connect;
    }

    public void addTo(ApiRouter router) {
        router.add(ClusterEndpoints.GET, this::get);
        router.add(ClusterEndpoints.CHANGE_NODE, this::changeNode);
        router.add(
                ClusterEndpoints.PREVIEW_REPLACEMENT,
                request -> new ReplacementPreview(
                        nodes.supervisor().describeReplacement(ClusterEndpoints.NODE.countOf(request))));
        router.add(ClusterEndpoints.GET_CONNECTION, request -> connect.apply(request.user()));
    }

    private ClusterView get(ApiRequest<Void> request) {
        boolean isBrief = ClusterEndpoints.DETAIL.of(request).equals("brief");
        ClusterView view = cluster.view(request.rights());
        return isBrief ? view.brief() : view;
    }

    private DoneView changeNode(ApiRequest<Void> request) {
        nodes.run(ClusterEndpoints.NODE_ACTION.of(request), ClusterEndpoints.NODE.countOf(request));
        return DoneView.OK;
    }
}
