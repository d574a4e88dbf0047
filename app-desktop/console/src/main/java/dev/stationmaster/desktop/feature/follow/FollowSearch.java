package dev.stationmaster.desktop.feature.follow;

import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.Problem;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.gateway.contract.FollowView;
import java.util.function.Supplier;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.jspecify.annotations.Nullable;

/// Requests the pages of the search for one ID until it is complete, has found enough, fails or is stopped. Owned by
/// the
/// runner's thread.
final class FollowSearch {
    /// After so many more hits, the user decides whether to continue.
    private static final int HITS_PER_RUN = 200;

    /// @param problem why it stopped, if it failed
    record State(
            FollowView result, boolean isRunning, @Nullable Problem problem) {}

    private final String text;
    private final Supplier<ConsoleLink> link;
    private final TaskRunner runner;
    private final ReadOnlyObjectWrapper<State> state =
            new ReadOnlyObjectWrapper<>(new State(FollowView.START, false, null));
    private @Nullable BackgroundTask<FollowView> request;

    FollowSearch(String text, Supplier<ConsoleLink> link, TaskRunner runner) {
        this.text = text;
        this.link = link;
        this.runner = runner;
    }

    ReadOnlyObjectProperty<State> stateProperty() {
        return state.getReadOnlyProperty();
    }

    void restart() {
        stop();
        advance(FollowView.START, HITS_PER_RUN);
    }

    void resume() {
        stop();
        advance(state.get().result(), state.get().result().hits().size() + HITS_PER_RUN);
    }

    /// Keeps the hits. Returns whether the search was running.
    boolean stop() {
        BackgroundTask<FollowView> running = request;
        if (running != null) {
            end(state.get().result(), null);
            running.cancel();
        }
        return running != null;
    }

    private void end(FollowView result, @Nullable Problem problem) {
        request = null;
        state.set(new State(result, false, problem));
    }

    private void advance(FollowView result, int hitsMax) {
        if (text.isBlank() || result.next() == null || result.hits().size() >= hitsMax) {
            end(result, null);
            return;
        }
        ConsoleLink cluster = link.get();
        BackgroundTask<FollowView> task =
                BackgroundTask.quiet("follow", _ -> cluster.follow(new FollowView.Query(text, result.next())));
        request = task;
        state.set(new State(result, true, null));
        runner.run(task.onSuccess(page -> {
                    if (request == task) {
                        advance(result.plus(page), hitsMax);
                    }
                })
                .onFailure(failure -> {
                    if (request == task) {
                        end(result, Problem.of(failure));
                    }
                }));
    }
}
