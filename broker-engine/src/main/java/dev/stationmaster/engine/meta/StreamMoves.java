package dev.stationmaster.engine.meta;

import dev.stationmaster.engine.contract.StreamMove;
import dev.stationmaster.engine.meta.MetaClient.Result;
import dev.stationmaster.engine.replication.GroupId;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// Starts and lists moves of streams between Raft groups (docs/architecture.md#moving-a-stream). A call returns once
/// the meta group has recorded the moves; its leader carries them out. Every call may be repeated, on any node.
///
/// Thread-safe. Futures never complete exceptionally, and complete on a thread that must not be blocked.
public interface StreamMoves {
    /// The feature level that has moves.
    int FEATURE_LEVEL = 3;

    /// Moves all partitions of a station, or else the plain stream of that name, to groups of so many replicas.
    CompletableFuture<Result<List<StreamMove>>> changeReplicas(String name, int replicas, boolean dryRun);

    /// Moves a stream to a group of the same size that does not include the node.
    CompletableFuture<Result<List<StreamMove>>> removePeer(String stream, int node);

    /// Evens out the load of groups of the same size.
    CompletableFuture<Result<List<StreamMove>>> rebalance(boolean dryRun);

    /// Moves every stream that is not in one of the `remaining` groups to one of them: of the same size if there is
    /// one, else of the largest smaller size. A move to a group that does not remain is redirected. Streams that are
    /// being created or changed are left out, so repeat the call until [#groupsInUse] has only remaining groups.
    CompletableFuture<Result<List<StreamMove>>> drain(List<GroupId> remaining, boolean dryRun);

    /// Groups that hold a stream in any phase, are the source or target of a move, or have dead letters of a moved
    /// stream left, as far as this node has applied the meta group.
    Set<GroupId> groupsInUse();

    /// The moves in progress.
    CompletableFuture<Result<List<StreamMove>>> list();
}
