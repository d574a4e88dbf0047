package dev.stationmaster.engine.stream;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The latest removals from a stream, numbered, for readers that keep a count of its messages: they take off what went
/// since they looked last, instead of counting millions again. An append alone may remove others, by a limit or a
/// roll-up, and tells nobody of them.
///
/// ```
///  removals   1 … 76 | 77 | 78 | … | 1100 |      the newest 1024 are kept; who looked last before 77
///             gone     ^                  ^count   has missed some and counts again
/// ```
///
/// Nothing is kept before somebody has looked for the first time, so followers pay nothing. Confined to the group loop.
public final class RemovalTrail {
    private static final int KEPT_MAX = 1024;
    private static final int KEPT_MIN = 16;

    private long[] sequences = new long[0];
    private @Nullable String[] subjects = new String[0];
    private boolean followed;

    /// Removals so far.
    private long count;

    /// How many of the newest are kept.
    private int kept;

    /// What went, as a reader hears of it.
    public interface Removal {
        /// @param sequence of the message, or the highest of many that went at once
        /// @param subject of the message, null for many
        void accept(long sequence, @Nullable String subject);
    }

    /// One message went.
    public void add(long sequence, String subject) {
        if (followed) {
            put(sequence, subject);
        }
    }

    /// Many messages went at once, none of them above the sequence.
    public void addMany(long lastSequence) {
        if (followed) {
            put(lastSequence, null);
        }
    }

    private void put(long sequence, @Nullable String subject) {
        if (kept == sequences.length && kept < KEPT_MAX) {
            grow();
        }
        int at = (int) (count % sequences.length);
        sequences[at] = sequence;
        subjects[at] = subject;
        count++;
        kept = Math.min(kept + 1, sequences.length);
    }

    /// Only ever while nothing was overwritten: then the oldest lies at the start.
    private void grow() {
        int room = Math.max(KEPT_MIN, sequences.length * 2);
        sequences = Arrays.copyOf(sequences, room);
        subjects = Arrays.copyOf(subjects, room);
    }

    /// Where a reader is that counts now.
    public long count() {
        followed = true;
        return count;
    }

    /// Tells of all removals after the first `seen`, oldest first.
    ///
    /// @return false when some of them are no longer known; then it tells of none
    public boolean since(long seen, Removal reader) {
        if (count - seen > kept) {
            return false;
        }
        for (long number = seen; number < count; number++) {
            int at = (int) (number % sequences.length);
            reader.accept(sequences[at], subjects[at]);
        }
        return true;
    }
}
