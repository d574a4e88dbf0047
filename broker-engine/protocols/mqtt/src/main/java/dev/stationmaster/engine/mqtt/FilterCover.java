package dev.stationmaster.engine.mqtt;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Collectors;

/// A few patterns that together match everything that a set of patterns does. Groups and listeners test each of their
/// filters in turn, so they get these, and the session discards the surplus. Not thread-safe.
final class FilterCover {
    static final int PATTERNS_MAX = 256;

    private static final int EXACT = Integer.MAX_VALUE;
    private static final int FIRST_DEPTH = 8;

    private final Set<String> members = new LinkedHashSet<>(2);
    private Set<String> cover = members;

    /// After how many levels `#` replaces the rest of a pattern.
    private int depth = EXACT;

    private int removals;

    void add(String pattern) {
        if (members.add(pattern) && depth != EXACT) {
            cover.add(shortened(pattern));
        }
        widen();
    }

    void remove(String pattern) {
        if (members.remove(pattern) && depth != EXACT && ++removals >= members.size()) {
            removals = 0;
            depth = EXACT;
            cover = members;
            widen();
        }
    }

    boolean isEmpty() {
        return members.isEmpty();
    }

    /// The members themselves, while they are few.
    Set<String> patterns() {
        return Collections.unmodifiableSet(cover);
    }

    private void widen() {
        while (cover.size() > PATTERNS_MAX) {
            depth = Math.min(depth - 1, FIRST_DEPTH);
            cover = members.stream().map(this::shortened).collect(Collectors.toCollection(LinkedHashSet::new));
        }
    }

    private String shortened(String pattern) {
        int kept = 0;
        for (int level = 0; level < depth; level++) {
            kept = pattern.indexOf('/', kept) + 1;
            if (kept == 0) {
                return pattern;
            }
        }
        return pattern.substring(0, kept) + "#";
    }
}
