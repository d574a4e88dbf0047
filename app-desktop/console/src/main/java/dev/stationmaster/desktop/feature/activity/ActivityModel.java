package dev.stationmaster.desktop.feature.activity;

import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.gateway.contract.ActivityView;
import dev.stationmaster.gateway.contract.JobView;
import java.time.Clock;
import java.util.List;
import java.util.function.Supplier;

/// Changes and jobs of the cluster, the newest first.
public final class ActivityModel extends LiveModel<ActivityModel.Seen> {
    private final Supplier<ConsoleLink> link;

    /// @param changes what people did
    /// @param jobs what the cluster works on, whoever asked for it
    public record Seen(List<ActivityView.Entry> changes, List<JobView> jobs) {}

    public ActivityModel(Supplier<ConsoleLink> link, TaskRunner runner, Clock clock) {
        super(runner, clock);
        this.link = link;
    }

    ConsoleLink link() {
        return link.get();
    }

    @Override
    protected BackgroundTask.Work<Seen> request() {
        ConsoleLink cluster = link.get();
        return progress -> new Seen(
                cluster.rights().manages() ? cluster.activity().entries() : List.of(),
                cluster.jobs().jobs());
    }
}
