package dev.stationmaster.desktop.cluster;

import dev.stationmaster.engine.contract.NodeHealth;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/// Decides from a reply to `$SM.API.CLUSTER` which node a rolling restart may stop.
record RestartOrder(JsonNode cluster) {
    /// Under load a replica is always some entries behind. Nodes of an earlier release report nothing but this lag.
    private static final long LAG_MAX = 64;

    /// `""` when every group has a leader and all its replicas are in sync, so that any node may be stopped.
    String whyNotInSync() {
        for (JsonNode group : groups()) {
            for (JsonNode member : group.path("members")) {
                if (!isUp(member)) {
                    return "node " + member.path("node") + " is not responding";
                }
            }
            if (group.path("leader").asInt(0) == 0) {
                return "Raft group " + group.path("id").asString("") + " has no leader";
            }
            for (JsonNode member : group.path("members")) {
                if (!isInSync(member)) {
                    return "the replica of Raft group " + group.path("id").asString("") + " on node "
                            + member.path("node") + " is not in sync";
                }
            }
        }
        return groups().isEmpty() ? "a node has not received the cluster state yet" : "";
    }

    /// One of `candidates` that has a replica out of sync, which a restart may cure, and whose absence costs no
    /// group its quorum. A node that is installing a snapshot is left to finish.
    Optional<Integer> stuckNode(Collection<Integer> candidates) {
        return candidates.stream()
                .filter(node -> replicasOf(node).stream().anyMatch(member -> !isInSync(member)))
                .filter(node -> replicasOf(node).stream()
                        .noneMatch(member -> member.path("replica").asString("").equals(NodeHealth.Replica.SNAPSHOT)))
                .filter(node -> groups().stream().allMatch(group -> canSpare(group, node)))
                .findFirst();
    }

    private static boolean canSpare(JsonNode group, int node) {
        List<JsonNode> members = group.path("members").valueStream().toList();
        List<JsonNode> others = members.stream()
                .filter(member -> member.path("node").asInt() != node)
                .toList();
        if (others.isEmpty() || others.size() == members.size()) {
            return true;
        }
        long inSync = members.stream().filter(RestartOrder::isInSync).count();
        long remaining = others.stream().filter(RestartOrder::isInSync).count();
        return others.stream().allMatch(RestartOrder::isUp) && (remaining == inSync || 2 * remaining > members.size());
    }

    private List<JsonNode> replicasOf(int node) {
        return groups().stream()
                .flatMap(group -> group.path("members").valueStream())
                .filter(member -> member.path("node").asInt() == node)
                .toList();
    }

    private List<JsonNode> groups() {
        return cluster.path("groups").valueStream().toList();
    }

    private static boolean isUp(JsonNode member) {
        return !member.path("state").asString("").equals("down");
    }

    private static boolean isInSync(JsonNode member) {
        return isUp(member)
                && member.path("inSync").asBoolean(true)
                && member.path("lag").asLong(0) <= LAG_MAX;
    }
}
