package dev.stationmaster.desktop.feature.connections;

import dev.stationmaster.desktop.link.ConnectionsLink;
import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.gateway.contract.ClosedConnectionsView;
import dev.stationmaster.gateway.contract.ClosedConnectionsView.Outcome;
import java.time.Clock;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The refused or the closed connections that match a filter.
public final class ClosedConnectionsModel extends LiveModel<ClosedConnectionsView> {
    private final Supplier<ConsoleLink> link;
    private final Outcome outcome;
    private final boolean isPermitted;
    private String filter = "";

    /// @param isPermitted whether the user may list connections; otherwise the model stays empty
    public ClosedConnectionsModel(
            Supplier<ConsoleLink> link, Outcome outcome, boolean isPermitted, TaskRunner runner, Clock clock) {
        super(runner, clock);
        this.link = link;
        this.outcome = outcome;
        this.isPermitted = isPermitted;
    }

    Outcome outcome() {
        return outcome;
    }

    boolean isPermitted() {
        return isPermitted;
    }

    void select(String nextFilter) {
        filter = nextFilter;
        askAgain();
    }

    @Override
    protected BackgroundTask.Work<ClosedConnectionsView> request() {
        ConnectionsLink connections = link.get().connections();
        String askedFilter = filter;
        return _ -> isPermitted
                ? connections.closed(outcome, askedFilter)
                : new ClosedConnectionsView(List.of(), 0, List.of());
    }

    @Override
    protected ViewState.@Nullable Reason emptiness(ClosedConnectionsView view) {
        if (view.matching() > 0 || !view.silentNodes().isEmpty()) {
            return null;
        }
        return filter.isBlank() ? ViewState.Reason.NONE_EXIST : ViewState.Reason.NONE_MATCH;
    }

    @Override
    protected List<String> missing(ClosedConnectionsView view) {
        return view.silentNodes().stream().map(node -> "node " + node).toList();
    }
}
