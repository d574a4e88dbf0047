package dev.stationmaster.desktop.feature.schemas;

import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.Problem;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.gateway.contract.SchemaTrial;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.jspecify.annotations.Nullable;

/// How many of the latest messages of some stations a schema version would reject. Owned by the FX thread.
final class ImpactModel {
    /// Each validation reads up to 1,000 messages.
    private static final int CONCURRENT_MAX = 4;

    /// The outcome for one station.
    ///
    /// @param trial null while it is pending, or if it failed
    /// @param error `""` unless it failed
    record Result(String station, @Nullable SchemaTrial trial, String error) {
        boolean isPending() {
            return trial == null && error.isEmpty();
        }

        /// Whether messages would be rejected, or that is unknown.
        boolean isRisky() {
            return trial == null || trial.failed() > 0;
        }
    }

    private final Supplier<ConsoleLink> link;
    private final TaskRunner runner;
    private final ReadOnlyObjectWrapper<List<Result>> results = new ReadOnlyObjectWrapper<>(List.of());
    private int generation;

    ImpactModel(Supplier<ConsoleLink> link, TaskRunner runner) {
        this.link = link;
        this.runner = runner;
    }

    /// In the order of the stations.
    ReadOnlyObjectProperty<List<Result>> resultsProperty() {
        return results.getReadOnlyProperty();
    }

    /// Discards earlier results, including those that are still pending.
    void validate(String schema, int version, List<String> stations) {
        cancel();
        results.set(
                stations.stream().map(station -> new Result(station, null, "")).toList());
        Iterator<String> remaining = stations.iterator();
        for (int i = 0; i < CONCURRENT_MAX; i++) {
            validateNext(schema, version, remaining);
        }
    }

    /// Starts no further validation.
    void cancel() {
        generation++;
    }

    private void validateNext(String schema, int version, Iterator<String> remaining) {
        if (!remaining.hasNext()) {
            return;
        }
        int started = generation;
        String station = remaining.next();
        ConsoleLink cluster = link.get();
        Consumer<Result> finish = result -> {
            if (started == generation) {
                results.set(results.get().stream()
                        .map(old -> old.station().equals(station) ? result : old)
                        .toList());
                validateNext(schema, version, remaining);
            }
        };
        runner.run(BackgroundTask.quiet(
                        "validate the messages of " + station,
                        _ -> cluster.trySchema(schema, new SchemaTrial.Request(version, null, station, null)))
                .onSuccess(trial -> finish.accept(new Result(station, trial, "")))
                .onFailure(failure -> finish.accept(
                        new Result(station, null, Problem.of(failure).message()))));
    }
}
