package dev.stationmaster.engine.monitor;

import dev.stationmaster.engine.contract.NodeHealth;
import dev.stationmaster.engine.link.RouteStats;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// What the pages report about streams, Raft groups and other nodes. The defaults describe a standalone broker without
/// JetStream. Thread-safe; called on virtual threads, and may block briefly.
public interface NodeReport {
    NodeReport NONE = new NodeReport() {};

    /// A connected node of the cluster.
    ///
    /// @param configured whether its address is in the configuration, rather than discovered
    record RouteReport(String remoteId, String remoteName, boolean configured, RouteStats stats) {}

    /// @param urls `host:port` of the configured routes
    record ClusterListener(String name, String host, int port, List<String> urls) {}

    /// Why a health check fails.
    ///
    /// @param type as in `/healthz?details=true`
    record HealthError(int status, String type, String text) {}

    /// A producer of a client.
    ///
    /// @param station its external name, or `stream:` and the name of a stream
    record ProducerReport(String station, String name) {}

    /// Where the clients of this node have published, by client ID. May include clients that have disconnected.
    default Map<Long, Set<ProducerReport>> producers() {
        return Map.of();
    }

    /// Why this node is not healthy; empty when it is.
    default Optional<String> problem() {
        return Optional.empty();
    }

    /// Like [#problem], for the meta group only.
    default Optional<String> metaProblem() {
        return problem();
    }

    /// Why this node has not counted for a quorum for some time; empty if it does, or if no other node is healthy.
    default Optional<String> localFault() {
        return Optional.empty();
    }

    /// Checks the replicas of an account, or of one stream or consumer in it.
    ///
    /// @param stream `""` for all
    /// @param consumer `""` for none
    default Optional<HealthError> check(String account, String stream, String consumer) {
        return Optional.of(accountNotFound(account));
    }

    static HealthError accountNotFound(String account) {
        return new HealthError(404, "ACCOUNT", "JetStream account \"" + account + "\" not found");
    }

    /// The assessment behind [#problem]; empty for a node without streams.
    default Optional<NodeHealth> health() {
        return Optional.empty();
    }

    /// `/varz`'s `jetstream` object: `config`, `stats`, in a cluster `meta`. Never waits for another node.
    default ObjectNode jetStream() {
        return JsonNodeFactory.instance.objectNode();
    }

    /// `/jsz` without `server_id` and `now`; empty when only the meta leader may respond and this node is not it.
    default Optional<ObjectNode> streams(StreamsQuery query) {
        return query.leaderOnly()
                ? Optional.empty()
                : Optional.of(JsonNodeFactory.instance.objectNode().put("disabled", true));
    }

    /// `/raftz`: the groups with a replica here, by account and name.
    ///
    /// @param account `""` for all
    /// @param group `""` for all
    default ObjectNode raftGroups(String account, String group) {
        return JsonNodeFactory.instance.objectNode();
    }

    default List<RouteReport> routes() {
        return List.of();
    }

    /// Empty for a standalone broker.
    default Optional<ClusterListener> cluster() {
        return Optional.empty();
    }
}
