package dev.stationmaster.engine.delivery;

import dev.stationmaster.engine.contract.DeliveryStats;
import dev.stationmaster.engine.group.GroupScope;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/// Pauses a consumer that makes dead letters faster than its node stores them. A waiting dead letter takes about 1 KB
/// of heap besides its message, which the outbox's limit does not count. Confined to the group loop.
///
/// A message counts from the moment it fails, because a client can fail tens of thousands before the first one reaches
/// the sink.
public final class DeadLetterBackpressure {
    /// What a consumer may add to a full backlog, so that another consumer's flood does not pause it.
    static final int ALLOWANCE = 1_000;

    private static final long CHECK_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /// In a flood the pauses are short and frequent, and are reported as one.
    private static final long REPORT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final GroupScope context;
    private final DeadLetterSink sink;
    private final IntSupplier inTransit;
    private final Runnable onResumed;

    /// The messages in transit that the sink has been told to expect.
    private int announced;

    private int addedToFullBacklog;
    private boolean isPaused;
    private boolean isCheckScheduled;
    private long reportedUntilTicks = Long.MIN_VALUE;
    private boolean isClosed;

    /// @param inTransit counts the consumer's failed messages that have not reached the sink
    DeadLetterBackpressure(GroupScope context, DeadLetterSink sink, IntSupplier inTransit, Runnable onResumed) {
        this.context = context;
        this.sink = sink;
        this.inTransit = inTransit;
        this.onResumed = onResumed;
    }

    /// The sink has accepted one of the consumer's dead letters. It still counts as in transit, so the decision waits.
    void onTaken() {
        addedToFullBacklog = isBacklogFull() ? addedToFullBacklog + 1 : 0;
        scheduleCheck();
    }

    /// Whether first deliveries have to wait.
    boolean holdsDeliveries() {
        if (!isPaused && inTransit.getAsInt() != announced) {
            update();
        }
        return isPaused;
    }

    public boolean wasRecentlyPaused() {
        return isPaused || context.ticker() < reportedUntilTicks;
    }

    void close() {
        isClosed = true;
        announce(0);
    }

    private void announce(int count) {
        sink.addExpected(count - announced);
        announced = count;
    }

    private void update() {
        if (isClosed) {
            return;
        }
        announce(inTransit.getAsInt());
        if (!isBacklogFull()) {
            addedToFullBacklog = 0;
        } else if (addedToFullBacklog + announced >= ALLOWANCE) {
            isPaused = true;
        }
        if (isPaused || announced > 0) {
            scheduleCheck();
        }
    }

    private boolean isBacklogFull() {
        return sink.backlog() >= DeliveryStats.WAITING_DEAD_LETTERS_MAX;
    }

    private void scheduleCheck() {
        if (!isCheckScheduled) {
            isCheckScheduled = true;
            context.schedule(CHECK_INTERVAL_NANOS, this::check);
        }
    }

    private void check() {
        boolean wasPaused = isPaused;
        isCheckScheduled = false;
        isPaused = false;
        update();
        if (wasPaused && !isPaused && !isClosed) {
            reportedUntilTicks = context.ticker() + REPORT_NANOS;
            onResumed.run();
        }
    }
}
