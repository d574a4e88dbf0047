package dev.stationmaster.desktop.feature.users;

import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.contract.UsersView;
import java.time.Clock;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/// All users; for who does not manage the cluster, himself alone.
public final class UsersModel extends LiveModel<UsersView> {
    private final Supplier<ConsoleLink> link;

    public UsersModel(Supplier<ConsoleLink> link, TaskRunner runner, Clock clock) {
        super(runner, clock);
        this.link = link;
    }

    @Override
    protected BackgroundTask.Work<UsersView> request() {
        ConsoleLink cluster = link.get();
        return progress -> {
            Rights own = cluster.rights();
            UsersView.Row himself =
                    new UsersView.Row(own.user(), own.kind(), own.role(), "", "", 0, null, 0, List.of());
            return own.manages() ? cluster.users() : new UsersView(List.of(himself), List.of());
        };
    }

    @Override
    protected List<String> missing(UsersView view) {
        return view.missing().stream().map(node -> "node " + node).toList();
    }

    <R> void change(String what, Function<ConsoleLink, R> change, Consumer<R> done, Consumer<Exception> failed) {
        ConsoleLink cluster = link.get();
        once(what, progress -> change.apply(cluster), done, failed);
    }
}
