package dev.stationmaster.desktop.feature.stations;

import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.Problem;
import dev.stationmaster.desktop.task.TaskRunner;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.beans.property.ReadOnlyIntegerProperty;
import javafx.beans.property.ReadOnlyIntegerWrapper;
import org.jspecify.annotations.Nullable;

/// Makes one request for each of several stations, one after another, and records each outcome. It continues after an
/// error response, and stops when the cluster does not respond. Confined to the runner's thread.
final class StationBatchModel<R> {
    /// In the order of the report.
    enum Status {
        FAILED,
        /// There was no response, so the request may have been carried out.
        UNKNOWN,
        NOT_STARTED,
        DONE
    }

    /// @param value the response, if it is [Status#DONE]
    /// @param error empty unless the request failed
    record Outcome<R>(
            String station, Status status, @Nullable R value, String error) {}

    private final TaskRunner runner;
    private final List<String> stations;
    private final Function<String, R> request;
    private final List<Outcome<R>> outcomes = new ArrayList<>();
    private final ReadOnlyIntegerWrapper completed = new ReadOnlyIntegerWrapper();
    /// Read by the task between two requests. Interrupting it would leave the outcome of a request unknown.
    private volatile boolean isCanceled;

    private boolean hasEnded;

    /// @param request blocks; it is called on a background thread
    StationBatchModel(TaskRunner runner, List<String> stations, Function<String, R> request) {
        this.runner = runner;
        this.stations = List.copyOf(stations);
        this.request = request;
    }

    int size() {
        return stations.size();
    }

    ReadOnlyIntegerProperty completedProperty() {
        return completed.getReadOnlyProperty();
    }

    /// @param name of the task in the status bar
    /// @param onEnd gets one outcome for each station, also after a cancellation
    void start(String name, Consumer<List<Outcome<R>>> onEnd) {
        runner.run(BackgroundTask.shown(name, this::run).onFinished(() -> {
            hasEnded = true;
            stations.stream()
                    .skip(outcomes.size())
                    .forEach(station -> outcomes.add(new Outcome<>(station, Status.NOT_STARTED, null, "")));
            onEnd.accept(List.copyOf(outcomes));
        }));
    }

    /// Stops after the request that is in flight. Does nothing once the batch has ended.
    void cancel() {
        if (!hasEnded) {
            isCanceled = true;
        }
    }

    boolean isCanceled() {
        return isCanceled;
    }

    private boolean run(BackgroundTask.Progress progress) {
        for (int i = 0; i < stations.size() && !isCanceled; i++) {
            progress.report((double) i / stations.size(), stations.get(i));
            Outcome<R> outcome = send(stations.get(i));
            runner.later(() -> {
                outcomes.add(outcome);
                completed.set(outcomes.size());
            });
            if (outcome.status() == Status.UNKNOWN) {
                return false;
            }
        }
        return true;
    }

    private Outcome<R> send(String station) {
        try {
            return new Outcome<>(station, Status.DONE, request.apply(station), "");
        } catch (RuntimeException failure) {
            Problem problem = Problem.of(failure);
            return new Outcome<>(
                    station, problem.unreachable() ? Status.UNKNOWN : Status.FAILED, null, problem.message());
        }
    }
}
