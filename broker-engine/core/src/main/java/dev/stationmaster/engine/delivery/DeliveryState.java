package dev.stationmaster.engine.delivery;

import dev.stationmaster.engine.consumer.ConsumerConfig;
import dev.stationmaster.engine.consumer.ConsumerConfig.AckPolicy;
import dev.stationmaster.engine.consumer.ConsumerProgress;
import dev.stationmaster.engine.consumer.ConsumerProgress.Range;
import dev.stationmaster.engine.message.DeliveryPolicy;
import dev.stationmaster.engine.partition.PartitionView.ConsumerView;
import dev.stationmaster.engine.partition.PartitionView.Pending;
import dev.stationmaster.engine.sequence.SequenceSet;
import dev.stationmaster.metadata.DeadLetter.Delivery.Outcome;
import dev.stationmaster.metadata.NewDeadLetter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A consumer's working state on the leader: what was delivered, what is ack pending, what is due again. It runs
/// ahead of the replicated state, which follows through the [ProgressDraft] that each change writes into. Pure: no
/// clock, no I/O. Confined to the group loop.
///
/// `pending` holds delivered, unsettled messages in order of sequence, so the ack floor lies just below its first
/// entry.
/// That is the order of insertion, except where a message can be delivered before older ones.
public final class DeliveryState {
    /// One delivered and unsettled message. `due` is in ticks: when its ack wait is over, [Long#MAX_VALUE] when it
    /// waits in
    /// `again` or its delivery waits for its record.
    static final class Entry {
        final long consumerSequence;
        int deliveries;
        long due = Long.MAX_VALUE;

        /// Group time at which a nak wants it again, 0 for none.
        long delayedUntil;

        /// Whether it waits in `again` because a client asked for that.
        boolean naked;

        /// When this leader delivered it last, and to whom; null where an earlier leader did.
        long sentTicks;

        @Nullable
        Reader reader;

        /// Whether this leader made its last delivery.
        boolean ours;

        /// Whether its delay is the backoff after an expired ack wait.
        boolean isTimedOut;

        /// Whether it is unknown if its first delivery took place.
        boolean isPresumed;

        /// Whether it was ever delayed or redelivered, for which every replica keeps state.
        boolean isRetrying;

        /// Whether its holder has reported progress.
        boolean hasProgress;

        Entry(long consumerSequence, int deliveries) {
            this.consumerSequence = consumerSequence;
            this.deliveries = deliveries;
        }
    }

    /// A message that is settled here and pending for the replicas, until its reason has come or is not waited for any
    /// more: who leads next would deliver it again, and so nothing is lost between the two words.
    private record GivenUp(int deliveries, long untilTicks) {}

    private SequencedMap<Long, Entry> pending;
    private final TreeSet<Long> again = new TreeSet<>();
    private final LinkedHashMap<Long, GivenUp> givenUp = new LinkedHashMap<>();

    /// Settled above the delivered mark: clients answered deliveries of an earlier leader that were not recorded.
    private final SequenceSet ahead;

    private final Trails trails = new Trails();
    private final DueTimes dueTimes = new DueTimes();
    private final ProgressDraft draft;
    private ConsumerConfig config;
    private DeliveryPolicy policy;
    private long deliveredStream;
    private long deliveredConsumer;
    private int redeliveredCount;
    private int retryingCount;
    private MaxDeliveries onMaxDeliveries = (sequence, deliveries) -> {};

    private Timeouts onTimedOut = (_, _, _) -> {};
    private Observer[] observers = {};

    /// Is notified when a pending message changes hands.
    interface Observer {
        /// It waits for another delivery.
        default void onDueAgain(long sequence) {}

        default void onNoLongerDue(long sequence) {}

        default void onDelivered(long sequence) {}

        /// No client holds it any more: it is settled, gone or delayed.
        default void onReleased(long sequence) {}
    }

    /// A consumer that has delivered nothing.
    ///
    /// @param startSequence first stream sequence it may deliver
    DeliveryState(ConsumerConfig config, long startSequence, ProgressDraft draft) {
        this(config, startSequence, new SequenceSet(), new LinkedHashMap<>(), draft);
    }

    private DeliveryState(
            ConsumerConfig config,
            long startSequence,
            SequenceSet ahead,
            SequencedMap<Long, Entry> pending,
            ProgressDraft draft) {
        this.pending = pending;
        this.ahead = ahead;
        this.config = config;
        this.policy = config.deliveryPolicy();
        this.draft = draft;
        this.deliveredStream = startSequence - 1;
    }

    /// Takes over from the replicated state: ack waits start anew, delayed naks keep their due time.
    DeliveryState(ConsumerView view, ProgressDraft draft, long nowTicks, long groupTimeNanos) {
        this(view.config(), Math.max(1, view.startSequence()), view.settledAhead(), new LinkedHashMap<>(), draft);
        takeOver(view, _ -> true, nowTicks, groupTimeNanos);
    }

    /// Takes over for a consumer that passes messages over. Only the messages that were redelivered or delayed become
    /// pending: the others may never have been delivered, and there can be millions.
    static DeliveryState ofRedeliveries(
            ConsumerView view, SequenceSet ahead, ProgressDraft draft, long nowTicks, long groupTimeNanos) {
        DeliveryState state =
                new DeliveryState(view.config(), Math.max(1, view.startSequence()), ahead, new TreeMap<>(), draft);
        state.takeOver(view, item -> item.deliveries() > 1 || item.dueGroupTimeNanos() > 0, nowTicks, groupTimeNanos);
        return state;
    }

    private void takeOver(ConsumerView view, Predicate<Pending> isTaken, long nowTicks, long groupTimeNanos) {
        deliveredStream = Math.max(deliveredStream, view.deliveredStreamSequence());
        deliveredConsumer = view.deliveredConsumerSequence();
        view.forEachPending((sequence, item) -> {
            if (isTaken.test(item)) {
                Entry entry = new Entry(view.ackFloorConsumerSequence() + pending.size() + 1, item.deliveries());
                entry.sentTicks = nowTicks;
                pending.put(sequence, entry);
                if (entry.deliveries > 1) {
                    redeliveredCount++;
                }
                long due = item.dueGroupTimeNanos();
                entry.delayedUntil = due;
                if (due > 0 || entry.deliveries > 1) {
                    markRetrying(entry);
                }
                setDue(
                        sequence,
                        entry,
                        nowTicks + (due > 0 ? Math.max(0, due - groupTimeNanos) : ackWait(entry.deliveries)));
            }
        });
    }

    /// Observers are notified in the order in which they were added.
    void addObserver(Observer observer) {
        observers = Stream.concat(Stream.of(observers), Stream.of(observer)).toArray(Observer[]::new);
    }

    void removeObserver(Observer observer) {
        observers = Stream.of(observers).filter(each -> !each.equals(observer)).toArray(Observer[]::new);
    }

    /// Allows deliveries out of sequence, and [#nextPending], from now on.
    void sortPending() {
        if (!(pending instanceof TreeMap)) {
            pending = new TreeMap<>(pending);
        }
    }

    /// The lowest pending message at or above the sequence; 0 for none. Needs [#sortPending].
    long nextPending(long sequence) {
        Long next = ((TreeMap<Long, Entry>) pending).ceilingKey(sequence);
        return next == null ? 0 : next;
    }

    /// Makes a message pending that an earlier leader has delivered, or may have.
    void adopt(long sequence, long nowTicks) {
        adopt(sequence, nowTicks, false);
    }

    /// As [#adopt], but the delivery does not count unless a client replies to it.
    void presumeDelivered(long sequence, long sinceTicks) {
        adopt(sequence, sinceTicks, true);
    }

    private void adopt(long sequence, long nowTicks, boolean isPresumed) {
        Entry entry = new Entry(Math.max(1, deliveredConsumer), 1);
        entry.sentTicks = nowTicks;
        entry.isPresumed = isPresumed;
        pending.put(sequence, entry);
        skipTo(sequence);
        setDue(sequence, entry, nowTicks + ackWait(1));
    }

    /// A client reports that it holds the message.
    ///
    /// @return false if it is not pending
    boolean tryClaim(long sequence, long nowTicks, Reader reader) {
        Entry entry = pending.get(sequence);
        if (entry != null) {
            entry.naked = false;
            entry.reader = reader;
            extend(sequence, nowTicks);
        }
        return entry != null;
    }

    /// The deliveries of earlier leaders that no client has claimed or delayed.
    List<Long> unclaimed() {
        return pending.entrySet().stream()
                .filter(item -> item.getValue().reader == null && item.getValue().delayedUntil == 0)
                .map(Map.Entry::getKey)
                .toList();
    }

    /// Makes a pending message due again, even after its last allowed delivery.
    void makeDue(long sequence) {
        Entry entry = pending.get(sequence);
        if (entry != null) {
            entry.due = Long.MAX_VALUE;
            addAgain(sequence);
        }
    }

    /// Takes back a delivery that was never processed: it does not count, and the message is due again.
    void release(long sequence) {
        Entry entry = pending.get(sequence);
        if (entry != null && entry.delayedUntil == 0 && !again.contains(sequence)) {
            entry.due = Long.MAX_VALUE;
            notSent(sequence);
        }
    }

    /// Forgets a message without settling it; the caller replicates what becomes of it.
    void withdraw(long sequence) {
        if (!remove(sequence)) {
            notifyReleased(sequence);
        }
    }

    private void notifyReleased(long sequence) {
        for (Observer observer : observers) {
            observer.onReleased(sequence);
        }
    }

    private boolean addAgain(long sequence) {
        boolean isAdded = again.add(sequence);
        if (isAdded) {
            for (Observer observer : observers) {
                observer.onDueAgain(sequence);
            }
        }
        return isAdded;
    }

    private void removeAgain(long sequence) {
        if (!again.isEmpty() && again.remove(sequence)) {
            for (Observer observer : observers) {
                observer.onNoLongerDue(sequence);
            }
        }
    }

    /// Hears of each message that is past its last delivery.
    interface MaxDeliveries {
        void accept(long sequence, int deliveries);
    }

    void onMaxDeliveries(MaxDeliveries listener) {
        onMaxDeliveries = listener;
    }

    /// Is notified when the ack wait of a delivery by this leader expires.
    interface Timeouts {
        void accept(long sequence, Entry entry, long nowTicks);
    }

    void onTimedOut(Timeouts listener) {
        onTimedOut = listener;
    }

    /// A view, in order of sequence.
    SequencedMap<Long, Entry> pendingEntries() {
        return Collections.unmodifiableSequencedMap(pending);
    }

    /// Whether a client has the pending message: it is neither delayed nor due again.
    boolean isHeld(long sequence, Entry entry) {
        return entry.delayedUntil == 0 && !again.contains(sequence);
    }

    /// Hears of each delivered, unsettled message.
    public interface Visitor {
        /// @param sentTicks when this leader delivered it last, or took over
        /// @param reader who got it, null when nobody can tell
        void accept(long sequence, int deliveries, long sentTicks, @Nullable Reader reader);
    }

    /// Calls for each of them, ascending.
    public void forEachPending(Visitor action) {
        pending.forEach((sequence, entry) -> action.accept(sequence, entry.deliveries, entry.sentTicks, entry.reader));
    }

    /// Whether the message waits to be delivered once more.
    public boolean isWaitingAgain(long sequence) {
        return again.contains(sequence);
    }

    void configure(ConsumerConfig changed) {
        config = changed;
        policy = changed.deliveryPolicy();
    }

    DeliveryPolicy policy() {
        return policy;
    }

    public long deliveredStream() {
        return deliveredStream;
    }

    public long deliveredConsumer() {
        return deliveredConsumer;
    }

    long nextSequence() {
        return deliveredStream + 1;
    }

    public long ackFloorStream() {
        return pending.isEmpty() ? deliveredStream : pending.firstEntry().getKey() - 1;
    }

    public long ackFloorConsumer() {
        return pending.isEmpty() ? deliveredConsumer : pending.firstEntry().getValue().consumerSequence - 1;
    }

    public int ackPending() {
        return pending.size();
    }

    /// Distinct ack-pending messages that were delivered more than once.
    public int redelivered() {
        return redeliveredCount;
    }

    /// Messages that somebody has and may still settle, delayed ones included.
    int inWork() {
        return pending.size() - again.size();
    }

    /// Whether the message was delivered and neither settled nor given up for good.
    boolean isUnsettled(long sequence) {
        return pending.containsKey(sequence) || givenUp.containsKey(sequence);
    }

    /// Ack-pending messages that no client holds: they wait for their next delivery.
    public int waitingAgain() {
        return again.size();
    }

    @Nullable
    Entry entry(long sequence) {
        // A first delivery asks several times, and each lookup would box the sequence.
        return sequence > deliveredStream ? null : pending.get(sequence);
    }

    /// Lowest sequence that is due again, 0 when there is none.
    long firstAgain() {
        return again.isEmpty() ? 0 : again.first();
    }

    /// How often it will have been delivered after the next delivery.
    int nextDeliveries(long sequence) {
        Entry entry = entry(sequence);
        return entry == null ? 1 : entry.deliveries + 1;
    }

    /// Moves past messages that are not delivered (purged, or skipped on purpose).
    void skipTo(long sequence) {
        if (sequence > deliveredStream) {
            deliveredStream = sequence;
            ahead.removeBelow(sequence + 1);
            draft.moved();
        }
    }

    /// The lowest one above the delivered mark; 0 for none.
    long firstSettledAhead() {
        return ahead.isEmpty() ? 0 : ahead.next(deliveredStream + 1);
    }

    /// Whether the message was settled before it could be delivered here.
    boolean isSettledAhead(long sequence) {
        return ahead.contains(sequence);
    }

    /// How many of those that were settled before they could be delivered here are still in the stream.
    long settledAhead(LongPredicate isThere) {
        long there = 0;
        for (long at = ahead.first(); at != 0; at = ahead.next(at + 1)) {
            there += isThere.test(at) ? 1 : 0;
        }
        return there;
    }

    /// Settles a message above the delivered mark, with ack policy `all` everything up to it.
    ///
    /// @return how many were settled, as far as is known
    int settleAhead(long sequence) {
        int settled = 1;
        if (config.ackPolicy() == AckPolicy.ALL) {
            settled += settleUpTo(sequence);
            skipTo(sequence);
        } else {
            ahead.add(sequence);
        }
        draft.settled(sequence);
        return settled;
    }

    /// Moves past a message of which no replica has an intact copy; nobody waits for its acknowledgement.
    void stepOver(long sequence) {
        skipTo(sequence);
        if (config.ackPolicy() == AckPolicy.EXPLICIT) {
            draft.settled(sequence);
        }
    }

    /// Records a delivery, first or again, and starts its ack wait.
    ///
    /// @param reader who got it, null when nobody can tell
    /// @param sent false when the delivery itself still waits for its record; [#sent] follows
    void delivered(long sequence, long nowTicks, @Nullable Reader reader, boolean sent) {
        deliveredConsumer++;
        Entry entry = entry(sequence);
        if (entry == null) {
            deliveredStream = Math.max(deliveredStream, sequence);
            draft.delivered(sequence, 1);
            if (config.ackPolicy() == AckPolicy.NONE) {
                return;
            }
            entry = new Entry(deliveredConsumer, 1);
            pending.put(sequence, entry);
        } else {
            markRetrying(entry);
            FailedDelivery before = failed(entry, outcome(entry));
            if (before != null) {
                trails.add(sequence, before);
            }
            removeAgain(sequence);
            entry.naked = false;
            entry.delayedUntil = 0;
            if (entry.deliveries++ == 1) {
                redeliveredCount++;
            }
            draft.delivered(sequence, entry.deliveries);
        }
        entry.sentTicks = nowTicks;
        entry.reader = reader;
        entry.ours = true;
        entry.hasProgress = false;
        entry.isPresumed = false;
        for (Observer observer : observers) {
            observer.onDelivered(sequence);
        }
        if (sent) {
            setDue(sequence, entry, nowTicks + ackWait(entry.deliveries));
        }
    }

    private static Outcome outcome(Entry entry) {
        return entry.naked || (entry.delayedUntil > 0 && !entry.isTimedOut) ? Outcome.REFUSED : Outcome.EXPIRED;
    }

    /// The message's last delivery, null when this leader did not make it.
    private static @Nullable FailedDelivery failed(Entry entry, Outcome outcome) {
        return entry.ours ? new FailedDelivery(entry.sentTicks, entry.reader, outcome) : null;
    }

    /// What is known of the deliveries of a message that is past its last one, the oldest first.
    public List<FailedDelivery> trail(long sequence) {
        return trails.ended(sequence);
    }

    /// Its dead letter is on its way, or it becomes none.
    public void forgetTrail(long sequence) {
        trails.forgetEnded(sequence);
    }

    void sent(long sequence, long nowTicks) {
        Entry entry = pending.get(sequence);
        if (entry != null && entry.due == Long.MAX_VALUE && !again.contains(sequence)) {
            setDue(sequence, entry, nowTicks + ackWait(entry.deliveries));
        }
    }

    /// Nobody was there any more when the delivery could be sent: it counts as not made, and the message is due again.
    void notSent(long sequence) {
        Entry entry = pending.get(sequence);
        if (entry != null && entry.due == Long.MAX_VALUE && addAgain(sequence)) {
            entry.ours = false;
            if (entry.deliveries-- == 2) {
                redeliveredCount--;
            }
        }
    }

    /// Settles one message, or with ack policy `all` everything up to it.
    ///
    /// @return how many were settled
    int settle(long sequence) {
        if (config.ackPolicy() == AckPolicy.ALL) {
            return settleUpTo(sequence);
        }
        return settleOne(sequence) ? 1 : 0;
    }

    private int settleUpTo(long sequence) {
        List<Long> settled = new ArrayList<>();
        for (Long candidate : pending.keySet()) {
            if (candidate > sequence) {
                break;
            }
            settled.add(candidate);
        }
        settled.forEach(this::settleOne);
        return settled.size();
    }

    private boolean settleOne(long sequence) {
        boolean known = remove(sequence);
        if (known) {
            draft.settled(sequence);
        }
        return known;
    }

    /// Takes out exactly this message, which is gone from the stream or cannot be read.
    boolean drop(long sequence) {
        // With ack policy `all` a record settles everything before as well. The replicas know by themselves what is
        // gone.
        return config.ackPolicy() == AckPolicy.ALL ? remove(sequence) : settleOne(sequence);
    }

    private boolean remove(long sequence) {
        Entry entry = pending.remove(sequence);
        if (entry != null) {
            forget(sequence, entry);
            trails.settled(sequence);
        }
        return entry != null;
    }

    /// Drops what is no longer in the stream.
    void dropAbsent(LongPredicate isThere) {
        List.copyOf(pending.keySet()).stream()
                .filter(sequence -> !isThere.test(sequence))
                .forEach(this::drop);
    }

    /// Drops everything below the stream's first message.
    void dropBelow(long firstSequence) {
        while (!pending.isEmpty() && pending.firstEntry().getKey() < firstSequence) {
            drop(pending.firstEntry().getKey());
        }
    }

    /// A nak: due again at once or after the delay, or exhausted. It counts as long as the message was not delivered
    /// again, also after the ack wait.
    ///
    /// @param dueGroupTimeNanos group time of a delayed one
    void nak(long sequence, long nowTicks, long delayNanos, long dueGroupTimeNanos) {
        Entry entry = pending.get(sequence);
        if (entry == null) {
            return;
        }
        entry.isPresumed = false;
        if (isLast(entry)) {
            giveUp(sequence, entry, Outcome.REFUSED);
        } else if (delayNanos > 0) {
            entry.isTimedOut = false;
            delay(sequence, entry, nowTicks + Math.min(delayNanos, Long.MAX_VALUE / 2), dueGroupTimeNanos);
        } else {
            entry.due = Long.MAX_VALUE;
            entry.delayedUntil = 0;
            entry.naked = true;
            addAgain(sequence);
        }
    }

    /// A client has failed to process the message.
    ///
    /// @param delayNanos 0 for the consumer's retry backoff
    void retry(long sequence, long nowTicks, long groupTimeNanos, long delayNanos) {
        Entry entry = pending.get(sequence);
        long delay = delayNanos > 0 || entry == null ? delayNanos : policy.backoffNanos(entry.deliveries);
        nak(sequence, nowTicks, delay, groupTimeNanos + delay);
    }

    private void delay(long sequence, Entry entry, long dueTicks, long dueGroupTimeNanos) {
        removeAgain(sequence);
        entry.naked = false;
        entry.delayedUntil = dueGroupTimeNanos;
        markRetrying(entry);
        notifyReleased(sequence);
        setDue(sequence, entry, dueTicks);
        draft.delayed(sequence, entry.deliveries, dueGroupTimeNanos);
    }

    /// Takes a message out that becomes a dead letter then, without a reason unless [#giveUp] brings one before. All
    /// wait equally long.
    void giveUpSoon(long sequence, long untilTicks) {
        Entry entry = pending.remove(sequence);
        if (entry != null) {
            forget(sequence, entry);
            trails.end(sequence, failed(entry, Outcome.GIVEN_UP));
            givenUp.put(sequence, new GivenUp(entry.deliveries, untilTicks));
        }
    }

    /// Takes a message out as a dead letter, with the reason the client gave.
    ///
    /// @return false when it was settled before
    boolean giveUp(long sequence, String stated) {
        // An empty reason means that the deliveries ran out, which does not settle the message in every stream.
        String reason = stated.isEmpty() ? NewDeadLetter.NO_REASON : stated;
        GivenUp waiting = givenUp.remove(sequence);
        if (waiting != null) {
            draft.exhausted(sequence, waiting.deliveries, reason);
            return true;
        }
        Entry entry = pending.get(sequence);
        if (entry != null) {
            exhaust(sequence, entry, reason, Outcome.GIVEN_UP);
        }
        return entry != null;
    }

    /// The messages that were given up and wait for a reason.
    int awaitingReason() {
        return givenUp.size();
    }

    /// Work goes on: the ack wait starts anew, also when it was over and nobody has the message yet.
    void extend(long sequence, long nowTicks) {
        Entry entry = pending.get(sequence);
        if (entry != null && !entry.naked) {
            removeAgain(sequence);
            entry.delayedUntil = 0;
            entry.isPresumed = false;
            setDue(sequence, entry, nowTicks + ackWait(entry.deliveries));
        }
    }

    /// A record was not taken: what it said goes into the draft again, as far as it is still so.
    void takeBack(ConsumerProgress refused) {
        draft.moved();
        for (Range range : refused.settled()) {
            for (long sequence = range.first(); sequence <= range.last(); sequence++) {
                draft.settled(sequence);
            }
        }
        refused.exhausted().forEach(one -> draft.exhausted(one.sequence(), one.deliveries(), one.reason()));
        refused.dispositions().forEach(one -> draft.disposed(one.first(), one.last(), one.disposition()));
        refused.counts().forEach(count -> restate(count.sequence()));
        refused.delayed().forEach(delay -> restate(delay.sequence()));
    }

    private void restate(long sequence) {
        Entry entry = pending.get(sequence);
        if (entry != null) {
            draft.delivered(sequence, entry.deliveries);
            if (entry.delayedUntil > 0) {
                draft.delayed(sequence, entry.deliveries, entry.delayedUntil);
            }
        }
    }

    /// Moves what is due to "again", or out as exhausted.
    void expire(long nowTicks, long groupTimeNanos) {
        while (!givenUp.isEmpty() && givenUp.firstEntry().getValue().untilTicks <= nowTicks) {
            giveUp(givenUp.firstEntry().getKey(), "");
        }
        while (dueTimes.next() <= nowTicks) {
            for (long sequence : dueTimes.take(nowTicks)) {
                Entry entry = pending.get(sequence);
                if (entry != null && entry.due <= nowTicks) {
                    onDue(sequence, entry, nowTicks, groupTimeNanos);
                }
            }
        }
    }

    private void onDue(long sequence, Entry entry, long nowTicks, long groupTimeNanos) {
        long backoff = entry.delayedUntil > 0 ? 0 : policy.backoffNanos(entry.deliveries);
        if (entry.ours && entry.delayedUntil == 0) {
            onTimedOut.accept(sequence, entry, nowTicks);
        }
        if (entry.isPresumed) {
            entry.due = Long.MAX_VALUE;
            notSent(sequence);
        } else if (isLast(entry)) {
            giveUp(sequence, entry, outcome(entry));
        } else if (backoff > 0) {
            entry.isTimedOut = true;
            delay(sequence, entry, nowTicks + backoff, groupTimeNanos + backoff);
        } else {
            entry.due = Long.MAX_VALUE;
            addAgain(sequence);
        }
    }

    /// Ticks at which [#expire] has something to look at.
    long nextDue() {
        long reason = givenUp.isEmpty() ? Long.MAX_VALUE : givenUp.firstEntry().getValue().untilTicks;
        return Math.min(reason, dueTimes.next());
    }

    boolean isLast(Entry entry) {
        return config.maxDeliver() > 0 && entry.deliveries >= config.maxDeliver();
    }

    private void giveUp(long sequence, Entry entry, Outcome outcome) {
        exhaust(sequence, entry, "", outcome);
        onMaxDeliveries.accept(sequence, entry.deliveries);
    }

    private void exhaust(long sequence, Entry entry, String reason, Outcome outcome) {
        pending.remove(sequence);
        forget(sequence, entry);
        trails.end(sequence, failed(entry, outcome));
        draft.exhausted(sequence, entry.deliveries, reason);
    }

    private void markRetrying(Entry entry) {
        retryingCount += entry.isRetrying ? 0 : 1;
        entry.isRetrying = true;
    }

    /// The pending messages that were delayed or redelivered.
    int retrying() {
        return retryingCount;
    }

    private void forget(long sequence, Entry entry) {
        retryingCount -= entry.isRetrying ? 1 : 0;
        removeAgain(sequence);
        notifyReleased(sequence);
        if (entry.deliveries > 1) {
            redeliveredCount--;
        }
        if (dueTimes.size() > 1024 + 4 * pending.size()) {
            rebuildDueTimes();
        }
    }

    private void rebuildDueTimes() {
        dueTimes.clear();
        pending.forEach((sequence, entry) -> {
            if (entry.due != Long.MAX_VALUE) {
                dueTimes.add(entry.due, sequence);
            }
        });
    }

    private void setDue(long sequence, Entry entry, long due) {
        entry.due = due;
        dueTimes.add(due, sequence);
    }

    long ackWait(int deliveries) {
        List<Long> backoff = config.backoffNanos();
        long wait = backoff.isEmpty()
                ? config.ackWaitNanos()
                : backoff.get(Math.min(Math.max(deliveries, 1) - 1, backoff.size() - 1));
        return Math.min(wait, Long.MAX_VALUE / 2);
    }
}
