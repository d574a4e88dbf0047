package dev.stationmaster.engine.simulation;

import dev.stationmaster.engine.message.RemovalCause;
import dev.stationmaster.engine.simulation.ReplicaState.Cursor;
import dev.stationmaster.engine.simulation.ReplicaState.Ledger;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// Checks [Invariant#LEDGER_BALANCES] for one consumer after each entry. Its model is the set of the messages in the
/// backlog, built from what was published and from what the client acknowledged.
final class LedgerChecker {
    private final Timeline timeline;
    private final SimulatedConsumer consumer;
    private final TreeSet<Long> backlog = new TreeSet<>();
    private Ledger previous = Ledger.EMPTY;
    private long lastSequence;

    LedgerChecker(Timeline timeline, SimulatedConsumer consumer) {
        this.timeline = timeline;
        this.consumer = consumer;
    }

    boolean hasBacklog() {
        return !backlog.isEmpty();
    }

    long removed() {
        return previous.removedTotal();
    }

    /// @param stored lacks the messages that were removed by the entry that stored them
    /// @param damaged whether the replica has records whose subjects may be wrong until they are repaired
    void onState(ReplicaState state, Cursor cursor, Map<Long, Publication> stored, boolean damaged) {
        Ledger ledger = cursor.ledger();
        if (ledger == null) {
            timeline.fail(Invariant.LEDGER_BALANCES, consumer.name + " has no ledger");
            return;
        }
        long offered = 0;
        long maybeOffered = 0;
        while (lastSequence < state.stats().lastSequence()) {
            Publication message = stored.get(++lastSequence);
            if (message == null ? !consumer.isFiltered() : consumer.wants(message)) {
                backlog.add(lastSequence);
                offered++;
            } else if (message == null) {
                maybeOffered++;
            }
        }
        long acknowledged = 0;
        long maybeAcknowledged = 0;
        for (long sequence : Set.copyOf(backlog)) {
            boolean isGone = !state.has(sequence);
            if (!isGone && !cursor.isSettled(sequence)) {
                continue;
            }
            backlog.remove(sequence);
            if (isGone && !consumer.stream.keepsUnacknowledged()) {
                // The ack may or may not have been applied before the removal.
                maybeAcknowledged += consumer.hasAcknowledged(sequence) ? 1 : 0;
            } else {
                acknowledged++;
            }
        }
        if (damaged && ledger.backlog() < backlog.size()) {
            ledger = ledger.withBacklog(backlog.size());
        }
        require("offered", ledger.offered() - previous.offered(), offered, maybeOffered, ledger);
        require(
                "acknowledged",
                ledger.acknowledged() - previous.acknowledged(),
                acknowledged,
                maybeAcknowledged,
                ledger);
        require("in the backlog", ledger.backlog(), backlog.size(), 0, ledger);
        require("dead-lettered", ledger.deadLettered(), 0, 0, ledger);
        if (!possibleCauses().containsAll(ledger.removed().keySet())) {
            timeline.fail(Invariant.LEDGER_BALANCES, consumer.name + " has an impossible cause in " + ledger);
        }
        previous = ledger;
    }

    private Set<RemovalCause> possibleCauses() {
        return switch (consumer.stream) {
            case EVENTS -> Set.of(RemovalCause.AGE, RemovalCause.PURGE);
            case STATE -> Set.of(RemovalCause.SIZE, RemovalCause.DELETE);
            case ORDERS, JOBS, TIMED, ACKED -> Set.of();
        };
    }

    private void require(String term, long actual, long certain, long possible, Ledger ledger) {
        if (actual < certain || actual > certain + possible) {
            timeline.fail(
                    Invariant.LEDGER_BALANCES,
                    "%s counts %d %s, not %d to %d: %s after %s"
                            .formatted(consumer.name, actual, term, certain, certain + possible, ledger, previous));
        }
    }
}
