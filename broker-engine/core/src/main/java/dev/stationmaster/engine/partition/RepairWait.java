package dev.stationmaster.engine.partition;

import dev.stationmaster.engine.group.GroupScope;
import dev.stationmaster.engine.storage.DamagedRecordException;

/// Lets a request that met a damaged record wait briefly for its repair. Confined to the group loop.
public final class RepairWait {
    /// How often a reader checks whether the record is repaired.
    public static final long POLL_NANOS = 50_000_000L;

    /// Shorter than the usual request timeout of clients, so that they learn the reason.
    private static final int POLLS_MAX = 30;

    private RepairWait() {}

    /// Runs `retry` once the record is repaired or lost, or `refuse` if it is lost already or takes more than 1.5 s.
    public static void then(GroupScope group, DamagedRecordException damage, Runnable retry, Runnable refuse) {
        if (damage.isAwaitingRepair()) {
            poll(group, damage, retry, refuse, POLLS_MAX);
        } else {
            refuse.run();
        }
    }

    private static void poll(
            GroupScope group, DamagedRecordException damage, Runnable retry, Runnable refuse, int pollsLeft) {
        group.schedule(POLL_NANOS, () -> {
            if (!damage.isAwaitingRepair()) {
                retry.run();
            } else if (pollsLeft > 1) {
                poll(group, damage, retry, refuse, pollsLeft - 1);
            } else {
                refuse.run();
            }
        });
    }
}
