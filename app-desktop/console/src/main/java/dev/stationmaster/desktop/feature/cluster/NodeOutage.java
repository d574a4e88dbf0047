package dev.stationmaster.desktop.feature.cluster;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.i18n.GroupLabel;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.shell.ShellModel;
import dev.stationmaster.gateway.contract.ClientProtocol;
import dev.stationmaster.gateway.contract.ClusterView;
import dev.stationmaster.gateway.contract.ConnectionsView;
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

    /// Names the node's clients that do not learn the addresses of other nodes. Blocks.
    ///
    /// @param hasStandardPorts whether another node will accept on the standard ports
    static String strandedClients(ConsoleLink link, int node, boolean hasStandardPorts) {
        ConnectionsView list;
        try {
            list = link.connections().list("node:" + node, ConnectionsView.Order.USER);
        } catch (LinkException _) {
            return t("cluster.outage.clients.unknown", node);
        }
        List<String> clients = list.connections().stream()
                .filter(row -> row.node() == node && !row.internal())
                .flatMap(row -> ClientProtocol.of(row.protocol()).stream()
                        .map(protocol -> (row.label().isEmpty() ? row.address() : GroupLabel.ofProducer(row.label()))
                                + " (" + protocol.title() + ")"))
                .distinct()
                .toList();
        boolean isComplete = list.matching() <= list.connections().size()
                && !list.silentNodes().contains(node);
        if (clients.isEmpty()) {
            return t(isComplete ? "cluster.outage.clients.none" : "cluster.outage.clients.unknown", node);
        }
        String names = VisibleText.line(some(clients));
        if (hasStandardPorts) {
            return t(isComplete ? "cluster.outage.clients.standard" : "cluster.outage.clients.standard.some", names);
        }
        return t(isComplete ? "cluster.outage.clients" : "cluster.outage.clients.some", names);
    }

    private static String some(List<String> names) {
        String named = String.join(", ", names.subList(0, Math.min(NAMED_MAX, names.size())));
        return names.size() > NAMED_MAX ? t("state.partial.more", named, names.size() - NAMED_MAX) : named;
    }

    private String sentences() {
        List<String> stations = view.partitions().stream()
                .filter(partition -> losesQuorum(partition.members()))
                .map(partition -> StationName.of(partition.station()))
                .distinct()
                .toList();
        List<String> sentences = new ArrayList<>();
        if (!stations.isEmpty()) {
            sentences.add(t("cluster.outage.stations", stations.size(), some(stations)));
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
