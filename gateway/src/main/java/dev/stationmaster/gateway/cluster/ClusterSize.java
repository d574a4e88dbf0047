package dev.stationmaster.gateway.cluster;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.watch.ClusterReply;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// The nodes of the cluster as the brokers report them now.
public final class ClusterSize {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private ClusterSize() {}

    /// Including those that are down.
    public static List<ClusterReply.Node> nodes(BrokerLink link) {
        return Json.read(link.request("$SM.API.CLUSTER", Json.bytes(Map.of()), TIMEOUT), ClusterReply.class)
                .nodeList();
    }

    /// The most replicas that a stream can have.
    public static int replicasMax(BrokerLink link) {
        int nodes = nodes(link).size();
        return nodes >= 5 ? 5 : nodes >= 3 ? 3 : 1;
    }
}
