package dev.stationmaster.gateway.cluster;

import dev.stationmaster.gateway.contract.ClusterView;
import dev.stationmaster.gateway.contract.NodeStatus;
import dev.stationmaster.gateway.contract.Quorum;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Why nodes are down and what brings them back. The cluster's status sentence, the doctor and the console's buttons
/// all follow it. Immutable.
public final class RecoveryAdvice {
    /// What brings a node back.
    public enum Step {
        START,
        /// Its disk is lost, and the other nodes have a quorum.
        REPLACE,
        /// Its disk is lost, and the other nodes have a quorum only once more of them serve.
        REPLACE_AFTER_QUORUM,
        /// So many disks are lost that one of its Raft groups cannot form a quorum.
        RECOVER
    }

    /// @param state and `reason` as in [ClusterView.Node]
    /// @param failureCode as in [ClusterView.Exit]
    public record NodeState(
            int id, String state, String reason, @Nullable String failureCode) {
        public NodeState(int id, String state, String reason) {
            this(id, state, reason, null);
        }

        public static NodeState of(ClusterView.Node node) {
            ClusterView.Exit exit = node.lastExit();
            return new NodeState(node.id(), node.state(), node.reason(), exit == null ? null : exit.failureCode());
        }

        /// Whether it refuses to start until its disk is restored or replaced.
        public boolean hasLostDisk() {
            return failureCode == null ? isDiskLost(reason) : LOST_DISK_CODES.contains(failureCode);
        }
    }

    /// The codes of a node that cannot start until its disk is restored or replaced.
    public static final Set<String> LOST_DISK_CODES =
            Set.of("SM-DISK-IDENTITY", "SM-RAFT-STATE-LOST", "SM-RAFT-LOG-DAMAGED");

    /// The commands of [Step#RECOVER]. They change no data until `--yes` is added.
    public static final List<List<String>> RECOVER_COMMANDS = List.of(List.of("down"), List.of("recover"));

    private static final Pattern START_FAILURE = Pattern.compile("^node-\\d+ failed to start: ");
    private static final Pattern NEXT_RESTART = Pattern.compile("; restarting in \\d+ s$");

    /// How a node that has lost its state ends its error. It cannot know whether the other nodes have theirs.
    private static final Pattern LOST_DISK_REMEDY = Pattern.compile(
            "(; |\\. If the recorded disk is lost, )?(restore a backup, or )?run `stationmaster (node replace \\d+|recover)`");

    private final List<NodeState> nodes;
    private final List<List<Integer>> groups;

    /// @param groups the members of each Raft group; empty if they are unknown
    public RecoveryAdvice(List<NodeState> nodes, List<List<Integer>> groups) {
        this.nodes = List.copyOf(nodes);
        List<List<Integer>> replicated =
                groups.stream().filter(members -> members.size() > 1).toList();
        this.groups =
                replicated.isEmpty() ? List.of(nodes.stream().map(NodeState::id).toList()) : replicated;
    }

    public static RecoveryAdvice of(ClusterView view) {
        return new RecoveryAdvice(states(view.nodes()), members(view.groups()));
    }

    static List<NodeState> states(List<ClusterView.Node> nodes) {
        return nodes.stream().map(NodeState::of).toList();
    }

    public static List<List<Integer>> members(List<ClusterView.Group> groups) {
        return groups.stream()
                .map(group ->
                        group.members().stream().map(ClusterView.Member::node).toList())
                .toList();
    }

    /// For a reason without a failure code, as from a supervisor of an earlier release. See [NodeState#hasLostDisk].
    public static boolean isDiskLost(String reason) {
        return LOST_DISK_REMEDY.matcher(reason).find();
    }

    /// Whether the reason is an error with which the node refused to start.
    public static boolean isStartFailure(String reason) {
        return START_FAILURE.matcher(reason).find();
    }

    /// A node's reason without its name, the remedy for a lost disk, and the time of its next restart.
    public static String cause(String reason) {
        String cause = START_FAILURE.matcher(reason).replaceFirst("");
        cause = LOST_DISK_REMEDY.matcher(cause).replaceFirst("");
        return NEXT_RESTART.matcher(cause).replaceFirst("").replaceFirst("\\.$", "");
    }

    /// A sentence about a node that is down, degraded or not in sync.
    public static String describe(ClusterView.Node node) {
        String name = "Node " + node.id();
        String reason = cause(node.reason());
        if (isStartFailure(node.reason())) {
            return name + " cannot start: " + reason + ".";
        }
        return switch (NodeStatus.of(node.state())) {
            case HEALTHY -> name + " is not in sync.";
            case DEGRADED -> name + " is degraded: " + reason + ".";
            case STARTING -> name + " is starting.";
            case UNKNOWN -> name + " is not responding.";
            case STOPPED, KILLED, RESTARTING -> name + " is down.";
            case CRASHED -> name + " is down: " + reason + ".";
        };
    }

    /// The nodes that need this step, in ascending order.
    public List<Integer> nodes(Step step) {
        return nodes.stream()
                .filter(node -> NodeStatus.of(node.state()).isDown() && step(node) == step)
                .map(NodeState::id)
                .toList();
    }

    /// What to do about the lost disks; empty if there are none.
    public Optional<String> lostDiskRemedy() {
        if (!nodes(Step.RECOVER).isEmpty()) {
            return Optional.of(
                    nodes.size() == 1
                            ? "Bring the disk back. If it is lost, restore a backup, or stop the cluster and run"
                                    + " `stationmaster recover`, which first shows what would be lost."
                            : "Too many disks are lost to replace a node. Bring them back, or stop the cluster and run"
                                    + " `stationmaster recover`, which first shows what would be lost.");
        }
        if (!nodes(Step.REPLACE).isEmpty()) {
            return Optional.of(replace(nodes(Step.REPLACE)) + ".");
        }
        List<Integer> waiting = nodes(Step.REPLACE_AFTER_QUORUM);
        return waiting.isEmpty()
                ? Optional.empty()
                : Optional.of(replace(waiting) + " once the other nodes have a quorum.");
    }

    private static String replace(List<Integer> ids) {
        return (ids.size() == 1 ? "Bring the disk back, or replace " : "Bring the disks back, or replace ")
                + ids.stream().map(id -> "node " + id).collect(Collectors.joining(" and "));
    }

    private Step step(NodeState node) {
        if (!node.hasLostDisk()) {
            return Step.START;
        }
        List<NodeState> intact =
                nodes.stream().filter(other -> !other.hasLostDisk()).toList();
        if (!haveQuorum(intact, node.id())) {
            return Step.RECOVER;
        }
        List<NodeState> serving = intact.stream()
                .filter(other -> NodeStatus.of(other.state()).isServing())
                .toList();
        return haveQuorum(serving, node.id()) ? Step.REPLACE : Step.REPLACE_AFTER_QUORUM;
    }

    /// Whether `voters` are a majority in each group of `member`.
    private boolean haveQuorum(List<NodeState> voters, int member) {
        return groups.stream()
                .filter(members -> members.contains(member))
                .allMatch(members -> Quorum.of(
                                members,
                                id -> id,
                                id -> voters.stream().anyMatch(voter -> voter.id() == id)
                                        ? Quorum.State.IN_SYNC
                                        : Quorum.State.NOT_VOTING)
                        .isInSync());
    }
}
