package dev.stationmaster.engine.nodeapi;

import dev.stationmaster.engine.group.GroupStatus;
import dev.stationmaster.engine.group.NodeGroups;
import dev.stationmaster.engine.leader.ClusterFacts;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.ReplicatedLog;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// The Raft groups of this node for `/raftz`, and the meta group for `/varz` and `/jsz`. A member's id is its server
/// name. Thread-safe.
public final class RaftPage {
    /// The account and name under which nats-server lists its meta group.
    private static final String META_ACCOUNT = "$SYS";

    private static final String META_GROUP = "_meta_";

    private final int node;
    private final NodeGroups groups;
    private final ClusterFacts cluster;
    private final IntFunction<String> names;

    /// @param groups of the first account, whose meta group spans the cluster
    /// @param names of the members by number
    public RaftPage(int node, NodeGroups groups, ClusterFacts cluster, IntFunction<String> names) {
        this.node = node;
        this.groups = groups;
        this.cluster = cluster;
        this.names = names;
    }

    String nodeName(int member) {
        return names.apply(member);
    }

    /// Only the leader lists `replicas`.
    ObjectNode metaCluster() {
        ReplicatedLog.Status log = groups.logStatus(GroupId.META);
        int size = groups.members(GroupId.META).size();
        int leader = groups.leader(GroupId.META);
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("name", cluster.name());
        if (leader != 0) {
            json.put("leader", names.apply(leader)).put("peer", names.apply(leader));
        }
        json.put("cluster_size", size).put("quorum_needed", size / 2 + 1);
        for (ClusterFacts.Replica replica : cluster.replicas(GroupId.META)) {
            ObjectNode entry = json.withArrayProperty("replicas")
                    .addObject()
                    .put("name", replica.name())
                    .put("peer", replica.name());
            entry.put("current", replica.current())
                    .put("offline", replica.offline())
                    .put("lag", replica.lag());
            follower(log, replica.node())
                    .filter(follower -> follower.silentMillis() >= 0)
                    .ifPresent(follower -> entry.put("active", TimeUnit.MILLISECONDS.toNanos(follower.silentMillis())));
        }
        return json;
    }

    /// @param accountFilter `""` for all
    /// @param groupFilter `""` for all
    ObjectNode groups(List<AccountStreams> accounts, String accountFilter, String groupFilter) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        for (AccountStreams account : accounts) {
            for (GroupStatus status : account.groups().status()) {
                boolean meta = status.group().equals(GroupId.META);
                String owner = meta && account.groups().equals(groups) ? META_ACCOUNT : account.account();
                String name = meta ? META_GROUP : status.group().name();
                if ((accountFilter.isEmpty() || accountFilter.equals(owner))
                        && (groupFilter.isEmpty()
                                || groupFilter.equals(name)
                                || groupFilter.equals(status.group().name()))) {
                    writeGroup(json.withObjectProperty(owner).putObject(name), account.groups(), status);
                }
            }
        }
        return json;
    }

    private void writeGroup(ObjectNode json, NodeGroups host, GroupStatus status) {
        ReplicatedLog.Status log = host.logStatus(status.group());
        List<Integer> members = host.members(status.group());
        String state = !status.broken().isEmpty() ? "CLOSED" : status.leader() == node ? "LEADER" : "FOLLOWER";
        json.put("id", names.apply(node))
                .put("state", state)
                .put("size", members.size())
                .put("quorum_needed", members.size() / 2 + 1);
        // An empty log has index -1, and nats-server's fields are unsigned.
        json.put("committed", Math.max(0, status.commitIndex())).put("applied", Math.max(0, status.appliedIndex()));
        json.put("pindex", Math.max(0, log.lastIndex())).put("term", status.term());
        if (status.repair().needsSnapshot()) {
            json.put("catching_up", true);
        }
        if (status.leader() != 0) {
            json.put("leader", names.apply(status.leader()));
        }
        ObjectNode peers = json.putObject("peers");
        members.stream().filter(member -> member != node).forEach(member -> {
            ObjectNode peer = peers.putObject(names.apply(member))
                    .put("name", names.apply(member))
                    .put("known", true);
            follower(log, member).ifPresent(follower -> writeProgress(peer, follower));
        });
    }

    private static void writeProgress(ObjectNode json, ReplicatedLog.Follower follower) {
        if (follower.matchIndex() >= 0) {
            json.put("last_replicated_index", follower.matchIndex());
        }
        if (follower.silentMillis() >= 0) {
            json.put("last_seen", follower.silentMillis() + "ms");
        }
    }

    private static Optional<ReplicatedLog.Follower> follower(ReplicatedLog.Status log, int member) {
        return log.followers().stream()
                .filter(follower -> follower.node() == member)
                .findFirst();
    }
}
