package dev.stationmaster.engine.stationclient;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// How many unsettled deliveries its members may hold together. Confined to its client's executor.
public final class Credit {
    private final DeliveryPump pump;
    private final @Nullable Credit parent;
    private int limit;
    private int held;

    /// Requested from leaders, or received and not yet handed over.
    private int reserved;

    private int partitions;

    /// A credit with this limit, or a parent with it, never runs out.
    public static final int UNLIMITED = Integer.MAX_VALUE;

    Credit(DeliveryPump pump, int limit, Optional<Credit> parent) {
        this.pump = pump;
        this.limit = limit;
        this.parent = parent.orElse(null);
    }

    /// A credit whose deliveries also count against this one.
    public Credit child(int childLimit) {
        return new Credit(pump, childLimit, Optional.of(this));
    }

    /// Applies to running members. What they hold beyond a lower limit stays with them.
    public void setLimit(int newLimit) {
        boolean isLower = newLimit < limit;
        limit = newLimit;
        if (isLower) {
            pump.cancelWaitingPulls();
        }
        pump.onWindowsChanged();
    }

    public int limit() {
        return limit;
    }

    /// Deliveries that were handed over and are not settled.
    public int held() {
        return held;
    }

    int available() {
        int own = limit - held - reserved;
        return parent == null ? own : Math.min(own, parent.available());
    }

    /// How many more deliveries may be handed over.
    int room() {
        int own = limit == UNLIMITED ? UNLIMITED : limit - held;
        return parent == null ? own : Math.min(own, parent.room());
    }

    boolean mayHoldMore() {
        return held < limit && (parent == null || parent.mayHoldMore());
    }

    /// Whether a pull may wait with it: no other partition could use what the pull reserves.
    boolean isUnshared() {
        return (partitions == 1 || limit == UNLIMITED) && (parent == null || parent.isUnshared());
    }

    void add(int heldChange, int reservedChange) {
        for (Credit credit = this; credit != null; credit = credit.parent) {
            credit.held += heldChange;
            credit.reserved += reservedChange;
            if (heldChange != 0 && credit.limit != UNLIMITED && (credit.partitions > 1 || !credit.equals(this))) {
                pump.onWindowsChanged();
            }
        }
        if (heldChange + reservedChange < 0) {
            pump.schedule();
        }
    }

    void addPartitions(int count) {
        for (Credit credit = this; credit != null; credit = credit.parent) {
            credit.partitions += count;
        }
    }
}
