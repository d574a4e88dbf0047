package dev.stationmaster.engine.meta;

import dev.stationmaster.engine.error.JetStreamError;
import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.group.FeatureLevel;
import dev.stationmaster.engine.group.GroupClient;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.OutcomeHandler;
import dev.stationmaster.engine.replication.PartitionCommand;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The commands of one change of names. What a group does not take, because it elects a leader, is out of reach or has
/// another change of the same stream under way, is
/// proposed again until the patience of who asked is over: each command may be repeated. Thread-safe.
final class ChangeSteps {
    static final JetStreamError UNAVAILABLE = JetStreamErrors.JETSTREAM_SYSTEM_TEMPORARILY_UNAVAILABLE;

    /// Between two tries. A group without a leader refuses at once after a while.
    private static final Executor LATER = CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS);

    private final NameChanges.MetaProposer meta;
    private final FeatureLevel features;
    private final GroupClient groups;
    private final Duration patience;
    private final long startTicks = System.nanoTime();

    ChangeSteps(NameChanges.MetaProposer meta, FeatureLevel features, GroupClient groups, Duration patience) {
        this.features = features;
        this.meta = meta;
        this.groups = groups;
        this.patience = patience;
    }

    CompletableFuture<Outcome> meta(MetaCommand command) {
        MetaProposal proposal = new MetaProposal(command);
        return untilTaken(handler -> proposal.propose(meta, features, handler));
    }

    CompletableFuture<Outcome> data(GroupId group, PartitionCommand command) {
        return untilTaken(handler -> groups.propose(group, command, handler));
    }

    /// Repeats a change that met a moving stream; the meta group then names the stream's new group.
    <T> CompletableFuture<MetaClient.Result<T>> followingMoves(
            Supplier<CompletableFuture<MetaClient.Result<T>>> change) {
        return change.get()
                .thenCompose(result -> result.equals(new MetaClient.Result.Failed<>(JetStreamErrors.STREAM_IS_MOVING))
                                && System.nanoTime() - startTicks < patience.toNanos()
                        ? CompletableFuture.runAsync(() -> {}, LATER).thenCompose(_ -> followingMoves(change))
                        : CompletableFuture.completedFuture(result));
    }

    /// The change's result, or that it is unavailable once the patience is over. What was begun goes on.
    <T> CompletableFuture<MetaClient.Result<T>> inTime(CompletableFuture<MetaClient.Result<T>> change) {
        return change.completeOnTimeout(
                new MetaClient.Result.Failed<>(UNAVAILABLE), patience.toMillis(), TimeUnit.MILLISECONDS);
    }

    private CompletableFuture<Outcome> untilTaken(Consumer<OutcomeHandler> propose) {
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        propose.accept(taken -> outcome.complete(isBeingDeleted(taken) ? new Outcome.Refused(UNAVAILABLE) : taken));
        return outcome.thenCompose(taken -> isUnavailable(taken) && System.nanoTime() - startTicks < patience.toNanos()
                ? CompletableFuture.runAsync(() -> {}, LATER).thenCompose(nothing -> untilTaken(propose))
                : CompletableFuture.completedFuture(taken));
    }

    /// Its code would tell the caller that the station or stream exists.
    private static boolean isBeingDeleted(Outcome outcome) {
        return outcome instanceof Outcome.Refused(JetStreamError error)
                && error.description().endsWith(MetaState.BEING_DELETED);
    }

    private static boolean isUnavailable(Outcome outcome) {
        return outcome instanceof Outcome.Unknown
                || outcome.equals(new Outcome.Refused(UNAVAILABLE))
                || outcome.equals(new Outcome.Refused(MetaState.BEING_CHANGED));
    }
}
