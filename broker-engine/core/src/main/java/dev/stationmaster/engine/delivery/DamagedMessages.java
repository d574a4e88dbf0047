package dev.stationmaster.engine.delivery;

import dev.stationmaster.engine.group.GroupScope;
import dev.stationmaster.engine.partition.RepairWait;
import dev.stationmaster.engine.storage.DamagedRecordException;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The damaged message that a consumer waits for, and the lost ones that it has skipped under this leader. Confined to
/// the group loop.
public final class DamagedMessages {
    private static final int LISTED_MAX = 100;

    private final GroupScope group;
    private final Runnable resume;
    private final ArrayDeque<Long> skipped = new ArrayDeque<>(0);
    private long skippedCount;
    private @Nullable DamagedRecordException awaited;
    private boolean polling;

    /// @param resume delivers again
    DamagedMessages(GroupScope group, Runnable resume) {
        this.group = group;
        this.resume = resume;
    }

    /// Resumes delivery once the message is repaired, lost or removed.
    void await(DamagedRecordException damage) {
        awaited = damage;
        if (!polling) {
            polling = true;
            group.schedule(RepairWait.POLL_NANOS, this::poll);
        }
    }

    private void poll() {
        if (awaitedSequence() != 0) {
            group.schedule(RepairWait.POLL_NANOS, this::poll);
        } else {
            polling = false;
            awaited = null;
            resume.run();
        }
    }

    void onSkipped(long sequence) {
        skippedCount++;
        skipped.addLast(sequence);
        if (skipped.size() > LISTED_MAX) {
            skipped.removeFirst();
        }
    }

    /// 0 if delivery waits for no repair.
    public long awaitedSequence() {
        return awaited != null && awaited.isAwaitingRepair() ? awaited.sequence() : 0;
    }

    public long skippedCount() {
        return skippedCount;
    }

    /// The latest, oldest first.
    public List<Long> skipped() {
        return List.copyOf(skipped);
    }
}
