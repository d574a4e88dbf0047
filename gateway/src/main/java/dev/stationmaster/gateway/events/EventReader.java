package dev.stationmaster.gateway.events;

import dev.stationmaster.gateway.contract.EventView;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/// Somebody who follows the events: a position, and nothing else. Confined to the thread that serves him.
///
/// Every event comes once, in order. Where some are gone (he was away too long, or reads too slowly) `event: gap` says
/// so, and he goes on with the oldest that there is.
public final class EventReader {
    /// Often enough that nothing between us takes the connection for dead.
    private static final Duration SILENCE_MAX = Duration.ofSeconds(15);

    private static final Duration TURN = Duration.ofMillis(500);
    private static final byte[] STILL_HERE = ": \n\n".getBytes(StandardCharsets.US_ASCII);

    private final EventRing ring;
    private long position;
    private Predicate<EventView> shown = _ -> true;

    EventReader(EventRing ring, long position) {
        this.ring = ring;
        this.position = position;
    }

    /// Passes over the others.
    public EventReader showing(Predicate<EventView> wanted) {
        shown = wanted;
        return this;
    }

    /// First bytes of the answer: they tell the position, so that one who is cut off before the first event misses
    /// none.
    public byte[] greeting() {
        return ("id: " + position + "\n\n").getBytes(StandardCharsets.US_ASCII);
    }

    /// Waits for events and gives their bytes, or a comment after a silence.
    public byte[] next() throws InterruptedException {
        return next(() -> true).orElseThrow();
    }

    /// The same for as long as he may read, which is asked twice a second and before anything is given.
    public Optional<byte[]> next(BooleanSupplier mayRead) throws InterruptedException {
        long end = System.nanoTime() + SILENCE_MAX.toNanos();
        while (System.nanoTime() - end < 0) {
            EventRing.Page page = ring.after(position, TURN, shown);
            if (!mayRead.getAsBoolean()) {
                return Optional.empty();
            }
            position = page.last();
            if (page.bytes().length > 0) {
                return Optional.of(page.bytes());
            }
        }
        return Optional.of(STILL_HERE.clone());
    }
}
