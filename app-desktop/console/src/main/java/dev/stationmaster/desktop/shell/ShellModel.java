package dev.stationmaster.desktop.shell;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.gateway.contract.ClusterView;
import dev.stationmaster.gateway.contract.NodeStatus;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import javafx.beans.binding.Bindings;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;

/// The state of the cluster as title and status bar show it on every screen.
public final class ShellModel extends LiveModel<ClusterView> {
    private final Session session;
    private final ObjectProperty<Optional<Long>> counted = new SimpleObjectProperty<>(Optional.empty());
    private final ObservableValue<Optional<Long>> letters =
            Bindings.createObjectBinding(this::countLetters, counted, stateProperty());

    private boolean isWhole = true;

    public ShellModel(Session session, TaskRunner runner, Clock clock) {
        super(runner, clock);
        this.session = session;
    }

    /// Says whether the open screen shows partitions; for title and status bar the brief view is enough.
    public void needsWhole(boolean isNeeded) {
        boolean isNew = isNeeded && !isWhole;
        isWhole = isNeeded;
        if (isNew && session.connected()) {
            askAgain();
        }
    }

    /// How many dead letters there are, if that is known.
    public ObservableValue<Optional<Long>> letters() {
        return letters;
    }

    /// Takes the number that the open screen shows, so that the window tells one; empty where it shows none.
    public void lettersCounted(Optional<Long> number) {
        counted.set(number);
    }

    private Optional<Long> countLetters() {
        return counted.get()
                .or(() -> state().best()
                        .flatMap(view -> Optional.ofNullable(view.totals().deadLetters())));
    }

    @Override
    protected BackgroundTask.Work<ClusterView> request() {
        ConsoleLink link = session.link();
        return isWhole ? progress -> link.cluster() : progress -> link.briefCluster();
    }

    /// A node that is known to be away is told by the cluster's own sentence.
    @Override
    protected List<String> missing(ClusterView view) {
        return view.nodes().stream()
                .filter(node -> serves(node) && view.missing().contains(node.id()))
                .map(node -> "node " + node.id())
                .toList();
    }

    /// The state of the cluster as in [ClusterView], or `unknown` without a current view.
    public static String health(ViewState<ClusterView> state) {
        return state.best()
                .filter(_ -> isCurrent(state))
                .map(ClusterView::state)
                .orElse("unknown");
    }

    /// False while the gateway does not respond, so that the view is the last one known.
    public static boolean isCurrent(ViewState<?> state) {
        return !(state instanceof ViewState.Stale || state instanceof ViewState.Failed);
    }

    /// Why the cluster is not healthy, in a few words. Nodes are counted only from a current reading, and one that
    /// is merely silent is not reported as down.
    public static String trouble(ViewState<ClusterView> state) {
        String health = health(state);
        List<ClusterView.Node> nodes = state.best().map(ClusterView::nodes).orElse(List.of());
        long up = nodes.stream().filter(ShellModel::serves).count();
        if (health.equals("unknown") || up == nodes.size()) {
            return t("cluster.state." + health);
        }
        boolean isAnySilent = nodes.stream().anyMatch(ShellModel::isSilent);
        return t(isAnySilent ? "status.responding" : "status.some", up, nodes.size());
    }

    /// Whether the node does not respond although it may be running.
    private static boolean isSilent(ClusterView.Node node) {
        return node.state().equals("unknown") || node.state().equals("unreachable");
    }

    private static boolean serves(ClusterView.Node node) {
        return NodeStatus.of(node.state()).isServing();
    }
}
