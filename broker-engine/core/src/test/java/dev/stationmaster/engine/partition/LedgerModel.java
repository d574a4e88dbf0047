package dev.stationmaster.engine.partition;

import dev.stationmaster.engine.message.RemovalCause;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// One consumer's ledger with a set of the messages in its backlog. It counts an offer when a message enters the
/// backlog, which the product never does.
final class LedgerModel {
    final TreeSet<Long> backlog = new TreeSet<>();
    final Map<RemovalCause, Long> removed = new EnumMap<>(RemovalCause.class);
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
        acknowledged += backlog.remove(sequence) ? 1 : 0;
    }

    void deadLetter(long sequence) {
        deadLettered += backlog.remove(sequence) ? 1 : 0;
    }

    void remove(long sequence, RemovalCause cause) {
        if (backlog.remove(sequence)) {
            removed.merge(cause, 1L, Long::sum);
        }
    }

    void replaceBacklog(Set<Long> next) {
        List.copyOf(backlog).stream()
                .filter(sequence -> !next.contains(sequence))
                .forEach(sequence -> remove(sequence, RemovalCause.RESET));
        next.forEach(this::offer);
    }
}
