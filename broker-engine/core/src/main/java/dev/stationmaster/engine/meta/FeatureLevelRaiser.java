package dev.stationmaster.engine.meta;

import dev.stationmaster.engine.group.FeatureLevel;
import dev.stationmaster.engine.group.GroupScope;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// Raises the cluster's feature level to the lowest one that all members support, while this node leads the meta group.
/// Idle once the level is this program's own. Confined to the meta group's loop.
final class FeatureLevelRaiser {
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final GroupScope group;
    private final Supplier<CompletableFuture<FeatureSurvey.Result>> survey;

    /// Counts changes of leadership, so that callbacks from an earlier one end.
    private long epoch;

    FeatureLevelRaiser(GroupScope group, Supplier<CompletableFuture<FeatureSurvey.Result>> survey) {
        this.group = group;
        this.survey = survey;
    }

    void onLeaderReady() {
        poll(++epoch);
    }

    void onLeaderLost() {
        epoch++;
    }

    private void poll(long started) {
        if (started == epoch && !group.features().allows(FeatureLevel.SUPPORTED)) {
            survey.get().thenAccept(result -> group.execute(() -> onResult(started, result)));
        }
    }

    private void onResult(long started, FeatureSurvey.Result result) {
        if (started != epoch) {
            return;
        }
        Runnable retry = () -> group.schedule(RETRY_NANOS, () -> poll(started));
        if (result.complete() && !group.features().allows(result.lowest())) {
            // Whatever the outcome, the next poll sees whether the level was applied.
            group.propose(MetaCodec.encode(new MetaCommand.RaiseFeatureLevel(result.lowest())), _ -> retry.run());
        } else {
            retry.run();
        }
    }
}
