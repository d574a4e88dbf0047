package dev.stationmaster.desktop.feature.connections;

import dev.stationmaster.desktop.link.ConnectionsLink;
import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.gateway.contract.ConnectionsView.Row;
import dev.stationmaster.gateway.contract.ConnectionsView.Subscription;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The selected connection, read on its own because a list has no subscriptions.
final class SelectedConnectionModel extends LiveModel<Optional<Row>> {
    private final Supplier<ConsoleLink> link;
    private @Nullable Row selected;

    SelectedConnectionModel(Supplier<ConsoleLink> link, TaskRunner runner, Clock clock) {
        super(runner, clock);
        this.link = link;
    }

    /// Identifies a connection, also across restarts of its node.
    static Object keyOf(Row row) {
        return List.of(row.node(), row.id(), row.sinceMillis());
    }

    void select(Row row) {
        boolean isOther = selected == null || !keyOf(selected).equals(keyOf(row));
        selected = row;
        if (isOther) {
            askAgain();
        }
    }

    /// Empty while they are unknown.
    Optional<List<Subscription>> subscriptionsOf(Row row) {
        return state().best()
                .flatMap(read -> read)
                .filter(read -> keyOf(read).equals(keyOf(row)))
                .map(Row::subscriptionList);
    }

    @Override
    protected BackgroundTask.Work<Optional<Row>> request() {
        ConnectionsLink connections = link.get().connections();
        Optional<Row> asked = Optional.ofNullable(selected);
        return _ -> asked.map(row -> connections.get(row.node(), row.id()));
    }
}
