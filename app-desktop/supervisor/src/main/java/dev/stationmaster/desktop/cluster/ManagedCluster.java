package dev.stationmaster.desktop.cluster;

import java.util.Map;

/// The processes and services of one run of a [Supervisor].
record ManagedCluster(
        SupervisedNodes members,
        Database database,
        Supervised gateway,
        Releases releases,
        NodeReplacement replacement,
        Scaler scaler) {
    ClusterPlan plan() {
        return members.plan();
    }

    Map<Integer, Supervised> nodes() {
        return members.processes();
    }
}
