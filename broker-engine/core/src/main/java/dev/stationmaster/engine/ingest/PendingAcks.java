package dev.stationmaster.engine.ingest;

import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.router.Router;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.LongAdder;

/// The acks that this node owes to publishers. During a planned stop, an ack whose publisher has disconnected is held
/// until that publisher has subscribed to its inbox on another node. Thread-safe.
public final class PendingAcks {
    private static final int HELD_MAX = 65_536;

    private final LongAdder inFlight = new LongAdder();
    private final LongAdder heldCount = new LongAdder();
    private final Queue<Held> held = new ConcurrentLinkedQueue<>();
    private volatile boolean holding;

    private record Held(Router router, Message ack) {}

    void onProposed() {
        inFlight.increment();
    }

    /// Call after [#send].
    void onOutcome() {
        inFlight.decrement();
    }

    void send(Router router, Message ack) {
        if (!router.deliver(ack.subject(), ack) && holding && heldCount.sum() < HELD_MAX) {
            heldCount.increment();
            held.add(new Held(router, ack));
        }
    }

    /// From now on, acks without a subscriber are held for [#flush].
    public void hold() {
        holding = true;
    }

    /// Sends the held acks that have a subscriber again, and returns whether no ack is owed. For one thread.
    public boolean flush() {
        boolean allAnswered = inFlight.sum() == 0;
        held.removeIf(next -> next.router().deliver(next.ack().subject(), next.ack()));
        return allAnswered && held.isEmpty();
    }
}
