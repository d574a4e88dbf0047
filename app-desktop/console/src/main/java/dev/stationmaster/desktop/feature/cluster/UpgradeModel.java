package dev.stationmaster.desktop.feature.cluster;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.link.LocalCluster;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.TaskRunner;
import java.nio.file.Path;
import java.time.Clock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;

/// The release that was installed under the running local cluster, `""` for none, and the restart that begins to use
/// it.
public final class UpgradeModel extends LiveModel<String> {
    private final LocalCluster local;
    private final Supplier<Path> data;
    private final Supplier<ConsoleLink> link;
    private final ReadOnlyBooleanWrapper restarting = new ReadOnlyBooleanWrapper(this, "restarting");

    public UpgradeModel(
            LocalCluster local, Supplier<Path> data, Supplier<ConsoleLink> link, TaskRunner runner, Clock clock) {
        super(runner, clock);
        this.local = local;
        this.data = data;
        this.link = link;
    }

    String waiting() {
        return state().best().orElse("");
    }

    ReadOnlyBooleanProperty restartingProperty() {
        return restarting.getReadOnlyProperty();
    }

    /// Once, whatever the number of clicks.
    void restartCluster(Consumer<Throwable> onFailure) {
        if (restarting.get()) {
            return;
        }
        restarting.set(true);
        Path folder = data.get();
        runner().run(BackgroundTask.shown(t("cluster.task.restart"), _ -> {
                    local.restart(folder);
                    return "";
                })
                .onSuccess(this::put)
                .onFailure(onFailure)
                .onFinished(() -> restarting.set(false)));
    }

    @Override
    protected BackgroundTask.Work<String> request() {
        Path folder = data.get();
        ConsoleLink cluster = link.get();
        return _ -> local.waitingRelease(folder, cluster.credentials().api());
    }
}
