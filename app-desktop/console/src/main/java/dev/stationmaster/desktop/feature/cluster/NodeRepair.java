package dev.stationmaster.desktop.feature.cluster;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.engine.contract.NodeHealth;
import dev.stationmaster.engine.contract.NodeHealth.Replica;
import dev.stationmaster.gateway.contract.ClusterView;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// What a degraded node is recovering from, in a few words for its card.
///
/// @param fraction of the work that is done, 0..1; null if that is not known
record NodeRepair(String text, @Nullable Double fraction) {
    /// Empty unless the node is degraded and reports why.
    static Optional<NodeRepair> of(ClusterView.Node node) {
        NodeHealth health = node.health();
        if (health == null
                || !node.state().equals("degraded")
                || health.problems().isEmpty()) {
            return Optional.empty();
        }
        String kind = health.problems().getFirst().kind();
        return Optional.of(
                switch (kind) {
                    case Replica.SNAPSHOT -> snapshot(health);
                    case Replica.DAMAGED ->
                        new NodeRepair(
                                t(
                                        "cluster.repair.damaged",
                                        Figures.count(health.total(Replica::damagedRecords)),
                                        Figures.count(health.total(Replica::repairedRecords))),
                                null);
                    case Replica.BEHIND ->
                        new NodeRepair(t("cluster.repair.behind", health.total(NodeRepair::entriesBehind)), null);
                    default -> new NodeRepair(node.reason(), null);
                });
    }

    private static NodeRepair snapshot(NodeHealth health) {
        long bytes = health.total(Replica::snapshotBytes);
        long total = health.total(Replica::snapshotBytesTotal);
        return total == 0
                ? new NodeRepair(t("cluster.repair.snapshot.waiting"), null)
                : new NodeRepair(
                        t("cluster.repair.snapshot", Figures.bytes(bytes), Figures.bytes(total)),
                        bytes / (double) total);
    }

    private static long entriesBehind(Replica replica) {
        Long lag = replica.lag();
        return replica.inSync() || lag == null ? 0 : lag;
    }
}
