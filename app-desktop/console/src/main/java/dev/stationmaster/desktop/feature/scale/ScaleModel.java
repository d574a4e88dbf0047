package dev.stationmaster.desktop.feature.scale;

import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.desktop.link.ScaleLink;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.engine.contract.StreamMove;
import dev.stationmaster.gateway.contract.ScaleChange;
import dev.stationmaster.gateway.contract.ScalePlan;
import dev.stationmaster.gateway.contract.ScaleView;
import java.time.Clock;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The progress of scaling and of moves, and the requests that start them.
public final class ScaleModel extends LiveModel<ScaleModel.Status> {
    /// @param moves null if the nodes did not report them
    public record Status(ScaleView cluster, @Nullable List<StreamMove> moves) {}

    private final Supplier<ConsoleLink> link;

    public ScaleModel(Supplier<ConsoleLink> link, TaskRunner runner, Clock clock) {
        super(runner, clock);
        this.link = link;
    }

    void scale(ScaleChange change, Consumer<ScalePlan> done, Consumer<Throwable> failed) {
        ScaleLink scaling = link.get().scaling();
        once(change.toString(), _ -> scaling.scale(change), done, failed);
    }

    void rebalance(boolean dryRun, Consumer<List<StreamMove>> done, Consumer<Throwable> failed) {
        ScaleLink scaling = link.get().scaling();
        once("rebalance " + dryRun, _ -> scaling.rebalance(dryRun), done, failed);
    }

    @Override
    protected BackgroundTask.Work<Status> request() {
        ScaleLink scaling = link.get().scaling();
        return _ -> {
            ScaleView cluster = scaling.status();
            try {
                return new Status(cluster, scaling.moves());
            } catch (LinkException _) {
                // The supervisor's progress matters most when the nodes do not respond.
                return new Status(cluster, null);
            }
        };
    }
}
