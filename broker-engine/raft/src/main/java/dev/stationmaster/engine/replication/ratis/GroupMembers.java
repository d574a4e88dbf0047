package dev.stationmaster.engine.replication.ratis;

import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.ReplicatedLog.Follower;
import dev.stationmaster.engine.replication.ReplicatedLog.Voters;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Maps the member nodes of one group to the peers of its Raft configuration. While a node's disk is replaced, the
/// leader replicates to two peers of that node; after a recovery from a lost quorum, to none. Thread-safe.
final class GroupMembers {
    private static final Logger LOG = LoggerFactory.getLogger(GroupMembers.class);
    private static final long REACHABLE_MILLIS = 2000;

    private final GroupId group;
    private final RaftNames names;
    private final RaftServer.Division division;
    private volatile List<Integer> nodes;
    private volatile List<Integer> leaving = List.of();

    /// Whether a configuration change that this node started is in progress.
    private volatile boolean changing;

    /// A peer that the leader replicates to.
    record Replica(RaftPeerId id, int node, long matchIndex, long silentMillis) {}

    GroupMembers(GroupId group, RaftNames names, RaftServer.Division division, List<Integer> nodes) {
        this.group = group;
        this.names = names;
        this.division = division;
        this.nodes = List.copyOf(nodes);
    }

    void set(List<Integer> members, List<Integer> leavingNodes) {
        nodes = List.copyOf(members);
        leaving = List.copyOf(leavingNodes);
    }

    /// Whether this node is to be removed from the group.
    boolean isLeaving() {
        return leaving.contains(names.node(division.getId()));
    }

    Voters voters() {
        RaftConfiguration configuration = division.getRaftConf();
        List<Integer> voters = configuration.getCurrentPeers().stream()
                .map(peer -> names.node(peer.getId()))
                .sorted()
                .toList();
        long index = configuration.getLogEntryIndex();
        boolean applied = index >= 0 && index <= division.getInfo().getLastAppliedIndex();
        return new Voters(
                voters, applied && !changing && configuration.getPreviousPeers().isEmpty());
    }

    /// The nodes that may have voted together with this one.
    Set<Integer> electorate() {
        RaftConfiguration configuration = division.getRaftConf();
        Stream<Integer> voters = configuration.getAllPeers().stream()
                .map(peer -> names.node(peer.getId()))
                .filter(node -> node != 0);
        return (configuration.getPeer(division.getId()) == null ? nodes.stream() : voters).collect(Collectors.toSet());
    }

    /// Whether these peers and this one are a quorum, during a change of both configurations.
    boolean isQuorumWith(Set<RaftPeerId> others) {
        RaftConfiguration configuration = division.getRaftConf();
        Predicate<RaftPeer> counts =
                peer -> others.contains(peer.getId()) || peer.getId().equals(division.getId());
        return Stream.of(configuration.getCurrentPeers(), configuration.getPreviousPeers())
                .allMatch(peers ->
                        peers.isEmpty() || peers.stream().filter(counts).count() > peers.size() / 2);
    }

    /// The highest index that a quorum without this node has stored; -1 unless this node leads.
    long storedByOtherQuorum() {
        long[] match = division.getInfo().getFollowerMatchIndices();
        int quorum = division.getRaftConf().getCurrentPeers().size() / 2 + 1;
        return match == null || match.length < quorum
                ? -1
                : Arrays.stream(match).sorted().toArray()[match.length - quorum];
    }

    boolean isChanging() {
        return changing;
    }

    int size() {
        return nodes.size();
    }

    /// The node's peer in the current configuration, if it has one.
    Optional<RaftPeerId> voter(int node) {
        return division.getRaftConf().getCurrentPeers().stream()
                .map(RaftPeer::getId)
                .filter(id -> names.node(id) == node)
                .findFirst();
    }

    /// For each node, the peer that responded last. Empty unless this node leads.
    List<Replica> replicas() {
        List<Replica> all = senders();
        return nodes.stream()
                .flatMap(node -> all.stream()
                        .filter(replica -> replica.node() == node)
                        .min(Comparator.comparingLong(Replica::silentMillis))
                        .stream())
                .toList();
    }

    private List<Replica> senders() {
        DivisionInfo info = division.getInfo();
        long[] match = info.getFollowerMatchIndices();
        if (!info.isLeader() || match == null) {
            return List.of();
        }
        // Ratis gives indices and infos in the same order, that of its senders.
        List<ServerRpcProto> infos = info.getRoleInfoProto().getLeaderInfo().getFollowerInfoList();
        List<Replica> all = new ArrayList<>();
        for (int i = 0; i < infos.size() && i < match.length; i++) {
            RaftPeerId id = RaftPeerId.valueOf(infos.get(i).getId().getId());
            all.add(new Replica(id, names.node(id), match[i], infos.get(i).getLastRpcElapsedTimeMs()));
        }
        return all;
    }

    /// All other members; one without a peer is unreachable and has no entry. Empty unless this node leads.
    List<Follower> followers() {
        List<Replica> replicas = replicas();
        if (!division.getInfo().isLeader()) {
            return List.of();
        }
        int self = names.node(division.getId());
        return nodes.stream()
                .filter(node -> node != self)
                .map(node -> replicas.stream()
                        .filter(replica -> replica.node() == node)
                        .map(replica -> new Follower(
                                node,
                                replica.matchIndex(),
                                replica.silentMillis() < REACHABLE_MILLIS,
                                replica.silentMillis()))
                        .findFirst()
                        .orElse(new Follower(node, -1, false)))
                .toList();
    }

    /// Members whose peer does not respond, or that have none. Empty unless this node can change the configuration now.
    List<Integer> absent() {
        if (changing || !division.getInfo().isLeaderReady()) {
            return List.of();
        }
        return followers().stream()
                .filter(follower -> !follower.reachable())
                .map(Follower::node)
                .toList();
    }

    /// Whether the node is a voter that this leader sends nothing to. Ratis 3.3 does not restart a sender that fails
    /// while its peer catches up, and adds the peer all the same; only a new leader creates the sender.
    boolean isNeglected(int node) {
        return voter(node).isPresent() && replicas().stream().noneMatch(replica -> replica.node() == node);
    }

    /// Starts to make the peer with this disk the node's only one. Ratis lets it catch up before it counts. Does
    /// nothing if it is the node's peer already; the caller repeats a change that fails.
    void admit(int node, String diskId) {
        RaftPeer joining = names.peer(node, diskId);
        if (changing || voter(node).equals(Optional.of(joining.getId()))) {
            return;
        }
        List<RaftPeer> current = List.copyOf(division.getRaftConf().getCurrentPeers());
        List<RaftPeer> next = new ArrayList<>(List.of(joining));
        current.stream().filter(peer -> names.node(peer.getId()) != node).forEach(next::add);
        change(current, next, "adding peer " + joining.getId());
    }

    /// Whether this node leads, a leaving node is still a voter, and all members are voters that respond.
    boolean canRemove() {
        return leaving.stream().anyMatch(node -> voter(node).isPresent())
                && !changing
                && division.getInfo().isLeaderReady()
                && nodes.stream().allMatch(node -> voter(node).isPresent())
                && absent().isEmpty();
    }

    /// Starts to remove the leaving peer that has been silent for longest, so that the others remain a quorum.
    void removeOne() {
        Map<RaftPeerId, Long> silence = new HashMap<>();
        senders().forEach(sender -> silence.put(sender.id(), sender.silentMillis()));
        List<RaftPeer> current = List.copyOf(division.getRaftConf().getCurrentPeers());
        current.stream()
                .filter(peer -> leaving.contains(names.node(peer.getId())))
                .max(Comparator.comparingLong(peer -> silence.getOrDefault(peer.getId(), Long.MAX_VALUE)))
                .ifPresent(removed -> change(
                        current,
                        current.stream().filter(peer -> !peer.equals(removed)).toList(),
                        "removing peer " + removed.getId()));
    }

    private void change(List<RaftPeer> current, List<RaftPeer> next, String action) {
        SetConfigurationRequest request = new SetConfigurationRequest(
                ClientId.randomId(),
                division.getId(),
                division.getMemberId().getGroupId(),
                0,
                SetConfigurationRequest.Arguments.newBuilder()
                        .setServersInCurrentConf(current)
                        .setServersInNewConf(next)
                        .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
                        .build());
        LOG.info("[group {}] Started {}", group, action);
        changing = true;
        try {
            division.getRaftServer()
                    .setConfigurationAsync(request)
                    .whenComplete(
                            (reply, failure) -> onChanged(action, failure != null ? failure : reply.getException()));
        } catch (IOException | RuntimeException e) {
            onChanged(action, e);
        }
    }

    private void onChanged(String action, @Nullable Throwable failure) {
        changing = false;
        if (failure == null) {
            LOG.info("[group {}] Finished {}", group, action);
        } else {
            LOG.warn("[group {}] Failed while {}; will retry: {}", group, action, failure.toString());
        }
    }
}
