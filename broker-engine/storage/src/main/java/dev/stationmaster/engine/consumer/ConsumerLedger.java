package dev.stationmaster.engine.consumer;

import dev.stationmaster.engine.image.Fields;
import dev.stationmaster.engine.message.RemovalCause;
import dev.stationmaster.engine.time.TimeCorrection;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/// Counts how the messages that were offered to one consumer have left its backlog
/// (architecture.md#the-ledger). Replicated state; confined to the group loop.
public final class ConsumerLedger {
    public static final int FEATURE_LEVEL = 6;

    /// The causes that a ledger counts.
    public static final List<RemovalCause> CAUSES = Arrays.stream(RemovalCause.values())
            .filter(cause -> cause != RemovalCause.CONSUMED)
            .toList();

    private final boolean sinceCreation;
    private final long[] removed = new long[CAUSES.size()];
    private long sinceNanos;
    private long acknowledged;
    private long deadLettered;
    private long lastRemovedNanos;

    private ConsumerLedger(long sinceNanos, boolean sinceCreation) {
        this.sinceNanos = sinceNanos;
        this.sinceCreation = sinceCreation;
    }

    public static ConsumerLedger ofNewConsumer(long groupTimeNanos) {
        return new ConsumerLedger(groupTimeNanos, true);
    }

    /// For a consumer whose past is unknown: one of an earlier release or of another broker.
    public static ConsumerLedger ofExistingConsumer(long groupTimeNanos) {
        return new ConsumerLedger(groupTimeNanos, false);
    }

    /// When counting began.
    public long sinceNanos() {
        return sinceNanos;
    }

    public boolean isSinceCreation() {
        return sinceCreation;
    }

    public long acknowledged() {
        return acknowledged;
    }

    public long deadLettered() {
        return deadLettered;
    }

    /// @param cause one of [#CAUSES]
    public long removed(RemovalCause cause) {
        return removed[CAUSES.indexOf(cause)];
    }

    /// 0 if nothing was removed.
    public long lastRemovedNanos() {
        return lastRemovedNanos;
    }

    /// All messages that have left the backlog.
    public long finished() {
        return acknowledged + deadLettered + Arrays.stream(removed).sum();
    }

    void addAcknowledged() {
        acknowledged++;
    }

    public void addDeadLettered() {
        deadLettered++;
    }

    /// @param cause one of [#CAUSES]
    public void addRemoved(RemovalCause cause, long messages, long groupTimeNanos) {
        if (messages > 0) {
            removed[CAUSES.indexOf(cause)] += messages;
            lastRemovedNanos = groupTimeNanos;
        }
    }

    public void correctTime(TimeCorrection correction) {
        sinceNanos = correction.correct(sinceNanos);
        lastRemovedNanos = lastRemovedNanos == 0 ? 0 : correction.correct(lastRemovedNanos);
    }

    void write(DataOutput out) throws IOException {
        out.writeLong(sinceNanos);
        out.writeBoolean(sinceCreation);
        Fields.writeCount(out, acknowledged);
        Fields.writeCount(out, deadLettered);
        Fields.writeCount(out, removed.length);
        for (long messages : removed) {
            Fields.writeCount(out, messages);
        }
        out.writeLong(lastRemovedNanos);
    }

    static ConsumerLedger read(DataInput in) throws IOException {
        ConsumerLedger ledger = new ConsumerLedger(in.readLong(), in.readBoolean());
        ledger.acknowledged = Fields.readCount(in);
        ledger.deadLettered = Fields.readCount(in);
        int causes = Fields.readSize(in, CAUSES.size());
        for (int i = 0; i < causes; i++) {
            ledger.removed[i] = Fields.readCount(in);
        }
        ledger.lastRemovedNanos = in.readLong();
        return ledger;
    }
}
