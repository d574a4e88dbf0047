package dev.stationmaster.engine.storage;

import java.util.BitSet;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/// One walk through the index of a segment for the records whose subject passes a filter. A subject is tested when
/// its first record is met, so a short walk costs little however many subjects the segment has.
final class SubjectScan {
    private final Segment segment;
    private final SegmentSubjects subjects;
    private final Predicate<String> filter;
    private final BitSet tested = new BitSet();
    private final BitSet passed = new BitSet();

    SubjectScan(Segment segment, Predicate<String> filter) {
        this.segment = segment;
        this.subjects = segment.subjects();
        this.filter = filter;
    }

    /// @param visitor takes a sequence and returns whether to go on
    /// @return whether the visitor wants to go on
    boolean visit(long fromInclusive, long toInclusive, LongPredicate visitor) {
        for (long sequence = fromInclusive; sequence <= toInclusive; sequence++) {
            // By now the walk has cost as much as testing every subject, which may show that it finds nothing.
            if (sequence - fromInclusive == subjects.size() && nonePasses()) {
                return true;
            }
            int slot = segment.slot(sequence);
            if (!SegmentIndex.isAbsent(segment.entry(slot))
                    && passes(segment.subjectNumber(slot))
                    && !visitor.test(sequence)) {
                return false;
            }
        }
        return true;
    }

    private boolean nonePasses() {
        for (int number = 0; number < subjects.size(); number++) {
            if (passes(number)) {
                return false;
            }
        }
        return true;
    }

    private boolean passes(int number) {
        if (!tested.get(number)) {
            tested.set(number);
            if (filter.test(subjects.subject(number))) {
                passed.set(number);
            }
        }
        return passed.get(number);
    }
}
