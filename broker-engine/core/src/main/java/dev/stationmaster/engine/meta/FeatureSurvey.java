package dev.stationmaster.engine.meta;

import dev.stationmaster.engine.group.FeatureLevel;
import dev.stationmaster.engine.group.GroupHost;
import dev.stationmaster.engine.group.PeerRpc;
import dev.stationmaster.engine.replication.GroupId;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Asks the other members which feature level they support, and answers them. Nothing is cached, because a node may
/// come back with an older release. Thread-safe.
public final class FeatureSurvey {
    static final String METHOD = "feature-level";

    private static final int UNKNOWN = 0;

    private final GroupHost groups;
    private final int ownNode;

    /// @param lowest the lowest level among the nodes whose level is known, this one included
    /// @param complete whether that of every member is known
    public record Result(int lowest, boolean complete) {}

    public FeatureSurvey(GroupHost groups, int ownNode) {
        this.groups = groups;
        this.ownNode = ownNode;
    }

    /// Answers the other members from now on.
    public void serve() {
        byte[] level = ByteBuffer.allocate(Integer.BYTES)
                .putInt(FeatureLevel.SUPPORTED)
                .array();
        groups.peers().register(METHOD, (_, _) -> CompletableFuture.completedFuture(level));
    }

    /// Completes on any thread, never exceptionally.
    public CompletableFuture<Result> ask() {
        List<CompletableFuture<Integer>> levels = groups.members(GroupId.META).stream()
                .filter(node -> node != ownNode)
                .map(this::levelOf)
                .toList();
        return CompletableFuture.allOf(levels.toArray(CompletableFuture[]::new)).thenApply(_ -> {
            List<Integer> known = levels.stream()
                    .map(CompletableFuture::join)
                    .filter(level -> level != UNKNOWN)
                    .toList();
            return new Result(known.stream().reduce(FeatureLevel.SUPPORTED, Math::min), known.size() == levels.size());
        });
    }

    private CompletableFuture<Integer> levelOf(int node) {
        PeerRpc peers = groups.peers();
        return peers.call(node, METHOD, new byte[0])
                .thenApply(reply -> ByteBuffer.wrap(reply).getInt())
                .exceptionally(_ -> peers.predatesCalls(node) ? FeatureLevel.BASE : UNKNOWN);
    }
}
