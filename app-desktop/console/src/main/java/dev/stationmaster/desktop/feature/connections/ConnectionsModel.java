package dev.stationmaster.desktop.feature.connections;

import dev.stationmaster.desktop.link.ConnectionsLink;
import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.gateway.contract.ConnectionsView;
import dev.stationmaster.gateway.contract.DisconnectRequest;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The connections that match a filter. The gateway filters and sorts, because it returns only the first of them.
public final class ConnectionsModel extends LiveModel<ConnectionsView> {
    private final Supplier<ConsoleLink> link;
    private final boolean isPermitted;
    private final SelectedConnectionModel selected;
    private String filter = "";
    private ConnectionsView.Order order = ConnectionsView.Order.USER;

    /// @param isPermitted whether the user may list connections; otherwise the model stays empty
    public ConnectionsModel(Supplier<ConsoleLink> link, boolean isPermitted, TaskRunner runner, Clock clock) {
        super(runner, clock);
        this.link = link;
        this.isPermitted = isPermitted;
        this.selected = new SelectedConnectionModel(link, runner, clock);
    }

    SelectedConnectionModel selected() {
        return selected;
    }

    boolean isPermitted() {
        return isPermitted;
    }

    void select(String nextFilter, ConnectionsView.Order nextOrder) {
        filter = nextFilter;
        order = nextOrder;
        askAgain();
    }

    void disconnect(ConnectionsView.Row connection, Runnable onDone, Consumer<Exception> onFailure) {
        ConnectionsLink connections = link.get().connections();
        DisconnectRequest request = DisconnectRequest.of(connection);
        once(
                request.toString(),
                _ -> {
                    connections.disconnect(request);
                    return request;
                },
                _ -> onDone.run(),
                onFailure);
    }

    /// Of the nodes that responded, before filtering.
    static int total(ConnectionsView view) {
        return view.nodes().stream()
                .mapToInt(node -> Objects.requireNonNullElse(node.connections(), 0))
                .sum();
    }

    @Override
    protected BackgroundTask.Work<ConnectionsView> request() {
        ConnectionsLink connections = link.get().connections();
        String askedFilter = filter;
        ConnectionsView.Order askedOrder = order;
        return _ ->
                isPermitted ? connections.list(askedFilter, askedOrder) : new ConnectionsView(List.of(), 0, List.of());
    }

    @Override
    protected ViewState.@Nullable Reason emptiness(ConnectionsView view) {
        if (view.matching() > 0 || !view.silentNodes().isEmpty()) {
            return null;
        }
        return total(view) == 0 ? ViewState.Reason.NONE_EXIST : ViewState.Reason.NONE_MATCH;
    }

    @Override
    protected List<String> missing(ConnectionsView view) {
        return view.silentNodes().stream().map(node -> "node " + node).toList();
    }
}
