package dev.stationmaster.engine.group;

import dev.stationmaster.engine.replication.ReplicatedLog;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// The lease under which a leader serves reads and deliveries (architecture.md#consumers): a confirmation of its
/// leadership that began less than 50 ms ago has succeeded. Asked for only when needed. A confirmation that takes
/// longer gives no lease, but still serves the callers that were waiting when it began (Raft's ReadIndex). Confined to
/// the group loop.
final class LeaderRight {
    private static final long VALID_NANOS = ReplicatedLog.LEASE_NANOS;
    private static final long RENEW_NANOS = 25_000_000L;
    private static final long RETRY_NANOS = 10_000_000L;

    private final GroupScope loop;
    private final Consumer<Consumer<Boolean>> confirmLeadership;
    private final LongSupplier ticker;
    private final boolean groupOfOne;
    private boolean leading;
    private long epoch;
    private boolean confirmed;
    private long confirmedTicks;
    private boolean asking;
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();

    LeaderRight(
            GroupScope loop, Consumer<Consumer<Boolean>> confirmLeadership, LongSupplier ticker, boolean groupOfOne) {
        this.loop = loop;
        this.confirmLeadership = confirmLeadership;
        this.ticker = ticker;
        this.groupOfOne = groupOfOne;
    }

    void onLeaderReady() {
        leading = true;
        epoch++;
    }

    void onLeaderLost() {
        leading = false;
        confirmed = false;
        asking = false;
        epoch++;
        waiting.clear();
    }

    boolean mayServe(Runnable retry) {
        if (!leading) {
            return false;
        }
        if (groupOfOne) {
            return true;
        }
        long age = ticker.getAsLong() - confirmedTicks;
        boolean valid = confirmed && age < VALID_NANOS;
        if (!valid) {
            waiting.add(retry);
        }
        if (!valid || age > RENEW_NANOS) {
            ask();
        }
        return valid;
    }

    private void ask() {
        if (asking) {
            return;
        }
        asking = true;
        long asked = epoch;
        long started = ticker.getAsLong();
        int waitingAtStart = waiting.size();
        confirmLeadership.accept(yes -> loop.execute(() -> onAnswer(asked, started, waitingAtStart, yes)));
    }

    private void onAnswer(long asked, long started, int waitingAtStart, boolean yes) {
        if (asked != epoch) {
            return;
        }
        asking = false;
        if (yes) {
            confirmed = true;
            confirmedTicks = started;
            int count = ticker.getAsLong() - started < VALID_NANOS ? waiting.size() : waitingAtStart;
            List<Runnable> ready = new ArrayList<>(count);
            while (ready.size() < count) {
                ready.add(waiting.removeFirst());
            }
            if (!waiting.isEmpty()) {
                ask();
            }
            ready.forEach(Runnable::run);
        } else if (!waiting.isEmpty()) {
            loop.schedule(RETRY_NANOS, () -> {
                if (asked == epoch && !waiting.isEmpty()) {
                    ask();
                }
            });
        }
    }
}
