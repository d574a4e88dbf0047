package dev.stationmaster.engine.storage;

import java.util.AbstractList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The subjects of one segment, numbered from 0 in order of appearance, with how many records each has and the slots
/// of the first and the last. Counts what was appended: nothing is subtracted when messages go.
interface SegmentSubjects {
    /// A copy of what is known of one subject.
    record Entry(String subject, int number, int records, int firstSlot, int lastSlot) {}

    @Nullable
    Entry find(String subject);

    Entry entry(int number);

    default String subject(int number) {
        return entry(number).subject();
    }

    int size();

    /// Records of all subjects together.
    long records();

    /// A view that makes each entry when it is read.
    default List<Entry> entries() {
        return new AbstractList<>() {
            @Override
            public Entry get(int number) {
                return entry(number);
            }

            @Override
            public int size() {
                return SegmentSubjects.this.size();
            }
        };
    }
}
