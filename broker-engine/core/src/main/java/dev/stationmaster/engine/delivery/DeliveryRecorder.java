package dev.stationmaster.engine.delivery;

import dev.stationmaster.engine.contract.DeliveryEvents;
import dev.stationmaster.engine.group.GroupScope;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Decides when the leader of a stream keeps a [DeliveryRecord]: by default, unless the gateway has suspended that, and
/// for a while after each request. Nothing is replicated or stored. Confined to the group loop.
final class DeliveryRecorder {
    private static final long SHRINK_CHECK_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final GroupScope context;
    private final RecordingBudget budget;
    private @Nullable DeliveryRecord record;
    private long requestedUntilTicks = Long.MIN_VALUE;
    private long suspendedUntilTicks = Long.MIN_VALUE;
    private boolean isShrinkCheckScheduled;
    private boolean isClosed;

    DeliveryRecorder(GroupScope context, RecordingBudget budget) {
        this.context = context;
        this.budget = budget;
    }

    void open() {
        current(context.ticker());
    }

    /// Most messages pass here twice, so the caller supplies the time.
    void add(
            DeliveryEvents.Kind kind,
            String consumer,
            @Nullable Reader reader,
            long sequence,
            int deliveries,
            long ticks) {
        DeliveryRecord current = current(ticks);
        if (current != null) {
            current.add(kind, consumer, reader == null ? null : reader.recordedName(), sequence, deliveries, ticks);
            maybeScheduleShrinkCheck(current);
        }
    }

    DeliveryEvents.Page page(int node, DeliveryEvents request) {
        long now = context.ticker();
        Long suspendMillis = request.suspendMillis();
        if (suspendMillis != null) {
            suspendedUntilTicks = now + TimeUnit.MILLISECONDS.toNanos(suspendMillis);
        }
        if (!isRecording(now)) {
            discard();
        }
        requestedUntilTicks = Math.max(requestedUntilTicks, now + TimeUnit.MILLISECONDS.toNanos(request.keepMillis()));
        return started().page(node, request.after(), request.limit(), context.leaderTimeNanos() - now);
    }

    void close() {
        isClosed = true;
        discard();
    }

    private boolean isRecording(long ticks) {
        return !isClosed && (ticks <= requestedUntilTicks || (budget.isOnByDefault() && ticks >= suspendedUntilTicks));
    }

    private @Nullable DeliveryRecord current(long ticks) {
        if (isRecording(ticks)) {
            return started();
        }
        discard();
        return null;
    }

    private DeliveryRecord started() {
        if (record == null) {
            record = new DeliveryRecord(budget, context.leaderTimeNanos());
        }
        return record;
    }

    private void discard() {
        if (record != null) {
            record.close();
            record = null;
        }
    }

    /// On a timer, because an idle stream has to give memory back too.
    private void maybeScheduleShrinkCheck(DeliveryRecord current) {
        if (!isShrinkCheckScheduled && current.capacity() > DeliveryRecord.EVENTS_MIN) {
            isShrinkCheckScheduled = true;
            context.schedule(SHRINK_CHECK_NANOS, this::onShrinkCheck);
        }
    }

    private void onShrinkCheck() {
        isShrinkCheckScheduled = false;
        DeliveryRecord current = current(context.ticker());
        if (current != null) {
            current.maybeShrink();
            maybeScheduleShrinkCheck(current);
        }
    }
}
