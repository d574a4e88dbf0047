package dev.stationmaster.engine.stream;

import dev.stationmaster.engine.image.Fields;
import dev.stationmaster.engine.time.TimeCorrection;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// The [TimeCorrection]s that affect one stream. Records and message IDs keep the time they were written with, and it
/// is corrected when it is read. Corrected times never decrease with the sequence, which retention, deduplication and
/// the search by time rely on. Replicated state; confined to the group loop.
final class CorrectedTimes {
    private static final int RULES_MAX = 1 << 24;

    /// A stream that has moved was rewound by another group, at a slightly different time.
    private static final long SAME_REWIND_NANOS = TimeUnit.SECONDS.toNanos(10);

    /// Shifts and clamps the times from `since` on, for the sequences above `after` and up to `through`.
    private record Rule(long after, long through, long since, long shift, long floor, long ceiling) {
        long apply(long sequence, long time) {
            return sequence > after && sequence <= through && time >= since
                    ? Math.clamp(time + shift, floor, ceiling)
                    : time;
        }

        Rule onlyAbove(long sequence) {
            return new Rule(Math.max(after, sequence), through, since, shift, floor, ceiling);
        }
    }

    /// Oldest first.
    private final List<Rule> rules = new ArrayList<>();

    /// Rules up to this sequence were dropped. Its records are removed, but a binary search may still read them.
    private long prunedThrough;

    /// No later sequence is affected.
    private long correctedThrough;

    private long upgradeNanos;
    private long upgradeStepNanos;

    boolean isEmpty() {
        return correctedThrough == 0 && upgradeNanos == 0;
    }

    long timeOf(long sequence, long storedNanos) {
        if (sequence > correctedThrough || correctedThrough == 0) {
            return storedNanos;
        }
        if (sequence <= prunedThrough) {
            return 0;
        }
        long time = storedNanos;
        for (Rule rule : rules) {
            time = rule.apply(sequence, time);
        }
        return time;
    }

    /// Before this group time, nothing is removed for exceeding the age; see [TimeCorrection.Upgrade].
    long earliestExpiryNanos(long ageNanos) {
        return upgradeNanos + Math.min(ageNanos, upgradeStepNanos);
    }

    /// When a message of this time exceeds the age.
    long expiryNanos(long timeNanos, long ageNanos) {
        return Math.max(timeNanos + Math.min(ageNanos, Long.MAX_VALUE / 2), earliestExpiryNanos(ageNanos));
    }

    /// @param lastNanos the time of the stream's last sequence before this correction
    void add(TimeCorrection correction, long lastSequence, long lastNanos) {
        long now = correction.nowNanos();
        upgradeNanos = upgradeNanos == 0 ? 0 : correction.correct(upgradeNanos);
        switch (correction) {
            case TimeCorrection.Rewind _ -> {
                // Without a rule of its own, an undo could mistake an earlier rewind for this one.
                if (lastNanos > now || !rules.isEmpty()) {
                    append(new Rule(0, lastSequence, now, 0, now, now));
                }
            }
            case TimeCorrection.Advance advance -> {
                long restored = advance.undoneNanos() == 0 ? 0 : undoRewind(advance.undoneNanos());
                long since = restored == 0 ? advance.sinceNanos() : 0;
                if (lastSequence > restored && lastNanos >= since) {
                    append(new Rule(restored, lastSequence, since, advance.stepNanos(), advance.floorNanos(), now));
                }
            }
            case TimeCorrection.Upgrade _ -> {
                upgradeNanos = now;
                upgradeStepNanos = correction.stepNanos();
            }
        }
    }

    private void append(Rule rule) {
        rules.add(rule);
        correctedThrough = rule.through();
    }

    /// Gives the messages that preceded a rewind their earlier times back, and returns the last of them, 0 for none.
    private long undoRewind(long targetNanos) {
        Optional<Rule> closest = rules.stream()
                .filter(rule -> rule.after() == 0 && rule.shift() == 0)
                .filter(rule -> Math.abs(rule.ceiling() - targetNanos) <= SAME_REWIND_NANOS)
                .min(Comparator.comparingLong(rule -> Math.abs(rule.ceiling() - targetNanos)));
        if (closest.isEmpty()) {
            return 0;
        }
        int index = rules.indexOf(closest.get());
        long through = rules.remove(index).through();
        rules.subList(index, rules.size()).replaceAll(later -> later.onlyAbove(through));
        return through;
    }

    /// Drops the rules that affect only sequences below this one.
    void pruneBelow(long sequence) {
        while (!rules.isEmpty() && rules.getFirst().through() < sequence) {
            prunedThrough = rules.removeFirst().through();
        }
    }

    void copyFrom(CorrectedTimes source) {
        rules.clear();
        rules.addAll(source.rules);
        prunedThrough = source.prunedThrough;
        correctedThrough = source.correctedThrough;
        upgradeNanos = source.upgradeNanos;
        upgradeStepNanos = source.upgradeStepNanos;
    }

    void write(DataOutput out) throws IOException {
        Fields.writeCount(out, prunedThrough);
        Fields.writeCount(out, correctedThrough);
        out.writeLong(upgradeNanos);
        out.writeLong(upgradeStepNanos);
        Fields.writeCount(out, rules.size());
        for (Rule rule : rules) {
            Fields.writeCount(out, rule.after());
            Fields.writeCount(out, rule.through());
            out.writeLong(rule.since());
            out.writeLong(rule.shift());
            out.writeLong(rule.floor());
            out.writeLong(rule.ceiling());
        }
    }

    void read(DataInput in) throws IOException {
        prunedThrough = Fields.readCount(in);
        correctedThrough = Fields.readCount(in);
        upgradeNanos = in.readLong();
        upgradeStepNanos = in.readLong();
        for (int left = Fields.readSize(in, RULES_MAX); left > 0; left--) {
            long after = Fields.readCount(in);
            long through = Fields.readCount(in);
            rules.add(new Rule(after, through, in.readLong(), in.readLong(), in.readLong(), in.readLong()));
        }
    }
}
