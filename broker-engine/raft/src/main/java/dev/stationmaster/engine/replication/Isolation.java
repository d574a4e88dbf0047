package dev.stationmaster.engine.replication;

import java.time.Duration;
import java.util.function.IntSupplier;

/// A simulated network partition between one node and the others, for failure drills. It applies to the whole process,
/// as a firewall rule would, and expires by itself. Thread-safe.
public final class Isolation {
    public static final Duration DURATION_MAX = Duration.ofMinutes(2);

    /// @param node the isolated node, 0 for none
    private record Rule(int node, boolean isLocal, long endNanos) {
        boolean isActive() {
            return node != 0 && System.nanoTime() - endNanos < 0;
        }
    }

    private static volatile Rule rule = new Rule(0, false, 0);

    private Isolation() {}

    /// Replaces the current rule. A zero duration ends the isolation.
    ///
    /// @param isLocal whether `node` is this process
    public static void set(int node, boolean isLocal, Duration duration) {
        rule = new Rule(node, isLocal, System.nanoTime() + Math.min(duration.toNanos(), DURATION_MAX.toNanos()));
    }

    /// Whether this process is the isolated node.
    public static boolean isLocal() {
        Rule current = rule;
        return current.isLocal && current.isActive();
    }

    /// Whether this process must not receive anything from a node, whose number is computed only during an isolation.
    public static boolean blocks(IntSupplier sender) {
        Rule current = rule;
        return current.isActive() && (current.isLocal || current.node == sender.getAsInt());
    }
}
