package dev.stationmaster.gateway.contract;

import org.jspecify.annotations.Nullable;

/// `POST /api/console/scale`: changes the number of nodes. Repeating it while that is in progress changes nothing.
///
/// @param nodes 1, 3 or 5
/// @param shrink confirms the removal of nodes, and of the replicas that the remaining nodes cannot hold
/// @param raiseReplicas whether stations, streams, buckets and object stores with one replica get three
/// @param dryRun whether to return the plan without starting it
public record ScaleChange(
        int nodes,
        @Nullable Boolean shrink,
        @Nullable Boolean raiseReplicas,
        @Nullable Boolean dryRun) {}
