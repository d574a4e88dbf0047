package dev.stationmaster.engine.storage;

import dev.stationmaster.engine.sequence.SequenceSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The damaged records of one stream on this replica. Not persisted: a restart finds them again.
///
/// A record is *pending* until it is repaired or found to be unrecoverable. A pending record is *blocking* if no entry
/// may be applied meanwhile: apply needs it, or the index has its subject from damaged bytes. Confined to the group
/// loop.
public final class RecordDamage {
    private static final Logger LOG = LoggerFactory.getLogger(RecordDamage.class);
    private static final int LOGGED_MAX = 100;

    private final long streamId;
    private final SequenceSet pending = new SequenceSet();
    private final SequenceSet blocking = new SequenceSet();
    private final SequenceSet unrecoverable = new SequenceSet();
    private @Nullable Repairer repairer;

    /// Resolves pending records.
    public interface Repairer {
        /// Whether the stream still has this message.
        boolean isLive(long sequence);

        /// A record became pending or blocking. May be called in the middle of apply.
        void onDamage(long sequence);
    }

    RecordDamage(long streamId) {
        this.streamId = streamId;
    }

    /// Sets the repairer and reports to it what was found while the stream was restored. Without a repairer no reader
    /// waits for a repair.
    public void attach(Repairer attached) {
        repairer = attached;
        for (long at = pending.first(); at != 0; at = pending.next(at + 1)) {
            if (!attached.isLive(at)) {
                blocking.remove(at);
            }
            attached.onDamage(at);
        }
    }

    /// @return the argument, for the caller to throw
    DamagedRecordException report(DamagedRecordException damage, boolean blocks) {
        damage.registeredIn(this);
        long sequence = damage.sequence();
        if (unrecoverable.contains(sequence)) {
            return damage;
        }
        boolean isNew = pending.add(sequence);
        if (isNew && pending.count() + unrecoverable.count() <= LOGGED_MAX) {
            LOG.error("Checksum mismatch: {}", damage.getMessage());
        }
        isNew |= blocks && (repairer == null || repairer.isLive(sequence)) && blocking.add(sequence);
        if (isNew && repairer != null) {
            repairer.onDamage(sequence);
        }
        return damage;
    }

    /// The record is intact again, or its segment is gone.
    void resolve(long sequence) {
        pending.remove(sequence);
        blocking.remove(sequence);
    }

    /// No replica has an intact copy.
    public void markUnrecoverable(long sequence) {
        resolve(sequence);
        unrecoverable.add(sequence);
    }

    long streamId() {
        return streamId;
    }

    boolean isAwaitingRepair(long sequence) {
        return repairer != null && pending.contains(sequence) && repairer.isLive(sequence);
    }

    boolean isUnrecoverable(long sequence) {
        return unrecoverable.contains(sequence);
    }

    public boolean isPending(long sequence) {
        return pending.contains(sequence);
    }

    public long pendingCount() {
        return pending.count();
    }

    /// First pending record at or above `fromInclusive`, 0 for none.
    public long nextPending(long fromInclusive) {
        return pending.next(fromInclusive);
    }

    /// First blocking record at or above `fromInclusive`, 0 for none.
    public long nextBlocking(long fromInclusive) {
        return blocking.next(fromInclusive);
    }
}
