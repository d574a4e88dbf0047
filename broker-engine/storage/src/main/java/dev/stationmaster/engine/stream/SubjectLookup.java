package dev.stationmaster.engine.stream;

import java.util.Optional;

/// Reads the index of a stream's subjects. Confined to the group loop.
///
/// Subjects are numbered from 0. Removing one gives its number to the last, so a scan from high to low numbers that is
/// spread over several turns may repeat a subject, but misses none.
public final class SubjectLookup {
    private final MessageIndex index;
    private final SubjectTable table;
    private final StoredMessages store;

    /// One subject with at least one message.
    ///
    /// @param first none of its messages has a lower sequence
    public record Summary(String subject, long messages, long first) {}

    SubjectLookup(MessageIndex index, SubjectTable table, StoredMessages store) {
        this.index = index;
        this.table = table;
        this.store = store;
    }

    public int size() {
        return table.size();
    }

    /// @param number below [#size]
    public Summary at(int number) {
        return summary(table.at(number));
    }

    public Optional<Summary> find(String subject) {
        return Optional.ofNullable(table.find(subject)).map(SubjectLookup::summary);
    }

    /// The subject's newest message; 0 for none.
    public long last(String subject) {
        return index.lastOf(subject);
    }

    /// The subject's newest sequence in the range, whose message may have been removed; 0 for none.
    public long previous(String subject, long fromInclusive, long downToInclusive) {
        return store.previous(subject, fromInclusive, downToInclusive);
    }

    private static Summary summary(SubjectTable.Entry entry) {
        return new Summary(entry.subject, entry.count(), entry.first());
    }
}
