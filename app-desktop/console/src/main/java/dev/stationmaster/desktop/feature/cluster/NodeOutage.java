package dev.stationmaster.desktop.feature.cluster;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.shell.ShellModel;
import dev.stationmaster.engine.contract.NodeHealth;
import dev.stationmaster.gateway.contract.ClusterView;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/// Predicts what becomes unavailable if a node is stopped or killed now.
final class NodeOutage {
    private static final int NAMED_MAX = 8;

    private final ClusterView view;
    private final int node;

    private NodeOutage(ClusterView view, int node) {
        this.view = view;
        this.node = node;
    }

    static String describe(ViewState<ClusterView> state, int node) {
        return state.best()
                .filter(view -> !ShellModel.health(state).equals("unknown") && !view.equals(view.brief()))
                .map(view -> new NodeOutage(view, node).sentences())
                .orElseGet(() -> t("cluster.outage.unknown"));
    }

    private String sentences() {
        List<String> stations = view.partitions().stream()
                .filter(partition -> losesQuorum(partition.members()))
                .map(partition -> StationName.of(partition.station()))
                .distinct()
                .toList();
        List<String> sentences = new ArrayList<>();
        if (!stations.isEmpty()) {
            String named = String.join(", ", stations.subList(0, Math.min(NAMED_MAX, stations.size())));
            int more = stations.size() - NAMED_MAX;
            sentences.add(t(
                    "cluster.outage.stations",
                    stations.size(),
                    more > 0 ? t("state.partial.more", named, more) : named));
        }
        if (view.groups().stream().anyMatch(group -> group.id().equals("meta") && losesQuorum(group.members()))) {
            sentences.add(t("cluster.outage.metadata"));
        }
        return sentences.isEmpty() ? t("cluster.outage.none") : String.join(" ", sentences);
    }

    private boolean losesQuorum(List<ClusterView.Member> members) {
        return hasQuorum(members, _ -> true) && !hasQuorum(members, id -> id != node);
    }

    /// Counts the replicas on running nodes: one that is behind catches up, and then completes the quorum.
    private boolean hasQuorum(List<ClusterView.Member> members, IntPredicate remains) {
        long available = members.stream()
                .filter(member -> remains.test(member.node()) && serves(member))
                .count();
        return 2 * available > members.size();
    }

    /// The supervisor reports the end of a node before its Raft groups do.
    private boolean serves(ClusterView.Member member) {
        return !member.state().equals("down")
                && !member.replica().equals(NodeHealth.Replica.STOPPED)
                && view.nodes().stream().anyMatch(one -> one.id() == member.node() && NodeCard.serves(one));
    }
}
