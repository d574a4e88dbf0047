package dev.stationmaster.engine.delivery;

import dev.stationmaster.engine.contract.DeliveryStats;
import dev.stationmaster.engine.group.GroupScope;
import java.util.concurrent.TimeUnit;

/// Pauses a consumer that makes dead letters faster than its node stores them. A waiting dead letter takes about 1 KB
/// of heap besides its message, which the outbox's limit does not count. Confined to the group loop.
public final class DeadLetterBackpressure {
    /// What a consumer may add to a full backlog, so that another consumer's flood does not pause it.
    static final int ALLOWANCE = 1_000;

    private static final long CHECK_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /// In a flood the pauses are short and frequent, and are reported as one.
    private static final long REPORT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final GroupScope context;
    private final DeadLetterSink sink;
    private final PostponedLetters postponed;
    private final Runnable onResumed;
    private int addedToFullBacklog;
    private boolean isActive;
    private long reportedUntilTicks = Long.MIN_VALUE;
    private boolean isClosed;

    DeadLetterBackpressure(GroupScope context, DeadLetterSink sink, PostponedLetters postponed, Runnable onResumed) {
        this.context = context;
        this.sink = sink;
        this.postponed = postponed;
        this.onResumed = onResumed;
    }

    /// The sink has accepted one of the consumer's dead letters.
    void onTaken() {
        addedToFullBacklog = isBacklogFull() ? addedToFullBacklog + 1 : 0;
        maybePause();
    }

    /// The outbox had no room for one of the consumer's dead letters.
    void onPostponed() {
        maybePause();
    }

    /// Whether first deliveries are paused.
    boolean isActive() {
        return isActive;
    }

    public boolean wasRecentlyActive() {
        return isActive || context.ticker() < reportedUntilTicks;
    }

    void close() {
        isClosed = true;
    }

    private boolean isBacklogFull() {
        return sink.waiting() + postponed.size() >= DeliveryStats.WAITING_DEAD_LETTERS_MAX;
    }

    private void maybePause() {
        if (!isActive && addedToFullBacklog + postponed.size() >= ALLOWANCE && isBacklogFull()) {
            isActive = true;
            context.schedule(CHECK_INTERVAL_NANOS, this::maybeResume);
        }
    }

    private void maybeResume() {
        if (isClosed) {
            return;
        }
        if (isBacklogFull()) {
            context.schedule(CHECK_INTERVAL_NANOS, this::maybeResume);
            return;
        }
        isActive = false;
        addedToFullBacklog = 0;
        reportedUntilTicks = context.ticker() + REPORT_NANOS;
        onResumed.run();
    }
}
