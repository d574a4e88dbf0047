package dev.stationmaster.desktop.feature.settings;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.cluster.NetworkSettings;
import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.desktop.link.LocalCluster;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.TaskRunner;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/// Reads and applies the network settings of a local cluster. Confined to the FX thread.
public final class NetworkModel {
    record Current(NetworkSettings settings, boolean hasDefaultPassword) {}

    private final LocalCluster local;
    private final TaskRunner runner;
    private final Runnable onFinished;
    private boolean isApplying;

    /// @param onFinished called after each change, also a failed one, since the cluster may have been restarted
    public NetworkModel(LocalCluster local, TaskRunner runner, Runnable onFinished) {
        this.local = local;
        this.runner = runner;
        this.onFinished = onFinished;
    }

    /// While this is true, the cluster may be stopped for its restart.
    public boolean isApplying() {
        return isApplying;
    }

    void read(Path data, Consumer<Current> onRead, Consumer<Throwable> onFailure) {
        runner.run(BackgroundTask.quiet(
                        "read the network settings",
                        _ -> new Current(local.network(data), local.hasDefaultPassword(data)))
                .onSuccess(onRead)
                .onFailure(onFailure));
    }

    /// @param link empty if the cluster is stopped
    /// @param onEnd gets the failure, if any
    void apply(
            Path data,
            Optional<ConsoleLink> link,
            NetworkSettings settings,
            String rootPassword,
            Consumer<Optional<Exception>> onEnd) {
        isApplying = true;
        BackgroundTask<NetworkSettings> task = BackgroundTask.shown(t("network.task"), _ -> {
            String user = settings.mqttAnonymous();
            if (!user.isEmpty() && !user.equals(local.network(data).mqttAnonymous())) {
                link.ifPresent(cluster -> requireUser(cluster, user));
            }
            local.changeNetwork(data, settings, rootPassword);
            return settings;
        });
        runner.run(task.onSuccess(_ -> onEnd.accept(Optional.empty()))
                .onFailure(failure -> onEnd.accept(Optional.of(failure)))
                .onFinished(() -> {
                    isApplying = false;
                    if (task.cancelled()) {
                        onEnd.accept(Optional.of(LinkException.refused("SM-CANCELLED", t("network.cancelled"))));
                    }
                    onFinished.run();
                }));
    }

    private static void requireUser(ConsoleLink cluster, String name) {
        if (cluster.users().users().stream().noneMatch(user -> user.name().equalsIgnoreCase(name))) {
            throw LinkException.refused("SM-USAGE", t("network.anonymous.unknown", name));
        }
    }
}
