package dev.stationmaster.gateway.attention;

import dev.stationmaster.engine.contract.DataLoss;
import dev.stationmaster.engine.contract.NodeHealth;
import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.AttentionView.Item;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.watch.ClusterReply;
import dev.stationmaster.gateway.watch.PartitionNames;
import dev.stationmaster.gateway.watch.Phrases;
import dev.stationmaster.gateway.watch.Picture;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Lists the stored messages that were lost to a damaged or replaced disk. It needs no database.
public final class LossCheck implements AttentionCheck {
    private final Supplier<List<DataLoss>> losses;

    /// @param losses returns the latest first
    public LossCheck(Supplier<List<DataLoss>> losses) {
        this.losses = losses;
    }

    @Override
    public String name() {
        return "losses";
    }

    @Override
    public List<String> kinds() {
        return List.of(AttentionView.LOST_MESSAGES, AttentionView.RECREATED_STREAMS, AttentionView.DIVERGED_REPLICA);
    }

    @Override
    public Result run(Picture picture, Rights rights) {
        List<DataLoss> known = losses.get();
        List<Item> items = new ArrayList<>();
        if (!known.isEmpty()) {
            PartitionNames names = new PartitionNames(picture.allWithInternal());
            known.forEach(loss -> item(loss, names, rights).ifPresent(items::add));
        }
        List<ClusterReply.Node> nodes =
                picture.cluster().map(ClusterReply::nodeList).orElse(List.of());
        if (rights.manages()) {
            nodes.forEach(node -> addDivergedReplicas(node, items));
        }
        boolean isReported = picture.cluster().map(ClusterReply::losses).isPresent();
        return new Result(items, isReported && nodes.stream().allMatch(ClusterReply.Node::up));
    }

    private static Optional<Item> item(DataLoss loss, PartitionNames names, Rights rights) {
        List<String> streams = loss.streams().stream()
                .filter(stream -> rights.readsAll() || rights.mayRead(names.stationOf(stream)))
                .toList();
        if (streams.isEmpty()) {
            return Optional.empty();
        }
        List<String> described = streams.stream().map(names::describeStream).toList();
        boolean isRecreated = loss.kind().equals(DataLoss.RECREATED_STREAMS);
        long unnamed = loss.count() - described.size();
        String text = isRecreated
                ? "Messages and consumer groups were lost with the files of node " + loss.node() + ". Restarted empty: "
                        + String.join(", ", described) + (unnamed > 0 ? " and " + unnamed + " more." : ".")
                : "Lost " + ItemText.count(loss.count(), "message") + " of which no replica has an intact copy, in "
                        + Phrases.some(described) + ".";
        return Optional.of(Item.builder(loss.kind(), AttentionView.CRITICAL, text)
                .subject(isRecreated ? loss.group() + "@" + loss.atMillis() : loss.group())
                .count(loss.count())
                .stations(streams.stream().map(names::stationOf).distinct().toList())
                .nodes(isRecreated ? List.of(loss.node()) : List.of())
                .latestMillis(loss.atMillis())
                .sinceMillis(isRecreated ? loss.atMillis() : 0)
                .remedy(
                        isRecreated
                                ? "Restore them from a backup, or publish the messages again."
                                : "Check the disks. The nodes' logs list the lost sequences.")
                .dismissible(rights.manages())
                .build());
    }

    private static void addDivergedReplicas(ClusterReply.Node node, List<Item> items) {
        NodeHealth health = node.health();
        for (NodeHealth.Replica replica : health == null ? List.<NodeHealth.Replica>of() : health.replicas()) {
            List<String> copies = replica.divergedCopies();
            if (copies != null && !copies.isEmpty()) {
                String text = "Acknowledged data may be lost: the replica of Raft group " + replica.group()
                        + " on node " + node.id() + " differed from the others and was replaced.";
                items.add(Item.builder(AttentionView.DIVERGED_REPLICA, AttentionView.CRITICAL, text)
                        .subject("node-" + node.id() + "/" + replica.group())
                        .count(copies.size())
                        .nodes(List.of(node.id()))
                        .remedy("Move or delete its files once you no longer need them: " + String.join(", ", copies))
                        .build());
            }
        }
    }
}
