package dev.stationmaster.engine.group;

import java.util.List;
import java.util.Locale;

/// The phases of a change of a cluster's size (architecture.md#scaling), in their order. Their names are stored.
public enum ScalePhase {
    /// A new node that has not heard from the cluster yet. Never stored in the meta group.
    WAITING,
    /// Streams leave the groups that will be dropped.
    DRAINING,
    /// New nodes link up and open an empty replica of the meta group.
    CONNECTING,
    /// New nodes become voters of the meta group.
    ADDING_NODES,
    /// Future members open empty replicas. A new group starts with one voter.
    OPENING_GROUPS,
    ADDING_REPLICAS,
    REMOVING_REPLICAS,
    /// Removed replicas and dropped groups are deleted, and departing nodes close their clients.
    CLEANING_UP,
    /// Departing nodes leave the meta group.
    REMOVING_NODES,
    /// Departing nodes record that they were removed.
    DISCONNECTING,
    STABLE;

    static final List<ScalePhase> GROWING =
            List.of(CONNECTING, ADDING_NODES, OPENING_GROUPS, ADDING_REPLICAS, REMOVING_REPLICAS, CLEANING_UP);

    static final List<ScalePhase> SHRINKING = List.of(
            DRAINING, OPENING_GROUPS, ADDING_REPLICAS, REMOVING_REPLICAS, CLEANING_UP, REMOVING_NODES, DISCONNECTING);

    public boolean isBefore(ScalePhase other) {
        return compareTo(other) < 0;
    }

    /// The name in the API, such as `adding-nodes`.
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
