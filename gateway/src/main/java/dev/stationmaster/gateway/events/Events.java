package dev.stationmaster.gateway.events;

import dev.stationmaster.gateway.contract.EventView;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// All that happened lately: numbers each event, keeps it, and has it ready for whoever reads. Thread-safe.
///
/// An event is in the file before anybody gets it, so a reader who comes back to a gateway that was killed goes on
/// where
/// he stood. Each start takes its numbers from the clock, above all that were ever given: an event that the disk did
/// not
/// take leaves no number that could be used twice.
public final class Events implements AutoCloseable {
    private static final int HELD_MAX = 5000;
    private static final long FILE_BYTES_MAX = 2 << 20;

    private final EventFiles files;
    private final EventRing ring;
    // Guarded by this.
    private long lastNumber;

    /// @param directory made when it is not there
    public static Events open(Path directory, long nowMillis) {
        return new Events(new EventFiles(directory, FILE_BYTES_MAX), HELD_MAX, nowMillis);
    }

    Events(EventFiles files, int heldMax, long nowMillis) {
        this.files = files;
        List<EventView> kept = files.read();
        List<EventView> held = kept.subList(Math.max(0, kept.size() - heldMax), kept.size());
        lastNumber = Math.max(nowMillis, held.isEmpty() ? 0 : held.getLast().number());
        ring = new EventRing(
                heldMax, held.isEmpty() ? lastNumber : held.getFirst().number() - 1);
        ring.add(held);
    }

    public void tell(NewEvent event) {
        tell(List.of(event));
    }

    /// @param events from old to new
    public synchronized void tell(List<NewEvent> events) {
        if (events.isEmpty()) {
            return;
        }
        List<EventView> numbered = new ArrayList<>();
        for (NewEvent event : events) {
            numbered.add(event.numbered(++lastNumber));
        }
        files.write(numbered);
        ring.add(numbered);
    }

    /// @param after number of the last event that the reader has; empty: only what happens from now on
    public EventReader reader(Optional<Long> after) {
        return new EventReader(ring, after.orElseGet(ring::newest));
    }

    /// Whether a reader is waiting for the next event.
    public boolean hasReaders() {
        return ring.hasWaitingReaders();
    }

    /// The newest of those that match, from old to new.
    public List<EventView> newest(int max, Predicate<EventView> wanted) {
        return ring.newest(max, wanted);
    }

    /// Number of the newest event.
    public long newestNumber() {
        return ring.newest();
    }

    /// Releases nothing: no file stays open between writes, so a thread that is still stopping can add events.
    @Override
    public void close() {}
}
