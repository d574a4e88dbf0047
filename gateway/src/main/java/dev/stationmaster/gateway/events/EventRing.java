package dev.stationmaster.gateway.events;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.contract.EventView;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The newest events, each with its bytes as they go to every reader.
///
/// ```
///   slots   [ 41 42 43 | 12 17 40 ]      number of the event; it grows, not always by one
///                        ^ first           the oldest that is held
/// ```
/// A reader costs nothing here: he brings the number of the last event he has. When that one is held no longer, he has
/// missed something and is told so. Thread-safe.
final class EventRing {
    private static final int PAGE_BYTES_MAX = 64 * 1024;

    private record Slot(EventView event, byte[] bytes) {}

    /// @param bytes of whole events; empty when none came in time
    /// @param last number of the newest of them, or where the reader stood
    record Page(byte[] bytes, long last) {}

    private final @Nullable Slot[] slots;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition added = lock.newCondition();
    private int first;
    private int count;
    /// Number before the oldest held: a reader who stands there has missed nothing.
    private long floor;

    /// @param floor below the number of every event to come
    EventRing(int capacity, long floor) {
        this.slots = new Slot[capacity];
        this.floor = floor;
    }

    void add(List<EventView> events) {
        List<Slot> made = events.stream()
                .map(event -> new Slot(event, bytes(event.kind().word(), event.number(), event)))
                .toList();
        lock.lock();
        try {
            made.forEach(this::add);
            added.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void add(Slot slot) {
        if (count == slots.length) {
            floor = at(0).event.number();
            first = (first + 1) % slots.length;
            count--;
        }
        slots[(first + count) % slots.length] = slot;
        count++;
    }

    private Slot at(int index) {
        Slot slot = slots[(first + index) % slots.length];
        if (slot == null) {
            throw new IllegalStateException("event index " + index + " is out of range for " + count + " events");
        }
        return slot;
    }

    /// What came after `position`, about 64 KB of it at most; waits when there is nothing.
    Page after(long position, Duration patience, Predicate<EventView> shown) throws InterruptedException {
        lock.lock();
        try {
            long left = patience.toNanos();
            while (position == newest() && left > 0) {
                left = added.awaitNanos(left);
            }
            if (position == newest()) {
                return new Page(new byte[0], position);
            }
            return page(position, shown);
        } finally {
            lock.unlock();
        }
    }

    boolean hasWaitingReaders() {
        lock.lock();
        try {
            return lock.hasWaiters(added);
        } finally {
            lock.unlock();
        }
    }

    private Page page(long position, Predicate<EventView> shown) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        int next = firstAfter(position);
        long last = next == 0 ? floor : at(next - 1).event.number();
        if (last != position) {
            out.writeBytes(bytes(
                    "gap",
                    last,
                    new EventView.Gap(
                            position,
                            "Some events after ID " + position
                                    + " are no longer available; reload the current state")));
        }
        while (next < count && out.size() < PAGE_BYTES_MAX) {
            Slot slot = at(next++);
            if (shown.test(slot.event)) {
                out.writeBytes(slot.bytes);
            }
            last = slot.event.number();
        }
        return new Page(out.toByteArray(), last);
    }

    private int firstAfter(long position) {
        int low = 0;
        int high = count;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (at(middle).event.number() <= position) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /// Where a reader stands who wants nothing of what has been.
    long newest() {
        lock.lock();
        try {
            return count == 0 ? floor : at(count - 1).event.number();
        } finally {
            lock.unlock();
        }
    }

    /// The newest of those that match, from old to new.
    List<EventView> newest(int max, Predicate<EventView> wanted) {
        lock.lock();
        try {
            List<EventView> events = new ArrayList<>();
            for (int index = count - 1; index >= 0 && events.size() < max; index--) {
                EventView event = at(index).event;
                if (wanted.test(event)) {
                    events.add(event);
                }
            }
            return events.reversed();
        } finally {
            lock.unlock();
        }
    }

    private static byte[] bytes(String event, long id, Object data) {
        String text =
                "id: " + id + "\nevent: " + event + "\ndata: " + Json.mapper().writeValueAsString(data) + "\n\n";
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
