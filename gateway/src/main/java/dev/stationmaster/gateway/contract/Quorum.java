package dev.stationmaster.gateway.contract;

import dev.stationmaster.engine.contract.NodeHealth;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Whether a Raft group has a quorum, now or without a node. Immutable, and independent of a running gateway.
///
/// @param replicas the state of each, by node
public record Quorum(Map<Integer, State> replicas) {
    /// Of a replica, or of a majority of them; the best first.
    public enum State {
        IN_SYNC,
        /// It votes, and counts for commits once it has the log.
        CATCHING_UP,
        UNKNOWN,
        /// It is down or stopped, waits for its disk, or may have lost log entries.
        NOT_VOTING;

        /// Of a replica on a node that responds.
        ///
        /// @param replica a state of [NodeHealth.Replica]
        public static State of(boolean isInSync, String replica) {
            return switch (replica) {
                case NodeHealth.Replica.STOPPED, NodeHealth.Replica.STALLED, NodeHealth.Replica.RECOVERING ->
                    NOT_VOTING;
                default -> isInSync ? IN_SYNC : CATCHING_UP;
            };
        }

        public boolean isAtLeast(State other) {
            return compareTo(other) <= 0;
        }
    }

    public Quorum {
        replicas = Map.copyOf(replicas);
    }

    public static <T> Quorum of(Collection<T> members, Function<T, Integer> node, Function<T, State> state) {
        return new Quorum(members.stream().collect(Collectors.toMap(node, state)));
    }

    /// How many replicas make a majority.
    public int needed() {
        return replicas.size() / 2 + 1;
    }

    /// The best state that a majority has reached; unknown without replicas.
    public State state() {
        return stateOf(needed());
    }

    /// Whether the group can commit now.
    public boolean isInSync() {
        return state() == State.IN_SYNC;
    }

    /// Whether the group can commit now, or once its running replicas have caught up.
    public boolean canVote() {
        return state().isAtLeast(State.CATCHING_UP);
    }

    /// Whether the group can still commit after the failure of any one node.
    public boolean toleratesFailure() {
        return stateOf(needed() + 1) == State.IN_SYNC;
    }

    /// The same group with this node down.
    public Quorum without(int node) {
        Map<Integer, State> remaining = new HashMap<>(replicas);
        remaining.replace(node, State.NOT_VOTING);
        return new Quorum(remaining);
    }

    private State stateOf(int count) {
        return replicas.values().stream().sorted().skip(count - 1L).findFirst().orElse(State.UNKNOWN);
    }
}
