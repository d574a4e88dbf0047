package dev.stationmaster.desktop.feature.station;

import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.Problem;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.gateway.contract.MessagesView;
import java.time.Clock;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.jspecify.annotations.Nullable;

/// Looks for messages, page after page, until enough are found, nothing is left, or somebody stops it. It goes on where
/// it stopped. Owned by the runner's thread.
final class MessageSearch {
    /// How many more are looked for at a time.
    private static final int ENOUGH = 200;

    /// After so long, it is asked whether to go on.
    static final long MILLIS_MAX = 30_000;

    enum Standing {
        RUNNING,
        /// There is more to look at.
        STOPPED,
        /// Everything was looked at.
        DONE
    }

    /// How far it is.
    ///
    /// @param looked messages looked at
    /// @param reachedMillis stored time up to which that was everything; null when it is not known
    /// @param problem why it stopped, if that was nobody's wish
    record Progress(
            Standing standing,
            long looked,
            int found,
            @Nullable Long reachedMillis,
            long tookMillis,
            @Nullable Problem problem) {
        private Progress at(Standing next, @Nullable Problem why) {
            return new Progress(next, looked, found, reachedMillis, tookMillis, why);
        }
    }

    private final TaskRunner runner;
    private final Clock clock;
    private final Function<String, MessagesView> read;
    private final Consumer<MessagesView> took;
    private final ReadOnlyObjectWrapper<Progress> progress =
            new ReadOnlyObjectWrapper<>(new Progress(Standing.STOPPED, 0, 0, null, 0, null));
    private @Nullable BackgroundTask<MessagesView> underWay;
    private String next;
    private int enough;
    private long askUntil;

    /// @param from where it begins
    /// @param read gives the page that begins there; runs on another thread
    /// @param took hears of each page
    MessageSearch(
            TaskRunner runner,
            Clock clock,
            String from,
            Function<String, MessagesView> read,
            Consumer<MessagesView> took) {
        this.runner = runner;
        this.clock = clock;
        this.next = from;
        this.read = read;
        this.took = took;
    }

    ReadOnlyObjectProperty<Progress> progressProperty() {
        return progress.getReadOnlyProperty();
    }

    boolean isRunning() {
        return progress.get().standing() == Standing.RUNNING;
    }

    /// Begins, or goes on where it stopped.
    void goOn() {
        if (progress.get().standing() == Standing.STOPPED) {
            progress.set(progress.get().at(Standing.RUNNING, null));
            enough = progress.get().found() + ENOUGH;
            askUntil = clock.millis() + MILLIS_MAX;
            step();
        }
    }

    /// What was found stays.
    void stop() {
        if (isRunning()) {
            BackgroundTask<MessagesView> task = underWay;
            underWay = null;
            if (task != null) {
                task.cancel();
            }
            progress.set(progress.get().at(Standing.STOPPED, null));
        }
    }

    private void step() {
        String from = next;
        long begun = clock.millis();
        BackgroundTask<MessagesView> task = BackgroundTask.quiet("search", ignored -> read.apply(from));
        underWay = task;
        runner.run(task.onSuccess(page -> {
                    if (underWay == task) {
                        take(page, clock.millis() - begun);
                    }
                })
                .onFailure(failure -> {
                    if (underWay == task) {
                        progress.set(progress.get().at(Standing.STOPPED, Problem.of(failure)));
                    }
                }));
    }

    private void take(MessagesView page, long millis) {
        Progress before = progress.get();
        MessagesView.Searched searched = page.searched();
        int found = before.found() + page.messages().size();
        String rest = page.next();
        Standing standing = rest == null
                ? Standing.DONE
                : found >= enough || clock.millis() >= askUntil ? Standing.STOPPED : Standing.RUNNING;
        progress.set(new Progress(
                standing,
                before.looked() + (searched == null ? 0 : searched.looked()),
                found,
                searched == null ? null : searched.reachedMillis(),
                before.tookMillis() + millis,
                null));
        next = rest == null ? next : rest;
        took.accept(page);
        if (standing == Standing.RUNNING) {
            step();
        }
    }
}
