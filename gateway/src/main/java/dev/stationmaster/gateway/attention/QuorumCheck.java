package dev.stationmaster.gateway.attention;

import dev.stationmaster.engine.contract.NodeHealth;
import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.AttentionView.Item;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.watch.ClusterReply;
import dev.stationmaster.gateway.watch.Outages;
import dev.stationmaster.gateway.watch.PartitionNames;
import dev.stationmaster.gateway.watch.Picture;
import dev.stationmaster.gateway.watch.QuorumTexts;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// Sums up in one item the Raft groups that have had no quorum for more than a few seconds, if anything uses them.
public final class QuorumCheck implements AttentionCheck {
    private final Supplier<Outages> outages;

    public QuorumCheck(Supplier<Outages> outages) {
        this.outages = outages;
    }

    @Override
    public String name() {
        return "quorum";
    }

    @Override
    public List<String> kinds() {
        return List.of(AttentionView.QUORUM_LOST);
    }

    @Override
    public Result run(Picture picture, Rights rights) {
        if (!picture.isCurrent()) {
            return Result.UNKNOWN;
        }
        Map<String, Long> lost = outages.get().withoutQuorum();
        PartitionNames names = new PartitionNames(picture.all());
        ClusterReply cluster = picture.lastCluster().orElseThrow();
        List<ClusterReply.Group> groups = cluster.groupList().stream()
                .filter(group -> lost.containsKey(group.id()) && !group.hasQuorum() && names.isUsed(group.id()))
                .toList();
        if (groups.isEmpty()) {
            return Result.NONE;
        }
        String text = rights.readsAll()
                ? new QuorumTexts(picture.all()).lost(groups)
                : "Some partitions are unavailable, because they have no quorum.";
        long since = groups.stream()
                .mapToLong(group -> lost.getOrDefault(group.id(), 0L))
                .filter(millis -> millis != 0)
                .min()
                .orElse(0);
        Item item = Item.builder(AttentionView.QUORUM_LOST, AttentionView.CRITICAL, text)
                .count(groups.size())
                .sinceMillis(since)
                .remedy(remedy(cluster, groups), "doctor")
                .build();
        return new Result(List.of(item), true);
    }

    /// Replicas also stop on nodes that are running, for example when their disk is full.
    private static String remedy(ClusterReply cluster, List<ClusterReply.Group> groups) {
        List<ClusterReply.Node> missing = cluster.nodeList().stream()
                .filter(node -> groups.stream()
                        .anyMatch(group -> group.count(member -> member.node() == node.id() && !member.isInSync()) > 0))
                .toList();
        boolean isAnyDown = missing.stream().anyMatch(node -> !node.up());
        boolean isAnyFull = missing.stream()
                .anyMatch(node -> node.health() != null && node.health().has(NodeHealth.Finding.DISK_FULL));
        if (isAnyFull) {
            return isAnyDown
                    ? "Free space on the disks that are full, and bring back the nodes that are down."
                    : "Free space on the disks that are full. The replicas then resume.";
        }
        return isAnyDown ? "Bring back the nodes that are down." : "Run the doctor for the next step.";
    }
}
