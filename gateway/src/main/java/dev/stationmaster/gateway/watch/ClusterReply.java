package dev.stationmaster.gateway.watch;

import dev.stationmaster.engine.contract.DataLoss;
import dev.stationmaster.engine.contract.NodeHealth;
import dev.stationmaster.gateway.contract.ProtocolAddresses;
import dev.stationmaster.gateway.contract.Quorum;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reply to `$SM.API.CLUSTER`. Figures of a node that did not answer are null.
public record ClusterReply(
        @Nullable String cluster,
        int node,
        int metaLeader,
        @Nullable String sync,
        @Nullable List<Node> nodes,
        @Nullable List<Group> groups,
        @Nullable List<Integer> missing,
        @Nullable List<DataLoss> losses,
        @Nullable List<NodeDatabaseFault> databaseFaults) {

    /// Why the database refuses a node's statements.
    public record NodeDatabaseFault(int node, String text, String remedy) {}

    /// Without `databaseFaults`, which a node of an earlier release does not send.
    public ClusterReply(
            @Nullable String cluster,
            int node,
            int metaLeader,
            @Nullable String sync,
            @Nullable List<Node> nodes,
            @Nullable List<Group> groups,
            @Nullable List<Integer> missing,
            @Nullable List<DataLoss> losses) {
        this(cluster, node, metaLeader, sync, nodes, groups, missing, losses, null);
    }

    /// Without `losses`, which a node of an earlier release does not send.
    public ClusterReply(
            @Nullable String cluster,
            int node,
            int metaLeader,
            @Nullable String sync,
            @Nullable List<Node> nodes,
            @Nullable List<Group> groups,
            @Nullable List<Integer> missing) {
        this(cluster, node, metaLeader, sync, nodes, groups, missing, null);
    }

    /// @param health null if the node did not respond or runs an earlier release
    /// @param lostMessages the latest of each replica, oldest first
    /// @param protocols null as for `health`
    /// @param recreations since the node started; null as for `health`
    public record Node(
            int id,
            @Nullable String name,
            @Nullable String client,
            @Nullable String websocket,
            @Nullable String monitor,
            boolean up,
            @Nullable Integer connections,
            @Nullable Long subscriptions,
            @Nullable Long slowConsumers,
            @Nullable Long inMsgs,
            @Nullable Long outMsgs,
            @Nullable Long inBytes,
            @Nullable Long outBytes,
            @Nullable Double cpuPercent,
            @Nullable Long memoryBytes,
            @Nullable Long heapBytes,
            @Nullable Long diskBytes,
            @Nullable Long diskFreeBytes,
            @Nullable Boolean diskFull,
            @Nullable Long uptimeMs,
            int leads,
            int holds,
            @Nullable DeadLetters deadLetters,
            @Nullable NodeHealth health,
            @Nullable List<LostMessage> lostMessages,
            @Nullable Long memoryRefusals,
            @Nullable ProtocolAddresses protocols,
            @Nullable List<Recreation> recreations) {

        private static final double DISK_FREE_WARN = 0.05;

        /// A node that has recreated no streams.
        public Node(
                int id,
                @Nullable String name,
                @Nullable String client,
                @Nullable String websocket,
                @Nullable String monitor,
                boolean up,
                @Nullable Integer connections,
                @Nullable Long subscriptions,
                @Nullable Long slowConsumers,
                @Nullable Long inMsgs,
                @Nullable Long outMsgs,
                @Nullable Long inBytes,
                @Nullable Long outBytes,
                @Nullable Double cpuPercent,
                @Nullable Long memoryBytes,
                @Nullable Long heapBytes,
                @Nullable Long diskBytes,
                @Nullable Long diskFreeBytes,
                @Nullable Boolean diskFull,
                @Nullable Long uptimeMs,
                int leads,
                int holds,
                @Nullable DeadLetters deadLetters,
                @Nullable NodeHealth health,
                @Nullable List<LostMessage> lostMessages,
                @Nullable Long memoryRefusals,
                @Nullable ProtocolAddresses protocols) {
            this(
                    id,
                    name,
                    client,
                    websocket,
                    monitor,
                    up,
                    connections,
                    subscriptions,
                    slowConsumers,
                    inMsgs,
                    outMsgs,
                    inBytes,
                    outBytes,
                    cpuPercent,
                    memoryBytes,
                    heapBytes,
                    diskBytes,
                    diskFreeBytes,
                    diskFull,
                    uptimeMs,
                    leads,
                    holds,
                    deadLetters,
                    health,
                    lostMessages,
                    memoryRefusals,
                    protocols,
                    null);
        }

        List<Recreation> recreationList() {
            return recreations == null ? List.of() : recreations;
        }

        /// A node that did not respond: only its name and addresses are known.
        Node silent() {
            return new Node(
                    id, name, client, websocket, monitor, false, null, null, null, null, null, null, null, null, null,
                    null, null, null, null, null, 0, 0, null, null, null, null, protocols);
        }

        /// Why a node that responds is not healthy; empty if it is.
        public Optional<String> problem() {
            if (health != null && !health.problems().isEmpty()) {
                return health.reason();
            }
            if (Boolean.TRUE.equals(diskFull)) {
                return Optional.of("its disk is full, so it cannot store messages");
            }
            return diskFreeBytes != null
                            && diskBytes != null
                            && diskFreeBytes < (diskFreeBytes + diskBytes) * DISK_FREE_WARN
                    ? Optional.of("its disk is almost full: " + diskFreeBytes / (1 << 20) + " MiB left")
                    : Optional.empty();
        }
    }

    /// A message of which no replica has an intact copy.
    public record LostMessage(String group, String stream, long sequence) {}

    /// The streams of a Raft group that were lost with a disk, and were created again empty.
    ///
    /// @param atMillis when they were found, since 1970; 0 while the node has not checked the group
    /// @param count 0 if none was lost
    /// @param streams the first of their names
    public record Recreation(String group, long atMillis, int count, List<String> streams) {}

    /// What a node did with dead letters since its start.
    ///
    /// @param waiting those that it has still to record or to copy
    public record DeadLetters(long added, long resent, long waiting) {}

    /// @param pauseMillis how long there was no leader before this one, 0 or null when that was not seen
    /// @param hasRoom false while too few disks have room for more messages; null of an older broker
    public record Group(
            String id,
            int leader,
            long term,
            @Nullable List<Member> members,
            long commitIndex,
            @Nullable Boolean hasRoom,
            @Nullable Long pauseMillis) {
        public boolean refusesMessages() {
            return Boolean.FALSE.equals(hasRoom);
        }

        public List<Member> memberList() {
            return members == null ? List.of() : members;
        }

        public int count(Predicate<Member> which) {
            return (int) memberList().stream().filter(which).count();
        }

        /// Whether more than half of the replicas are in sync.
        public boolean hasQuorum() {
            return quorum().isInSync();
        }

        public Quorum quorum() {
            return Quorum.of(memberList(), Member::node, Member::vote);
        }

        Group silent() {
            List<Member> down = memberList().stream()
                    .map(member -> new Member(member.node(), member.lag(), "down", false, Member.UNKNOWN))
                    .toList();
            return new Group(id, 0, term, down, commitIndex, null, null);
        }
    }

    /// @param state `leader`, `follower` or `down`
    /// @param inSync null from a broker of an earlier release, as is `replica`
    /// @param replica a state of [NodeHealth.Replica], or [#UNKNOWN]
    public record Member(
            int node,
            long lag,
            @Nullable String state,
            @Nullable Boolean inSync,
            @Nullable String replica) {
        public static final String UNKNOWN = "unknown";

        /// An earlier release reports only the lag in entries, which is never 0 under load.
        private static final long IN_SYNC_LAG_MAX = 64;

        public boolean isUp() {
            return !"down".equals(state);
        }

        /// Whether it counts for the quorum.
        public boolean isInSync() {
            return isUp() && (inSync == null ? lag <= IN_SYNC_LAG_MAX : inSync);
        }

        public Quorum.State vote() {
            return isUp() ? Quorum.State.of(isInSync(), replicaState()) : Quorum.State.NOT_VOTING;
        }

        /// Whether it is in sync and undamaged, so that the group could rely on it alone.
        public boolean isIntact() {
            return replicaState().equals(NodeHealth.Replica.IN_SYNC);
        }

        public String replicaState() {
            if (replica != null) {
                return replica;
            }
            return !isUp() ? UNKNOWN : isInSync() ? NodeHealth.Replica.IN_SYNC : NodeHealth.Replica.BEHIND;
        }
    }

    /// What remains true of this reply once it is outdated: which nodes and groups exist. No node is up, no group
    /// has a leader, and all measurements are null.
    ClusterReply silent() {
        return new ClusterReply(
                cluster,
                node,
                0,
                sync,
                nodeList().stream().map(Node::silent).toList(),
                groupList().stream().map(Group::silent).toList(),
                nodeList().stream().map(Node::id).toList());
    }

    /// Why a node that responds is not healthy; empty if it is. A node of an earlier release does not report that
    /// it is behind, so its groups are consulted too.
    public Optional<String> problem(Node node) {
        Optional<String> own = node.problem();
        if (own.isPresent() || node.health() != null) {
            return own;
        }
        return groupList().stream()
                .filter(group -> group.leader() != 0)
                .filter(group -> group.count(one -> one.node() == node.id() && !one.isInSync()) > 0)
                .map(group -> "its replica of group " + group.id() + " is behind the leader")
                .findFirst();
    }

    /// What the nodes report about the recreation of this group's streams.
    List<Recreation> recreations(String group) {
        return nodeList().stream()
                .flatMap(node -> node.recreationList().stream())
                .filter(recreation -> recreation.group().equals(group))
                .toList();
    }

    /// With the recreations, which is all that a node of an earlier release reports. They may repeat a loss.
    List<DataLoss> lossList() {
        Stream<DataLoss> recreated = nodeList().stream()
                .flatMap(one -> one.recreationList().stream()
                        .filter(found -> found.count() > 0)
                        .map(found -> new DataLoss(
                                DataLoss.RECREATED_STREAMS,
                                one.id(),
                                found.group(),
                                found.atMillis(),
                                found.count(),
                                found.streams())));
        return Stream.concat(losses == null ? Stream.empty() : losses.stream(), recreated)
                .toList();
    }

    public List<NodeDatabaseFault> databaseFaultList() {
        return databaseFaults == null ? List.of() : databaseFaults;
    }

    public List<Node> nodeList() {
        return nodes == null ? List.of() : nodes;
    }

    public List<Group> groupList() {
        return groups == null ? List.of() : groups;
    }

    public List<Integer> missingList() {
        return missing == null ? List.of() : missing;
    }

    /// `always` or `interval`; `""` when the broker did not say.
    public String syncName() {
        return sync == null ? "" : sync;
    }

    public String clusterName() {
        return cluster == null ? "" : cluster;
    }
}
