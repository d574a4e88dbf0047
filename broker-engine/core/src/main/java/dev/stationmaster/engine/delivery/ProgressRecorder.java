package dev.stationmaster.engine.delivery;

import dev.stationmaster.engine.consumer.ConsumerProgress;
import dev.stationmaster.engine.group.GroupScope;
import dev.stationmaster.engine.message.Disposition;
import dev.stationmaster.engine.message.Feature;
import dev.stationmaster.engine.partition.PartitionView;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.OutcomeHandler;
import dev.stationmaster.engine.replication.PartitionCommand;
import dev.stationmaster.engine.stream.StreamConfig;
import dev.stationmaster.engine.stream.StreamConfig.Retention;
import dev.stationmaster.engine.stream.StreamConfig.Storage;
import java.util.ArrayDeque;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Sends a consumer's progress to the replicas: soon when something was settled, later when only deliveries moved, at
/// once when somebody waits for it, and merged while earlier records are under way (architecture.md#consumers). A
/// consumer that
/// lives on the leader only records nothing. Confined to the group loop.
///
/// Records are numbered, because their outcomes come in any order: one that is refused (the leader hands over, too
/// much is under way) hears so before those that were taken earlier. What it said goes back into the draft, and who
/// waits for it or for a later one waits for the record that the draft becomes.
final class ProgressRecorder {
    private static final long SETTLED_NANOS = 20_000_000;
    private static final long DELIVERED_NANOS = 200_000_000;

    /// Each record costs a round of replication. Under steady traffic, those that nobody waits for are this far apart.
    private static final long SPACING_NANOS = 100_000_000;

    private static final int URGENT_MAX = 8192;
    private static final int UNDER_WAY_MAX = 4;

    /// Somebody who is told once this record and all before it are applied.
    private record Waiter(long record, Runnable applied, OutcomeHandler failed) {}

    private final GroupScope context;
    private final long streamId;
    private final String consumer;
    private final boolean replicated;
    private final ProgressDraft draft = new ProgressDraft();
    private final TreeMap<Long, ConsumerProgress> underWay = new TreeMap<>();

    /// Ascending by record.
    private final ArrayDeque<Waiter> waiters = new ArrayDeque<>();

    /// Number of the record that the draft becomes.
    private long next = 1;

    /// A record was refused a moment ago: the next one goes when the timer runs.
    private boolean pausing;

    private int skipsInFlight;
    private int exhaustedInFlight;

    private @Nullable DeliveryState state;
    private GroupScope.@Nullable Timer timer;
    private long timerTicks = Long.MAX_VALUE;
    private boolean closed;

    /// Whether a power cut may undo the record that was sent last: nobody waited for it. Who waits later needs another.
    private boolean unflushed;

    /// Messages of such a stream do not outlive a power cut, and what was settled need not either.
    private final boolean inMemory;

    private final PartitionView partition;

    private long spacedUntilTicks;

    ProgressRecorder(GroupScope context, PartitionView partition, String consumer, boolean replicated) {
        this.context = context;
        this.streamId = partition.streamId();
        this.consumer = consumer;
        this.replicated = replicated;
        this.inMemory = partition.config().storage() == Storage.MEMORY;
        this.partition = partition;
        this.spacedUntilTicks = context.ticker();
    }

    /// The draft that the consumer's [DeliveryState] writes into.
    ProgressDraft draft() {
        return draft;
    }

    /// Records why a message was settled just now. Below the feature level, it counts as acknowledged.
    void setDisposition(long sequence, Disposition disposition) {
        if (disposition != Disposition.ACKNOWLEDGED && context.features().allows(Feature.DISPOSITIONS)) {
            draft.disposed(sequence, sequence, disposition);
        }
    }

    /// Records that the consumer skips a lost message. No progress record is sent until that is applied, because it
    /// would count the message as acknowledged.
    void skipLost(long sequence) {
        if (replicated && context.features().allows(Feature.CONSUMER_LEDGER)) {
            skipsInFlight++;
            proposeSkip(new PartitionCommand.SkipLost(streamId, consumer, sequence));
        }
    }

    private void proposeSkip(PartitionCommand.SkipLost skip) {
        if (closed) {
            return;
        }
        context.propose(skip, outcome -> {
            if (outcome instanceof Outcome.Unknown) {
                context.schedule(SETTLED_NANOS, () -> proposeSkip(skip));
                return;
            }
            skipsInFlight--;
            if (isAwaited() && !pausing) {
                flush();
            }
            changed();
        });
    }

    void follow(DeliveryState followed) {
        state = followed;
    }

    int unappliedDeadLetters() {
        return draft.exhaustedCount() + exhaustedInFlight;
    }

    boolean isReplicated() {
        return replicated;
    }

    /// Looks at what the draft holds and sees that it is sent in time. Called after each event.
    void changed() {
        if ((draft.isEmpty() && !isAwaited()) || closed) {
            return;
        }
        if (!replicated) {
            take();
        } else if (draft.urgent() >= URGENT_MAX && underWay.size() < UNDER_WAY_MAX && !pausing) {
            flush();
        } else {
            long now = context.ticker();
            flushAt(now + delayNanos(now));
        }
    }

    private long delayNanos(long now) {
        if (draft.urgent() == 0 && waiters.isEmpty()) {
            return DELIVERED_NANOS;
        }
        return waiters.isEmpty() && maySpace() ? Math.max(SETTLED_NANOS, spacedUntilTicks - now) : SETTLED_NANOS;
    }

    /// Not where an ack makes room for a publisher, or where a limit could remove the message as unread meanwhile.
    private boolean maySpace() {
        StreamConfig config = partition.config();
        return config.retention() == Retention.LIMITS
                && config.maxMessages() <= 0
                && config.maxBytes() <= 0
                && config.maxMessagesPerSubject() <= 0;
    }

    /// Sends at once; `applied` runs when everything up to now is applied and outlives a power cut, never when
    /// leadership is lost before.
    void flushThen(Runnable applied) {
        flushThen(applied, _ -> {});
    }

    /// @param failed is called instead of `applied` if the progress is refused or this recorder is closed first
    void flushThen(Runnable applied, OutcomeHandler failed) {
        if (!replicated) {
            if (!draft.isEmpty()) {
                take();
            }
            applied.run();
        } else if (!draft.isEmpty() || unflushed) {
            waiters.addLast(new Waiter(next, applied, failed));
            if (!pausing) {
                flush();
            }
        } else if (underWay.isEmpty()) {
            applied.run();
        } else {
            waiters.addLast(new Waiter(next - 1, applied, failed));
        }
    }

    /// Whether somebody waits for the record that comes next.
    private boolean isAwaited() {
        return !waiters.isEmpty() && waiters.getLast().record() == next;
    }

    private void take() {
        DeliveryState current = state;
        while (current != null && !draft.isEmpty()) {
            ConsumerProgress told = draft.take(current.deliveredStream(), current.deliveredConsumer());
            told.exhausted().forEach(one -> current.forgetTrail(one.sequence()));
        }
    }

    private void flush() {
        DeliveryState current = state;
        if (current == null || closed || skipsInFlight > 0) {
            return;
        }
        cancelTimer();
        spacedUntilTicks = context.ticker() + SPACING_NANOS;
        long first = next;
        boolean awaited = isAwaited();
        unflushed = !awaited && !inMemory;
        do {
            long number = next++;
            ConsumerProgress progress = draft.take(current.deliveredStream(), current.deliveredConsumer());
            underWay.put(number, progress);
            exhaustedInFlight += progress.exhausted().size();
            PartitionCommand record = new PartitionCommand.Progress(streamId, consumer, progress);
            if (awaited && !inMemory) {
                context.propose(record, outcome -> onOutcome(number, progress, outcome));
            } else {
                context.proposeUnflushed(record, outcome -> onOutcome(number, progress, outcome));
            }
            // A refusal may come at once; what it gives back goes later.
        } while (!draft.isEmpty() && !pausing);
        letWaitFor(pausing ? next : next - 1, first);
    }

    private void onOutcome(long number, ConsumerProgress progress, Outcome outcome) {
        underWay.remove(number);
        exhaustedInFlight -= progress.exhausted().size();
        if (closed) {
            return;
        }
        switch (outcome) {
            case Outcome.Unknown _ -> takeBack(number, progress);
            // The stream or the consumer takes nothing any more: nobody hears that something counted.
            case Outcome.Refused _ -> failWaiters(number, outcome);
            case Outcome.Done _, Outcome.Stored _, Outcome.Duplicate _ -> {
                tellWaiters();
                changed();
            }
        }
    }

    /// Applying twice changes nothing, so this is right also for a record that was taken after all.
    private void takeBack(long number, ConsumerProgress refused) {
        DeliveryState current = state;
        if (current == null) {
            return;
        }
        current.takeBack(refused);
        letWaitFor(next, number);
        pausing = true;
        flushAt(context.ticker() + SETTLED_NANOS);
    }

    /// Who waits for a record from `first` on waits for this one.
    private void letWaitFor(long record, long first) {
        for (int left = waiters.size(); left > 0; left--) {
            Waiter waiter = waiters.removeFirst();
            waiters.addLast(waiter.record() < first ? waiter : new Waiter(record, waiter.applied(), waiter.failed()));
        }
    }

    private void tellWaiters() {
        long firstOpen = underWay.isEmpty() ? next : underWay.firstKey();
        while (!waiters.isEmpty() && waiters.getFirst().record() < firstOpen) {
            waiters.removeFirst().applied().run();
        }
    }

    private void failWaiters(long firstRecord, Outcome outcome) {
        List<Waiter> failed = waiters.stream()
                .filter(waiter -> waiter.record() >= firstRecord)
                .toList();
        waiters.removeIf(waiter -> waiter.record() >= firstRecord);
        failed.forEach(waiter -> waiter.failed().onOutcome(outcome));
    }

    private void flushAt(long ticks) {
        if (ticks >= timerTicks) {
            return;
        }
        cancelTimer();
        timerTicks = ticks;
        timer = context.schedule(Math.max(0, ticks - context.ticker()), this::onTimer);
    }

    private void onTimer() {
        timer = null;
        timerTicks = Long.MAX_VALUE;
        pausing = false;
        if (!closed && (!draft.isEmpty() || isAwaited()) && underWay.size() < UNDER_WAY_MAX) {
            flush();
        }
    }

    private void cancelTimer() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
        timerTicks = Long.MAX_VALUE;
    }

    /// @param outcome is passed to the remaining waiters
    void close(Outcome outcome) {
        closed = true;
        cancelTimer();
        underWay.clear();
        failWaiters(0, outcome);
    }
}
