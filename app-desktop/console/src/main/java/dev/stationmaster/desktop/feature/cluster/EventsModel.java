package dev.stationmaster.desktop.feature.cluster;

import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.shell.Session;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.gateway.contract.ClusterView;
import dev.stationmaster.gateway.contract.EventView;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import org.jspecify.annotations.Nullable;

/// What happened in the cluster lately, told as it happens for as long as the console is connected to it.
/// Owned by the FX thread.
public final class EventsModel {
    private final Session session;
    private final TaskRunner runner;
    private final Consumer<Throwable> onFailure;
    private final ObservableList<EventView> events = FXCollections.observableArrayList();
    /// What the cluster of now told last; a thread that still follows another one has its own.
    private AtomicReference<List<EventView>> told = new AtomicReference<>(List.of());

    private @Nullable BackgroundTask<?> following;

    /// @param picture what happens while the console is paused is shown with the next one the user asks for
    public EventsModel(
            Session session, LiveModel<ClusterView> picture, TaskRunner runner, Consumer<Throwable> onFailure) {
        this.session = session;
        this.runner = runner;
        this.onFailure = onFailure;
        session.linkProperty().subscribe(this::follow);
        picture.stateProperty().subscribe(state -> show());
    }

    /// The newest first.
    public ObservableList<EventView> events() {
        return events;
    }

    private void follow(Optional<ConsoleLink> link) {
        if (following != null) {
            following.cancel();
        }
        told = new AtomicReference<>(List.of());
        show();
        link.ifPresent(this::begin);
    }

    private void begin(ConsoleLink cluster) {
        AtomicReference<List<EventView>> newest = told;
        BackgroundTask<ConsoleLink> task = BackgroundTask.quiet("events", progress -> {
            cluster.follow(now -> {
                newest.set(now);
                runner.later(this::showUnlessPaused);
            });
            return cluster;
        });
        following = task;
        runner.run(task.onFailure(onFailure));
    }

    private void showUnlessPaused() {
        if (session.liveProperty().get()) {
            show();
        }
    }

    /// What is there already stays, and with it the row that the user chose.
    private void show() {
        List<EventView> now = Objects.requireNonNull(told.get());
        if (!events.equals(now)) {
            events.retainAll(now);
            events.addAll(0, now.subList(0, now.size() - events.size()));
        }
    }
}
