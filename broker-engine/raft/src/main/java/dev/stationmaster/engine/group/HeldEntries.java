package dev.stationmaster.engine.group;

import dev.stationmaster.engine.group.LoopQueue.Item;
import dev.stationmaster.engine.time.Ticker;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Committed entries that wait, in order, while [GroupMachine#isApplyBlocked]. They still count against the bound of
/// the
/// [LoopQueue]. Confined to the group loop.
final class HeldEntries {
    /// A replica that is blocked for this long is reopened, which also ends a leadership that it cannot serve.
    static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final BooleanSupplier blocked;
    private final Ticker ticker;
    private final ArrayDeque<Item> items = new ArrayDeque<>();
    private long sinceTicks;

    HeldEntries(BooleanSupplier blocked, Ticker ticker) {
        this.blocked = blocked;
        this.ticker = ticker;
    }

    boolean isHolding() {
        return !items.isEmpty() || blocked.getAsBoolean();
    }

    /// Keeps the item if it has to wait.
    boolean tryHold(Item item) {
        if (!isHolding()) {
            return false;
        }
        if (items.isEmpty()) {
            sinceTicks = ticker.nanos();
        }
        return items.add(item);
    }

    /// The next item that no longer has to wait, or null.
    @Nullable
    Item poll() {
        return items.isEmpty() || blocked.getAsBoolean() ? null : items.poll();
    }

    /// The loop stops; the log waits for each entry that it has handed over.
    void discard() {
        for (Item item = items.poll(); item != null; item = items.poll()) {
            if (item instanceof Item.Entry entry) {
                entry.applied().run();
            }
        }
    }

    boolean isTimedOut() {
        return !items.isEmpty() && ticker.nanos() - sinceTicks > TIMEOUT.toNanos();
    }
}
