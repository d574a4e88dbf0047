package dev.stationmaster.engine.stream;

import dev.stationmaster.engine.message.RemovalCause;
import dev.stationmaster.engine.stream.StreamConfig.Retention;
import dev.stationmaster.engine.time.TimeCorrection;
import java.util.function.Supplier;

/// Removes the messages that exceed a stream's maximum age, or the time for which an interest stream holds messages
/// without consumers. Confined to the group loop.
final class AgeRetention {
    private final Supplier<StreamConfig> config;
    private final MessageIndex index;
    private final StoredMessages store;
    private final ConsumerInterest interest;
    private final MessageExpiry expiry;
    private final CorrectedTimes times;
    private final OriginMarks marks;
    private long consumersGoneSince;

    AgeRetention(
            Supplier<StreamConfig> config,
            MessageIndex index,
            StoredMessages store,
            ConsumerInterest interest,
            MessageExpiry expiry,
            CorrectedTimes times,
            OriginMarks marks) {
        this.config = config;
        this.index = index;
        this.store = store;
        this.interest = interest;
        this.expiry = expiry;
        this.times = times;
        this.marks = marks;
    }

    long consumersGoneSince() {
        return consumersGoneSince;
    }

    void onConsumersGone(long timeNanos) {
        consumersGoneSince = timeNanos;
    }

    void correctTime(TimeCorrection correction) {
        consumersGoneSince = correction.correct(consumersGoneSince);
    }

    void expire(long timeNanos) {
        long age = config().maxAgeNanos();
        if (age > 0) {
            removeOlder(age, timeNanos);
        }
        long hold = holdNanos();
        if (hold > 0 && consumersGoneSince + hold <= timeNanos) {
            removeOlder(hold, timeNanos);
        }
    }

    private void removeOlder(long ageNanos, long timeNanos) {
        if (timeNanos < times.earliestExpiryNanos(ageNanos)) {
            return;
        }
        if (expiry.isSelective()) {
            expiry.removeNotAfter(timeNanos - ageNanos, timeNanos);
        } else {
            removeNotAfter(timeNanos - ageNanos);
        }
    }

    /// Removes the oldest messages while they are not younger than the time.
    private void removeNotAfter(long timeNanos) {
        for (long removed = 0; index.messages() > 0 && index.firstTimeNanos() <= timeNanos; removed++) {
            long through = index.firstSequence();
            if (marks.hasOrigins()) {
                // Copies and restored messages keep the times of another clock, which rules out a binary search.
                through = store.endOfSegmentNotAfter(index.firstSequence(), timeNanos);
            } else if (removed >= MessageIndex.SINGLE_REMOVALS_MAX) {
                through = store.lastNotAfter(timeNanos);
            }
            index.removeThrough(Math.max(index.firstSequence(), through), RemovalCause.AGE);
        }
    }

    /// Group time at which something is due, [Long#MAX_VALUE] for never.
    long nextDueNanos() {
        long due = Long.MAX_VALUE;
        if (index.messages() == 0 || (config().maxAgeNanos() <= 0 && holdNanos() <= 0)) {
            return due;
        }
        long oldest = expiry.isSelective() ? expiry.oldestTimeNanos() : index.firstTimeNanos();
        if (oldest != Long.MAX_VALUE && config().maxAgeNanos() > 0) {
            due = Math.min(due, times.expiryNanos(oldest, config().maxAgeNanos()));
        }
        if (oldest != Long.MAX_VALUE && holdNanos() > 0) {
            due = Math.min(due, times.expiryNanos(Math.max(oldest, consumersGoneSince), holdNanos()));
        }
        return due;
    }

    private long holdNanos() {
        return config().retention() == Retention.INTEREST && !interest.hasConsumers()
                ? config().holdWithoutConsumersNanos()
                : 0;
    }

    private StreamConfig config() {
        return config.get();
    }
}
