package dev.stationmaster.metadata.memory;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// The values that a store's version has jumped over. Guarded by the store.
final class SkippedVersions {
    private final NavigableMap<Long, Long> jumps = new TreeMap<>();

    /// Returns the next version, which is above both arguments.
    long advance(long current, long floor) {
        long next = Math.max(current, floor) + 1;
        jumps.put(current, next);
        return next;
    }

    boolean contains(long version) {
        Map.Entry<Long, Long> jump = jumps.lowerEntry(version);
        return jump != null && version < jump.getValue();
    }
}
