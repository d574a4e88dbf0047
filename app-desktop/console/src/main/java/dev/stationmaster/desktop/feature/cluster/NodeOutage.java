package dev.stationmaster.desktop.feature.cluster;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.shell.ShellModel;
import dev.stationmaster.gateway.contract.ClusterView;
import dev.stationmaster.gateway.contract.Quorum;
import java.util.ArrayList;
import java.util.List;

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

    /// A replica that is behind catches up, and then completes the quorum.
    private boolean losesQuorum(List<ClusterView.Member> members) {
        Quorum quorum = Quorum.of(members, ClusterView.Member::node, this::vote);
        return quorum.canVote() && !quorum.without(node).canVote();
    }

    /// The supervisor reports the end of a node before its Raft groups do.
    private Quorum.State vote(ClusterView.Member member) {
        boolean serves = !member.state().equals("down")
                && view.nodes().stream().anyMatch(one -> one.id() == member.node() && NodeCard.serves(one));
        return serves
                ? Quorum.State.of(Boolean.TRUE.equals(member.inSync()), member.replica())
                : Quorum.State.NOT_VOTING;
    }
}
