package dev.stationmaster.desktop.shell;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.link.LocalCluster;
import dev.stationmaster.desktop.preferences.ClusterPreferences;
import dev.stationmaster.desktop.task.BackgroundTask;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.layout.VBox;

/// Handles a request to close the window: keeps or stops the local cluster, and lists the tasks that would stop.
public final class CloseDialog {
    private final Desk desk;
    private final DialogService dialogs;
    private final LocalCluster local;
    private final Optional<Runnable> toTray;
    private final Runnable close;

    /// @param toTray hides the window while the console and its tasks go on; empty without a tray icon
    public CloseDialog(
            Desk desk, DialogService dialogs, LocalCluster local, Optional<Runnable> toTray, Runnable close) {
        this.desk = desk;
        this.dialogs = dialogs;
        this.local = local;
        this.toTray = toTray;
        this.close = close;
    }

    /// A sentence that names the console's running tasks; empty if there are none.
    public static String runningTasks(Desk desk) {
        String names = taskNames(desk);
        return names.isEmpty() ? "" : t("close.tasks", names);
    }

    private static String taskNames(Desk desk) {
        return desk.runner().shown().stream().map(BackgroundTask::name).collect(Collectors.joining(", "));
    }

    public void request() {
        ClusterPreferences.OnClose choice =
                desk.session().local() ? desk.clusterPreferences().onClose() : ClusterPreferences.OnClose.KEEP_RUNNING;
        Runnable action = choice == ClusterPreferences.OnClose.STOP ? this::stopAndClose : close;
        if (choice == ClusterPreferences.OnClose.ASK) {
            ask();
        } else if (choice == ClusterPreferences.OnClose.KEEP_RUNNING && toTray.isPresent()) {
            toTray.get().run();
        } else if (runningTasks(desk).isEmpty()) {
            action.run();
        } else {
            dialogs.ask(t("close.title"), runningTasks(desk), t("close.verb"), action);
        }
    }

    private void ask() {
        CheckBox remember = new CheckBox(t("close.remember"));
        remember.setId("close-remember");
        Consumer<ClusterPreferences.OnClose> choose = choice -> {
            if (remember.isSelected()) {
                desk.clusterPreferences().setOnClose(choice);
            }
            dialogs.close();
            if (choice == ClusterPreferences.OnClose.STOP) {
                stopAndClose();
            } else {
                toTray.orElse(close).run();
            }
        };
        VBox body = new VBox(
                10,
                Labels.paragraph(toTray.isPresent() ? t("close.text.tray") : t("close.text"), "dialog-text"),
                remember);
        if (!runningTasks(desk).isEmpty()) {
            String tasks = toTray.isPresent() ? t("close.tasks.tray", taskNames(desk)) : runningTasks(desk);
            body.getChildren().add(1, Labels.paragraph(tasks, "dialog-text", "tone-text-warn"));
        }
        Button keep = Labels.button(
                "close-keep", t("close.keep"), () -> choose.accept(ClusterPreferences.OnClose.KEEP_RUNNING), "main");
        dialogs.show(
                t("close.title"),
                body,
                keep,
                Labels.button("dialog-cancel", t("cancel"), dialogs::close),
                Labels.button(
                        "close-stop", t("close.stop"), () -> choose.accept(ClusterPreferences.OnClose.STOP), "danger"),
                keep);
    }

    private void stopAndClose() {
        Path data = desk.session().dataDirectory().orElseThrow();
        desk.runner()
                .run(BackgroundTask.shown(t("cluster.task.stop"), _ -> {
                            local.stop(data);
                            return data;
                        })
                        .onSuccess(_ -> close.run())
                        .onFailure(desk.notices()::failed));
    }
}
