package dev.stationmaster.engine.replication.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/// The completed operations on a replicated, append-only list of unique values.
///
/// The final list is the only possible order of the appends, and the length that a read saw is its place in that order.
/// So linearizability needs no search: it holds if that order agrees with every result and with real time.
final class ListHistory {
    private final Map<Long, Long> invokedNanos = new ConcurrentHashMap<>();
    private final Queue<Operation> completed = new ConcurrentLinkedQueue<>();
    private final AtomicLong values = new AtomicLong();

    /// @param length of the list after the operation
    /// @param last the value at that length
    record Operation(boolean isAppend, int node, int length, long last, long startNanos, long endNanos) {}

    long beginAppend() {
        long value = values.incrementAndGet();
        invokedNanos.put(value, System.nanoTime());
        return value;
    }

    void onAppended(int node, int length, long value) {
        completed.add(new Operation(true, node, length, value, invokedNanos.get(value), System.nanoTime()));
    }

    void onRead(int node, int length, long last, long startNanos) {
        completed.add(new Operation(false, node, length, last, startNanos, System.nanoTime()));
    }

    int size() {
        return completed.size();
    }

    void assertLinearizable(List<Long> list) {
        assertThat(new HashSet<>(list).size()).as("distinct values").isEqualTo(list.size());
        // For each length, when an operation with at least that length first completed.
        long[] reachedNanos = new long[list.size() + 2];
        Arrays.fill(reachedNanos, Long.MAX_VALUE);
        List<Operation> operations = List.copyOf(completed);
        for (Operation operation : operations) {
            int length = operation.length();
            if (length > list.size() || (length > 0 && list.get(length - 1) != operation.last())) {
                throw new AssertionError("Lost value: the final list of " + list.size() + " contradicts " + operation);
            }
            reachedNanos[length] = Math.min(reachedNanos[length], operation.endNanos());
        }
        for (int length = list.size(); length > 0; length--) {
            reachedNanos[length] = Math.min(reachedNanos[length], reachedNanos[length + 1]);
            if (reachedNanos[length] < invokedNanos.get(list.get(length - 1))) {
                throw new AssertionError("Reordered append at position " + length);
            }
        }
        for (Operation operation : operations) {
            if (reachedNanos[operation.length() + 1] < operation.startNanos()) {
                throw new AssertionError("Stale read: the list was longer before " + operation);
            }
        }
    }
}
