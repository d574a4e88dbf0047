package dev.stationmaster.desktop.drill;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.cluster.Fault;
import dev.stationmaster.desktop.i18n.NodeClientsText;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.gateway.contract.ClusterView;
import dev.stationmaster.gateway.contract.ClusterView.Placement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A drill that the cluster can withstand, and what it will do.
///
/// @param seconds how long the fault lasts
/// @param consequences sentences for the user to read before it starts
public record DrillPlan(Fault fault, int node, int seconds, List<String> consequences) {
    private static final Pattern PARTITION = Pattern.compile("(.+)/(\\d{1,6})");
    private static final int NAMES_MAX = 8;

    /// @param target a node number; `STATION/PARTITION` or `STATION` for its leader; or `""` for the leader of the
    /// drill's own station
    /// @throws ClusterException if the target is unknown or the cluster has no node to spare
    public static DrillPlan of(ClusterView cluster, Fault fault, String target, int seconds) {
        requireHealthy(cluster);
        int node = target.isEmpty() ? likelyLeader(cluster) : node(cluster, target);
        List<String> consequences = new ArrayList<>();
        consequences.add(t("drill.plan." + fault.id(), node, seconds));
        Predicate<Placement> isLed = partition -> partition.leader() == node;
        String electing =
                names(cluster, isLed.and(partition -> partition.members().size() > 1));
        String unavailable =
                names(cluster, isLed.and(partition -> partition.members().size() == 1));
        if (!electing.isEmpty()) {
            consequences.add(t("drill.plan.electing", electing));
        }
        consequences.add(unavailable.isEmpty() ? t("drill.plan.available") : t("drill.plan.unavailable", unavailable));
        boolean hangs = fault == Fault.FREEZE_NODE || fault == Fault.ISOLATE_NODE;
        consequences.add(hangs ? NodeClientsText.ofHanging(cluster, node) : NodeClientsText.of(cluster, node));
        consequences.add(t("drill.plan.workload", DrillWorkload.RATE_PER_SECOND, node));
        return new DrillPlan(fault, node, seconds, List.copyOf(consequences));
    }

    private static void requireHealthy(ClusterView cluster) {
        if (cluster.nodes().size() < 3) {
            throw refusal(t("drill.refused.nodes", cluster.nodes().size()));
        }
        if (!cluster.state().equals("healthy")) {
            throw refusal(t("drill.refused.health", cluster.sentence()));
        }
    }

    /// A new partition goes to the group with the fewest. Choosing its leader saves a leadership transfer.
    private static int likelyLeader(ClusterView cluster) {
        return cluster.groups().stream()
                .filter(group -> !group.id().equals("meta") && group.leader() != 0)
                .filter(group -> group.members().size() == cluster.nodes().size())
                .min(Comparator.comparingLong(group -> cluster.partitions().stream()
                        .filter(partition -> partition.group().equals(group.id()))
                        .count()))
                .map(ClusterView.Group::leader)
                .orElse(1);
    }

    private static int node(ClusterView cluster, String target) {
        if (target.matches("\\d{1,9}")) {
            int node = Integer.parseInt(target);
            if (cluster.nodes().stream().noneMatch(known -> known.id() == node)) {
                throw refusal(t("drill.refused.node", target, cluster.nodes().size()));
            }
            return node;
        }
        Matcher parts = PARTITION.matcher(target);
        String station = parts.matches() ? parts.group(1) : target;
        int number = parts.matches() ? Integer.parseInt(parts.group(2)) : 1;
        return cluster.partitions().stream()
                .filter(partition -> StationName.of(partition.station()).equalsIgnoreCase(station))
                .filter(partition -> Math.max(1, partition.partition()) == number)
                .map(Placement::leader)
                .findFirst()
                .orElseThrow(() -> refusal(t("drill.refused.partition", station + "/" + number)));
    }

    private static String names(ClusterView cluster, Predicate<Placement> filter) {
        List<String> names = cluster.partitions().stream()
                .filter(filter)
                .map(partition -> StationName.of(partition.station()))
                .distinct()
                .toList();
        String first = String.join(", ", names.subList(0, Math.min(NAMES_MAX, names.size())));
        return names.size() > NAMES_MAX ? t("state.partial.more", first, names.size() - NAMES_MAX) : first;
    }

    private static ClusterException refusal(String message) {
        return ClusterException.failed("SM-DRILL", message);
    }
}
