package dev.stationmaster.engine.partition;

import dev.stationmaster.engine.message.Disposition;
import dev.stationmaster.engine.message.RemovalCause;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// One consumer's ledger with a set of the messages in its backlog. It counts an offer when a message enters the
/// backlog, which the product never does.
final class LedgerModel {
    final TreeSet<Long> backlog = new TreeSet<>();
    final Map<RemovalCause, Long> removed = new EnumMap<>(RemovalCause.class);

    /// The latest of each message that has left the backlog. One that is offered again and abandoned keeps its own.
    final Map<Long, Disposition> dispositions = new HashMap<>();

    /// A change of the filter, or a start with the last message of each subject, forgets the acknowledgements up to
    /// here.
    long forgottenThrough;

    /// The highest sequence that the consumer has passed or settled, also before a reset.
    long passedThrough;

    List<String> filters;
    long offered;
    long acknowledged;
    long deadLettered;

    LedgerModel(List<String> filters) {
        this.filters = filters;
    }

    boolean wants(String subject) {
        return filters.isEmpty() || filters.stream().anyMatch(filter -> NaiveStream.matches(filter, subject));
    }

    void offer(long sequence) {
        offered += backlog.add(sequence) ? 1 : 0;
    }

    void acknowledge(long sequence) {
        acknowledged += settle(sequence, Disposition.ACKNOWLEDGED) ? 1 : 0;
    }

    boolean settle(long sequence, Disposition disposition) {
        boolean wasInBacklog = backlog.remove(sequence);
        if (wasInBacklog) {
            dispositions.put(sequence, disposition);
        }
        return wasInBacklog;
    }

    void deadLetter(long sequence) {
        deadLettered += settle(sequence, Disposition.DEAD_LETTERED) ? 1 : 0;
    }

    void remove(long sequence, RemovalCause cause) {
        if (backlog.remove(sequence)) {
            removed.merge(cause, 1L, Long::sum);
            dispositions.putIfAbsent(sequence, cause == RemovalCause.RESET ? Disposition.SKIPPED : Disposition.REMOVED);
        }
    }

    void replaceBacklog(Set<Long> next) {
        List.copyOf(backlog).stream()
                .filter(sequence -> !next.contains(sequence))
                .forEach(sequence -> remove(sequence, RemovalCause.RESET));
        next.forEach(this::offer);
    }
}
