package dev.stationmaster.desktop.cluster;

import dev.stationmaster.engine.contract.NodeHealth;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.contract.Quorum;
import dev.stationmaster.gateway.watch.ClusterReply;
import dev.stationmaster.gateway.watch.ClusterReply.Group;
import dev.stationmaster.gateway.watch.ClusterReply.Member;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/// Decides from a reply to `$SM.API.CLUSTER` which node a rolling restart may stop.
record RestartOrder(List<Group> groups) {
    /// Under load a replica is always some entries behind.
    private static final long LAG_MAX = 64;

    RestartOrder(JsonNode reply) {
        this(Json.mapper().treeToValue(reply, ClusterReply.class).groupList());
    }

    /// `""` when every group has a leader and all its replicas are in sync, so that any node may be stopped.
    String whyNotInSync() {
        for (Group group : groups) {
            for (Member member : group.memberList()) {
                if (!member.isUp()) {
                    return "node " + member.node() + " is not responding";
                }
            }
            if (group.leader() == 0) {
                return "Raft group " + group.id() + " has no leader";
            }
            for (Member member : group.memberList()) {
                if (!isCaughtUp(member)) {
                    return "the replica of Raft group " + group.id() + " on node " + member.node() + " is not in sync";
                }
            }
        }
        return groups.isEmpty() ? "a node has not received the cluster state yet" : "";
    }

    /// One of `candidates` that has a replica out of sync, which a restart may cure, and whose absence costs no
    /// group its quorum. A node that is installing a snapshot is left to finish.
    Optional<Integer> stuckNode(Collection<Integer> candidates) {
        return candidates.stream()
                .filter(node -> replicasOf(node).stream().anyMatch(member -> !isCaughtUp(member)))
                .filter(node -> replicasOf(node).stream()
                        .noneMatch(member -> member.replicaState().equals(NodeHealth.Replica.SNAPSHOT)))
                .filter(node -> groups.stream().allMatch(group -> canSpare(group, node)))
                .findFirst();
    }

    private static boolean canSpare(Group group, int node) {
        Quorum quorum = Quorum.of(
                group.memberList(),
                Member::node,
                member -> isCaughtUp(member) ? Quorum.State.IN_SYNC : Quorum.State.CATCHING_UP);
        Quorum.State own = quorum.replicas().get(node);
        if (own == null || group.memberList().size() == 1) {
            return true;
        }
        return group.count(member -> member.node() != node && !member.isUp()) == 0
                && (own != Quorum.State.IN_SYNC || quorum.without(node).isInSync());
    }

    private List<Member> replicasOf(int node) {
        return groups.stream()
                .flatMap(group -> group.memberList().stream())
                .filter(member -> member.node() == node)
                .toList();
    }

    private static boolean isCaughtUp(Member member) {
        return member.vote() == Quorum.State.IN_SYNC && member.lag() <= LAG_MAX;
    }
}
