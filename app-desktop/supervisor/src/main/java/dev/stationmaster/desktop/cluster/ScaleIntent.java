package dev.stationmaster.desktop.cluster;

/// A change of the number of nodes that has not finished, stored in `cluster.json`. Each phase can be repeated.
///
/// @param raiseReplicas whether stations with one replica get three afterwards
record ScaleIntent(int from, int to, boolean raiseReplicas, Phase phase) {
    enum Phase {
        /// The directories of the new nodes are created. None of these nodes has run yet.
        FORMAT,
        /// The nodes change their membership. Joining and departing nodes run.
        MEMBERSHIP,
        /// The directories of the departed nodes are deleted.
        DELETE,
        RAISE_REPLICAS
    }

    static ScaleIntent of(int from, int to, boolean raiseReplicas) {
        Phase first = to > from ? Phase.FORMAT : to < from ? Phase.MEMBERSHIP : Phase.RAISE_REPLICAS;
        return new ScaleIntent(from, to, raiseReplicas, first);
    }

    ScaleIntent withPhase(Phase next) {
        return new ScaleIntent(from, to, raiseReplicas, next);
    }

    /// The number of nodes that have a disk ID, ports and a process in this phase.
    int nodes() {
        return phase == Phase.MEMBERSHIP ? Math.max(from, to) : to;
    }

    /// The number of nodes that neither join nor leave. A start waits only for these.
    int stableNodes() {
        return phase == Phase.RAISE_REPLICAS ? to : Math.min(from, to);
    }

    @Override
    public String toString() {
        return "scaling from " + from + " to " + to + (to == 1 ? " node" : " nodes");
    }
}
