package dev.stationmaster.gateway.attention;

import dev.stationmaster.gateway.cluster.RecoveryAdvice;
import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.AttentionView.Item;
import dev.stationmaster.gateway.contract.ClusterView;
import dev.stationmaster.gateway.contract.NodeStatus;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.watch.Outages;
import dev.stationmaster.gateway.watch.Picture;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

/// Finds the nodes that have been down or degraded for more than a few seconds.
public final class NodeCheck implements AttentionCheck {
    /// For a node that this gateway has never seen up: it may be joining.
    private static final Duration START_GRACE = Duration.ofSeconds(30);

    private final Function<Picture, List<ClusterView.Node>> nodes;
    private final Supplier<Outages> outages;
    private final Map<Integer, Long> firstMissedNanos = new ConcurrentHashMap<>();

    public NodeCheck(Function<Picture, List<ClusterView.Node>> nodes, Supplier<Outages> outages) {
        this.nodes = nodes;
        this.outages = outages;
    }

    @Override
    public String name() {
        return "nodes";
    }

    @Override
    public List<String> kinds() {
        return List.of(AttentionView.NODE_DOWN, AttentionView.NODE_DEGRADED);
    }

    @Override
    public Result run(Picture picture, Rights rights) {
        List<ClusterView.Node> all = nodes.apply(picture);
        Outages confirmed = outages.get();
        firstMissedNanos.keySet().removeAll(confirmed.downSince().keySet());
        List<Item> items = all.stream()
                .flatMap(node -> item(node, all, confirmed).stream())
                .toList();
        return new Result(items, picture.isCurrent());
    }

    private boolean isOverdue(int node) {
        long now = System.nanoTime();
        return now - firstMissedNanos.computeIfAbsent(node, _ -> now) >= START_GRACE.toNanos();
    }

    private Optional<Item> item(ClusterView.Node node, List<ClusterView.Node> all, Outages outages) {
        NodeStatus status = NodeStatus.of(node.state());
        boolean isDown = !status.isServing();
        Long downSince = outages.downSince().get(node.id());
        long since = isDown && downSince != null && downSince != 0
                ? downSince
                : outages.degradedSince().getOrDefault(node.id(), 0L);
        boolean hasNeverResponded = isDown && downSince == null && isOverdue(node.id());
        if (status == NodeStatus.HEALTHY || (since == 0 && !hasNeverResponded)) {
            return Optional.empty();
        }
        boolean isAnyServing =
                all.stream().anyMatch(other -> NodeStatus.of(other.state()).isServing());
        Item.Builder item = Item.builder(
                        isDown ? AttentionView.NODE_DOWN : AttentionView.NODE_DEGRADED,
                        isAnyServing ? AttentionView.WARNING : AttentionView.CRITICAL,
                        RecoveryAdvice.describe(node))
                .subject("node-" + node.id())
                .nodes(List.of(node.id()))
                .sinceMillis(since);
        if (status == NodeStatus.RESTARTING
                && !RecoveryAdvice.NodeState.of(node).hasLostDisk()) {
            String wait = "The supervisor starts it automatically. If it keeps exiting, run the doctor.";
            return Optional.of(item.remedy(wait, "doctor").build());
        }
        String start = RecoveryAdvice.isStartFailure(node.reason())
                ? "Fix the cause, then start the node."
                : "Start the node.";
        return Optional.of(
                status.isDown() && !RecoveryAdvice.NodeState.of(node).hasLostDisk()
                        ? item.remedy(start, "node", "start", String.valueOf(node.id()))
                                .build()
                        : item.remedy("Run the doctor for the next step.", "doctor")
                                .build());
    }
}
