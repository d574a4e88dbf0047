package dev.stationmaster.engine.group;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.origin.Batch;
import dev.stationmaster.engine.origin.BatchReply;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.OutcomeHandler;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// All Raft groups of this node, and its way to those of others. Thread-safe; no call blocks except start and close.
public interface GroupHost extends GroupClient, AutoCloseable {
    /// Opens the groups of this node. Returns when they run; leaders are elected later.
    void start();

    /// Hands leaderships over, writes checkpoints, closes the groups.
    @Override
    void close();

    /// Calls to and from the other nodes.
    PeerRpc peers();

    /// The heap that this node's streams use, and what is refused because of it.
    MemoryAdmission memory();

    FeatureLevel features();

    /// Sends a request to [GroupMachine#onReplicaRequest] of a replica on any node, this one included.
    CompletableFuture<byte[]> askReplica(GroupId group, int node, byte[] request);

    /// The nodes of the cluster with their addresses, including those that join or depart.
    List<NodeConfig.Member> nodes();

    /// Whether this node's replica of the group is new and catches up, because the cluster is being scaled.
    boolean isJoining(GroupId group);

    /// The nodes whose replica of the group is new in the current step of scaling.
    default List<Integer> joiningNodes(GroupId group) {
        return List.of();
    }

    /// Groups of the whole cluster.
    List<GroupId> groups();

    /// This node's replicas as they are now.
    List<GroupStatus> status();

    default ClockHealth clockHealth() {
        return ClockHealth.UNKNOWN;
    }

    /// Numbers of the nodes that hold a replica of the group, ascending; empty if there is no such group.
    List<Integer> members(GroupId group);

    /// As [#propose] with a command that is encoded already: kind and version first.
    void proposeRaw(GroupId group, byte[] command, OutcomeHandler handler);

    /// A batch of another node's origin arrived. `reply` is called once, on any thread, unless this node stops.
    void onBatch(int fromNode, Batch batch, Consumer<BatchReply> reply);

    void onBatchReply(int fromNode, BatchReply reply);

    /// A request of another node arrived for a group that this node was thought to lead.
    void onRequest(int fromNode, GroupId group, GroupRequest request);

    /// Another node says who leads a group (0: it lost leadership); told for each change, and again on connect.
    void onLeaderHint(GroupId group, long term, int leader);

    /// The log connection to a node is up: what was under way is resent.
    void onLinkUp(int node);

    void onLinkDown(int node);

    /// Another node says whether its disk is too full for more messages; told for each change, and again on connect.
    void onDisk(int node, boolean full);

    /// Whether a node's disk is too full for more messages, as far as this node has heard.
    boolean isDiskFull(int node);

    /// Whether this node rejects messages only because of its configured disk limit.
    boolean isAtDiskLimit();

    /// Whether a group stores messages now: its leader and a majority of its nodes have room on their disks.
    boolean hasRoom(GroupId group);

    /// Told whenever this node's disk becomes too full for more messages, or no longer is; the link gossips it. Also
    /// told now. Called on any thread, must not block.
    void onOwnDisk(Consumer<Boolean> listener);

    /// Told whenever a replica of this node learns of a leader (0: none); the link gossips it. Also replays what is
    /// known now.
    void onLeaderChange(LeaderListener listener);

    /// Hears of leaders; called on any thread, must not block.
    @FunctionalInterface
    interface LeaderListener {
        void onLeader(GroupId group, long term, int leader);
    }
}
