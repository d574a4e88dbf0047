package dev.stationmaster.engine.partition;

import dev.stationmaster.engine.consumer.ConsumerLedger;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.schedule.Schedule;
import dev.stationmaster.engine.schedule.ScheduleHeaders;
import dev.stationmaster.engine.stream.DueQueue;
import dev.stationmaster.engine.stream.MessageTimers;
import dev.stationmaster.engine.time.TimeCorrection;
import java.util.concurrent.TimeUnit;

/// Applies a [TimeCorrection] to everything in a partition that holds a time. Part of apply.
final class PartitionTimes {
    /// After a smaller rewind, a repeating schedule waits instead of repeating occurrences.
    private static final long RESCHEDULE_NANOS_MIN = TimeUnit.HOURS.toNanos(3);

    private PartitionTimes() {}

    static void correct(Partition partition, TimeCorrection correction) {
        partition.change(() -> {
            partition.state().correctTime(correction);
            for (ConsumerEntry consumer : partition.consumers()) {
                ConsumerLedger ledger = consumer.ledger();
                if (ledger != null) {
                    ledger.correctTime(correction);
                }
            }
            if (!(correction instanceof TimeCorrection.Upgrade)) {
                partition.consumers().forEach(consumer -> consumer.state().shiftDelays(correction.stepNanos()));
            }
            if (-correction.stepNanos() > RESCHEDULE_NANOS_MIN) {
                restartRepeatingSchedules(partition, correction.nowNanos());
            }
            return Outcome.Done.EMPTY;
        });
    }

    private static void restartRepeatingSchedules(Partition partition, long nowNanos) {
        MessageTimers timers = partition.timers();
        for (DueQueue.Due due : timers.schedulesDue(Integer.MAX_VALUE, Long.MAX_VALUE)) {
            StoredMessage message = due.timeNanos() > nowNanos ? partition.loadUnlessLost(due.sequence()) : null;
            if (message != null
                    && !Schedule.isOnce(ScheduleHeaders.value(message.headers(), ScheduleHeaders.PATTERN))) {
                timers.reschedule(due.sequence(), MessageTimers.UNRESOLVED);
            }
        }
    }
}
