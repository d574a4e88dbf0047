package dev.stationmaster.engine.simulation;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SplittableRandom;

/// Simulated time, the queue of future events, the only source of randomness, and the record of what happened.
final class Timeline {
    static final long MILLISECOND = 1_000_000;
    static final long SECOND = 1000 * MILLISECOND;

    final SplittableRandom random;

    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private final Map<FaultKind, Long> faults = new EnumMap<>(FaultKind.class);
    private final List<Note> notes = new ArrayList<>();
    private long now;
    private long scheduled;
    private long steps;
    private long fingerprint;
    private Violation violation;

    record Violation(Invariant invariant, String detail) {}

    private record Note(long nanos, int node, String text) {}

    private record Event(long nanos, long order, Runnable action) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            return nanos != other.nanos ? Long.compare(nanos, other.nanos) : Long.compare(order, other.order);
        }
    }

    Timeline(long seed) {
        random = new SplittableRandom(seed);
    }

    long now() {
        return now;
    }

    void after(long delayNanos, Runnable action) {
        events.add(new Event(now + delayNanos, scheduled++, action));
    }

    /// Runs the next event.
    void step() {
        Event event = events.remove();
        now = event.nanos;
        steps++;
        observe(now + event.order);
        event.action.run();
    }

    /// A random duration in nanoseconds.
    long millis(long fromInclusive, long toExclusive) {
        return random.nextLong(fromInclusive * MILLISECOND, toExclusive * MILLISECOND);
    }

    boolean oneIn(int count) {
        return random.nextInt(count) == 0;
    }

    <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /// Adds a value to the fingerprint of the trace.
    void observe(long value) {
        fingerprint = (fingerprint ^ value) * 0x100000001B3L + (fingerprint >>> 29);
    }

    void count(FaultKind kind) {
        faults.merge(kind, 1L, Long::sum);
    }

    /// Adds a line to the readable trace.
    ///
    /// @param node 0 for the cluster as a whole
    void note(int node, String text) {
        notes.add(new Note(now, node, text));
    }

    /// Keeps the first violation. Does not throw, because the product catches what its callbacks throw.
    void fail(Invariant invariant, String detail) {
        if (violation == null) {
            violation = new Violation(invariant, detail);
            note(0, invariant + " violated: " + detail);
        }
    }

    /// Null while all invariants hold.
    Violation violation() {
        return violation;
    }

    Map<FaultKind, Long> faults() {
        return faults;
    }

    long steps() {
        return steps;
    }

    /// Covers the time and order of all events, every replica state, and all that clients saw.
    long fingerprint() {
        return fingerprint;
    }

    List<String> trace() {
        return notes.stream()
                .map(note -> String.format(
                        Locale.ROOT,
                        "%10.6f %-6s %s",
                        (double) note.nanos / SECOND,
                        note.node == 0 ? "" : "node " + note.node,
                        note.text))
                .toList();
    }
}
