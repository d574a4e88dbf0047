package dev.stationmaster.engine.net;

import dev.stationmaster.engine.time.Ticker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Bounds the bytes of partly received messages on a node's MQTT, AMQP and gRPC connections together. When it is full,
/// the largest messages that have been incomplete for a while are evicted, so slow senders cannot keep others out.
/// Thread-safe.
public final class ReassemblyBudget {
    /// Younger messages are load rather than slowness; evicting them could keep every message from completing.
    static final Duration EVICTION_AGE = Duration.ofSeconds(2);

    private final long bytesMax;
    private final Ticker ticker;

    // Guarded by `this`, like the fields of the reservations.
    private final Set<Reservation> incomplete = new HashSet<>();
    private long usedBytes;

    /// One sender's share, for one message after the other.
    public final class Reservation {
        private final Runnable onEvicted;
        private long bytes;
        private long sinceNanos;
        private boolean isEvicted;

        /// Read without the lock by the owner, which alone sets it.
        private boolean isUsed;

        private Reservation(Runnable onEvicted) {
            this.onEvicted = onEvicted;
        }

        /// @return false, with nothing added, if there is no room or this message was evicted
        public boolean tryGrow(long moreBytes) {
            isUsed = true;
            List<Reservation> evicted = new ArrayList<>(0);
            boolean hasGrown = grow(this, moreBytes, evicted);
            evicted.forEach(reservation -> reservation.onEvicted.run());
            return hasGrown;
        }

        /// The message is complete and waits for the node, so it is not evicted.
        public void markComplete() {
            if (isUsed) {
                synchronized (ReassemblyBudget.this) {
                    incomplete.remove(this);
                }
            }
        }

        /// Whether the current message must be dropped. It may have been released since its eviction was reported.
        public boolean isEvicted() {
            synchronized (ReassemblyBudget.this) {
                return isEvicted;
            }
        }

        public void release() {
            if (isUsed) {
                isUsed = false;
                synchronized (ReassemblyBudget.this) {
                    free(this);
                    isEvicted = false;
                }
            }
        }
    }

    public ReassemblyBudget(long bytesMax, Ticker ticker) {
        this.bytesMax = bytesMax;
        this.ticker = ticker;
    }

    /// @param onEvicted runs on any thread and must not block; the owner then drops the message and releases
    public Reservation newReservation(Runnable onEvicted) {
        return new Reservation(onEvicted);
    }

    private synchronized boolean grow(Reservation reservation, long moreBytes, List<Reservation> evicted) {
        if (reservation.isEvicted) {
            return false;
        }
        long now = ticker.nanos();
        while (usedBytes + moreBytes > bytesMax) {
            Optional<Reservation> victim = incomplete.stream()
                    .filter(other -> !other.equals(reservation) && now - other.sinceNanos >= EVICTION_AGE.toNanos())
                    .max(Comparator.comparingLong(other -> other.bytes));
            if (victim.isEmpty()) {
                return false;
            }
            free(victim.get());
            victim.get().isEvicted = true;
            evicted.add(victim.get());
        }
        if (reservation.bytes == 0) {
            reservation.sinceNanos = now;
            incomplete.add(reservation);
        }
        reservation.bytes += moreBytes;
        usedBytes += moreBytes;
        return true;
    }

    private synchronized void free(Reservation reservation) {
        incomplete.remove(reservation);
        usedBytes -= reservation.bytes;
        reservation.bytes = 0;
    }

    public long bytesMax() {
        return bytesMax;
    }

    public synchronized long usedBytes() {
        return usedBytes;
    }
}
