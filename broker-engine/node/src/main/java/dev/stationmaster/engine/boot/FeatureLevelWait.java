package dev.stationmaster.engine.boot;

import dev.stationmaster.engine.group.FeatureLevel;
import dev.stationmaster.engine.meta.FeatureSurvey;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Tells a starting node whether the feature level is as high as it can get for now, so that its first clients are not
/// refused for a level that is about to be raised. Thread-safe.
final class FeatureLevelWait {
    private static final long WAIT_NANOS_MAX = TimeUnit.SECONDS.toNanos(15);

    private final long startTicks = System.nanoTime();
    private final FeatureLevel features;
    private final FeatureSurvey survey;
    private final BooleanSupplier newNode;
    private @Nullable CompletableFuture<FeatureSurvey.Result> asked;
    private boolean over;

    /// @param newNode whether the node started without data; only such a node waits for members that are absent
    FeatureLevelWait(FeatureLevel features, FeatureSurvey survey, BooleanSupplier newNode) {
        this.features = features;
        this.survey = survey;
        this.newNode = newNode;
    }

    /// Does not block; once true it stays so.
    synchronized boolean isOver() {
        over = over || System.nanoTime() - startTicks > WAIT_NANOS_MAX || isSettled();
        return over;
    }

    private boolean isSettled() {
        if (features.allows(FeatureLevel.SUPPORTED)) {
            return true;
        }
        CompletableFuture<FeatureSurvey.Result> last = asked;
        if (last != null && !last.isDone()) {
            return false;
        }
        asked = survey.ask();
        if (last == null) {
            return false;
        }
        FeatureSurvey.Result result = last.join();
        return features.allows(result.lowest()) || (!result.complete() && !newNode.getAsBoolean());
    }
}
