package dev.stationmaster.engine.delivery;

import dev.stationmaster.engine.consumer.ConsumerConfig;
import dev.stationmaster.engine.consumer.ConsumerConfig.AckPolicy;
import dev.stationmaster.engine.consumer.ConsumerProgress.Exhausted;
import dev.stationmaster.engine.contract.DeliveryEvents.Kind;
import dev.stationmaster.engine.contract.DeliveryStats;
import dev.stationmaster.engine.contract.KeyOrderStatus;
import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.group.GroupScope;
import dev.stationmaster.engine.jsapi.AckSubject;
import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.message.DeliveryPolicy;
import dev.stationmaster.engine.message.Disposition;
import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.message.OrderKey;
import dev.stationmaster.engine.metrics.NodeMeter;
import dev.stationmaster.engine.partition.MessageHead;
import dev.stationmaster.engine.partition.MessageReader;
import dev.stationmaster.engine.partition.PartitionView;
import dev.stationmaster.engine.partition.PartitionView.ConsumerView;
import dev.stationmaster.engine.partition.ReadPendingException;
import dev.stationmaster.engine.partition.StoredMessage;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.OutcomeHandler;
import dev.stationmaster.engine.router.Router;
import dev.stationmaster.engine.sequence.SequenceSet;
import dev.stationmaster.engine.storage.DamagedRecordException;
import dev.stationmaster.engine.stream.StreamConfig.Retention;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/// The leader's active side of one consumer: what it delivers next, what clients say about it, and its one timer.
/// [PullDelivery] and [PushDelivery] say who gets it. Confined to the group loop.
public abstract sealed class ConsumerDelivery permits PullDelivery, PushDelivery {
    private static final Outcome NOT_FOUND = new Outcome.Refused(JetStreamErrors.CONSUMER_NOT_FOUND);
    private static final Outcome STOPPED =
            new Outcome.Refused(JetStreamErrors.JETSTREAM_SYSTEM_TEMPORARILY_UNAVAILABLE);

    private static final long ACK_SAMPLE_INTERVAL_NANOS = 1_000_000;

    /// A pause ends by group time, which can jump while the monotonic clock stands still.
    private static final long PAUSE_RECHECK_NANOS = 1_000_000_000L;

    /// Messages delivered in one turn before others on the loop get theirs.
    static final int TURN = 512;

    /// How long a message that was given up waits for the reason.
    private static final long REASON_NANOS = 1_000_000_000L;

    /// A node leads its groups before it accepts clients, and these wait a few seconds between attempts.
    private static final long RECONNECT_NANOS = 15_000_000_000L;

    final StreamDelivery stream;
    final PartitionView partition;
    public final GroupScope context;
    final Router router;
    final MessageReader messages;
    final ConsumerCursor cursor;
    final DeliveryState state;
    final ProgressRecorder recorder;
    final MemberFaults faults;
    private final StreamBacklog backlog;
    private final PostponedLetters postponed;
    private final DeadLetterBackpressure backpressure;
    private final DamagedMessages damaged;
    private final Readers readers = new Readers();
    private final String ackPrefix;
    private ConsumerConfig config;
    private DeliveryOrder order;
    private final long createdNanos;
    private long deliveredCount;
    private long redeliveryCount;
    private long ackedCount;
    private final LongConsumer ackLatencyNanos;
    private long ackSampledTicks;
    private long lastDeliveredTicks;
    private long lastAckedTicks;
    private final long openedTicks;
    private GroupScope.@Nullable Timer timer;
    private long timerTicks = Long.MAX_VALUE;
    private long lastActiveTicks;
    private long keptUntilTicks = Long.MIN_VALUE;
    private boolean closed;
    private boolean retired;
    private boolean restarting;
    private long pausedUntilNanos;
    /// How many messages had been removed from the stream when pending ones were last compared with it.
    private long removedSeen;
    private int samplePercent;

    ConsumerDelivery(StreamDelivery stream, Opening opening) {
        this.stream = stream;
        this.partition = stream.partition();
        this.context = stream.context();
        this.router = stream.router();
        this.messages = stream.newReader(() -> config().selection(), this::onRead);
        this.config = opening.config();
        this.state = opening.state();
        this.recorder = opening.recorder();
        this.faults = new MemberFaults(context, state);
        this.state.onTimedOut(faults::onTimedOut);
        this.postponed = new PostponedLetters(context, recorder);
        this.backpressure =
                new DeadLetterBackpressure(context, stream.deadLetters(), this::deadLettersInTransit, this::deliver);
        this.damaged = new DamagedMessages(context, this::deliver);
        this.cursor = opening.cursor();
        this.backlog = new StreamBacklog(this, opening.passedOver());
        this.order = new SequenceOrder(this, backlog);
        this.createdNanos = opening.createdNanos();
        this.ackPrefix = AckSubject.prefix(partition.config().name(), config.name());
        this.openedTicks = context.ticker();
        this.lastActiveTicks = openedTicks;
        this.ackLatencyNanos = context.metrics().recorder(NodeMeter.ACK_LATENCY);
        this.ackSampledTicks = lastActiveTicks - ACK_SAMPLE_INTERVAL_NANOS;
        this.samplePercent = Advisories.samplePercent(config.sampleFrequency());
        this.pausedUntilNanos = config.pausedUntilNanos();
        this.state.onMaxDeliveries((sequence, deliveries) -> {
            stream.advisories().maxDeliveries(streamName(), name(), sequence, deliveries);
            note(Kind.EXHAUSTED, null, sequence, deliveries, context.ticker());
        });
    }

    private String streamName() {
        return partition.config().name();
    }

    /// What a desk starts from.
    ///
    /// @param passedOver the pending messages that are not in `state`
    record Opening(
            ConsumerConfig config,
            long createdNanos,
            DeliveryState state,
            ProgressRecorder recorder,
            ConsumerCursor cursor,
            SequenceSet passedOver) {}

    /// Chooses the order of deliveries by the policy. Called once the consumer is constructed, and when that changes.
    final void applyPolicy() {
        order.close();
        ConsumerView replicated = isReplicated() ? partition.consumer(name()) : null;
        OrderKey key = policy().orderBy().orElse(null);
        order = key == null || replicated == null
                ? defaultOrder()
                : new OrderByKey(this, replicated, waitingMessages(), key);
    }

    DeliveryOrder defaultOrder() {
        return new SequenceOrder(this, backlog);
    }

    WaitingMessages waitingMessages() {
        return backlog;
    }

    final DeliveryOrder order() {
        return order;
    }

    public final DeliveryPolicy policy() {
        return state.policy();
    }

    /// Null unless it is ordered by key.
    public final @Nullable KeyOrderStatus keyOrder() {
        return order.status();
    }

    /// The dead letter of this message is on its way to the database.
    public final void onDeadLetterTaken(long sequence) {
        state.forgetTrail(sequence);
        backpressure.onTaken();
        order.onDeadLetterTaken(sequence);
    }

    /// Delivers what can be delivered now.
    public abstract void deliver();

    /// Ticks of the next thing that only this kind of desk waits for.
    abstract long nextDue();

    abstract void onTick(long nowTicks);

    /// Whether somebody waits for messages, which keeps a consumer from counting as inactive.
    abstract boolean isAttended();

    public abstract int waiting();

    abstract void onClosed(CloseReason reason);

    /// Why a desk ends, for those who wait at it.
    public enum CloseReason {
        DELETED,
        LEADERSHIP_LOST
    }

    final void onStored() {
        cursor.onStored();
        deliver();
    }

    /// Settings changed or messages went away.
    void onChanged() {
        state.dropBelow(partition.stats().firstSequence());
        recorder.changed();
        deliver();
    }

    /// The stream was purged from the start: floors move past what is gone.
    final void onPurged() {
        cursor.invalidate();
        state.skipTo(partition.stats().firstSequence() - 1);
        onChanged();
    }

    /// Messages were removed wherever they were.
    void onPurgedInside() {
        state.dropAbsent(partition::has);
        onChanged();
    }

    final void onMessageDeleted(long sequence) {
        state.drop(sequence);
        recorder.changed();
    }

    public void configure(ConsumerConfig changed) {
        config = changed;
        samplePercent = Advisories.samplePercent(changed.sampleFrequency());
        if (pausedUntilNanos != changed.pausedUntilNanos()) {
            pausedUntilNanos = changed.pausedUntilNanos();
            stream.advisories().pause(streamName(), name(), pausedUntilNanos, pauseLeftNanos() > 0);
        }
        DeliveryPolicy before = policy();
        state.configure(changed);
        cursor.configure(changed);
        if (!before.orderBy().equals(policy().orderBy()) || before.holdsKeys() != policy().holdsKeys()) {
            applyPolicy();
        }
        deliver();
        wake();
    }

    /// The next message to deliver, a redelivery before a new one, or null. Nothing overtakes a damaged message until
    /// it
    /// is repaired; only a lost one is skipped.
    final @Nullable StoredMessage candidate() {
        while (!isPaused()) {
            try {
                return nextWhole();
            } catch (ReadPendingException _) {
                return null;
            } catch (DamagedRecordException damage) {
                if (!trySkip(damage)) {
                    return null;
                }
            }
        }
        return null;
    }

    /// Runs work that reads messages and can be repeated. It stops at a damaged or cold message, as [#candidate] does.
    final void skippingLost(Runnable work) {
        while (true) {
            try {
                work.run();
                return;
            } catch (ReadPendingException _) {
                return;
            } catch (DamagedRecordException damage) {
                if (!trySkip(damage)) {
                    return;
                }
            }
        }
    }

    /// Null if the message is gone or damaged.
    final @Nullable MessageHead readHeadOrNull(long sequence) {
        try {
            return messages.loadHeadNow(sequence, 0);
        } catch (DamagedRecordException _) {
            // Its delivery reports the damage.
            return null;
        }
    }

    private void onRead() {
        order.onRead();
        deliver();
    }

    private boolean trySkip(DamagedRecordException damage) {
        if (damage.isAwaitingRepair()) {
            damaged.await(damage);
            return false;
        }
        skipLost(damage.sequence());
        return true;
    }

    /// A message that was never delivered is delivered or skipped now.
    void onTaken(long sequence) {
        backlog.take(sequence);
    }

    private void skipLost(long sequence) {
        recorder.skipLost(sequence);
        if (!state.drop(sequence)) {
            onTaken(sequence);
            state.stepOver(sequence);
        }
        damaged.onSkipped(sequence);
        stream.advisories().skipped(streamName(), name(), sequence);
    }

    public final DamagedMessages damaged() {
        return damaged;
    }

    public final boolean isRetired() {
        return retired;
    }

    final boolean isPaused() {
        return retired || pauseLeftNanos() > 0;
    }

    /// How long nothing is delivered on purpose, 0 when it is not paused.
    public final long pauseLeftNanos() {
        return pausedUntilNanos == 0 ? 0 : Math.max(0, pausedUntilNanos - context.leaderTimeNanos());
    }

    @Nullable
    StoredMessage nextWhole() {
        return order.next();
    }

    private int deadLettersInTransit() {
        return state.awaitingReason() + recorder.unappliedDeadLetters() + postponed.size();
    }

    public final DeadLetterBackpressure backpressure() {
        return backpressure;
    }

    final boolean isStalled() {
        if (backpressure.holdsDeliveries()) {
            return true;
        }
        if (!isFull()) {
            return false;
        }
        dropRemoved();
        return isFull();
    }

    private boolean isFull() {
        return isAtRetryLimit()
                || (config.ackPolicy() != AckPolicy.NONE
                        && config.maxAckPending() > 0
                        && state.ackPending() >= config.maxAckPending());
    }

    /// Whether first deliveries are paused, because so many messages are being retried that their state would use up
    /// the node's heap. Order by key has a limit of its own, the look-ahead.
    public final boolean isAtRetryLimit() {
        return state.retrying() >= DeliveryStats.RETRYING_MAX
                && policy().orderBy().isEmpty();
    }

    /// Forgets what is pending and was removed between others that stay, by a limit of its subject or a roll-up:
    /// nobody tells of these one by one.
    public final void dropRemoved() {
        PartitionView.Stats stats = partition.stats();
        long removed = stats.lastSequence() - stats.messages();
        if (stats.deletedCount() > 0 && removed != removedSeen) {
            removedSeen = removed;
            state.dropAbsent(partition::has);
            recorder.changed();
        }
    }

    /// Called before its state is reported.
    public void refresh() {
        dropRemoved();
    }

    /// How many messages could be delivered now, redeliveries included.
    final long available() {
        return order.available();
    }

    /// The count in the ack subject of this message's next delivery.
    long remainingAfter(long sequence) {
        return undelivered() - (state.entry(sequence) == null ? 1 : 0);
    }

    final boolean hasCandidate() {
        return !isPaused() && order.hasCandidate();
    }

    /// The message as it would be sent now.
    final Message frame(StoredMessage message) {
        int deliveries = state.nextDeliveries(message.sequence());
        String reply = AckSubject.format(
                ackPrefix,
                deliveries,
                message.sequence(),
                state.deliveredConsumer() + 1,
                message.timeNanos(),
                Math.max(0, remainingAfter(message.sequence())));
        return config.headersOnly()
                ? withoutPayload(message, reply)
                : new Message(message.subject(), reply, HeaderBlock.orNone(message.headers()), message.payload());
    }

    /// It says in a header how long the payload is.
    private static Message withoutPayload(StoredMessage message, String reply) {
        String size = "Nats-Msg-Size: " + message.payload().length + "\r\n";
        return new Message(message.subject(), reply, HeaderBlock.appendLines(message.headers(), size), new byte[0]);
    }

    /// Whether this delivery may only be sent once its record is applied: it is the last one allowed, or
    /// its order requires that (architecture.md#consumers).
    final boolean needsRecordFirst(long sequence) {
        boolean isLast = recorder.isReplicated()
                && config.maxDeliver() > 0
                && config.ackPolicy() != AckPolicy.NONE
                && state.nextDeliveries(sequence) >= config.maxDeliver();
        return isLast || order.needsRecordFirst(sequence);
    }

    /// @param reader who gets it, null when nobody can tell
    final void recordDelivery(long sequence, long nowTicks, @Nullable Reader reader, boolean sent) {
        int deliveries = state.nextDeliveries(sequence);
        if (state.entry(sequence) == null) {
            onTaken(sequence);
        } else if (deliveries > 1) {
            redeliveryCount++;
        }
        state.delivered(sequence, nowTicks, reader, sent);
        if (reader != null) {
            reader.delivered();
        }
        faults.onDelivered(sequence, deliveries, reader, nowTicks);
        note(Kind.DELIVERED, reader, sequence, deliveries, nowTicks);
        deliveredCount++;
        lastDeliveredTicks = nowTicks;
        lastActiveTicks = nowTicks;
    }

    private void maybeRecordAckLatency(long nanos) {
        if (lastActiveTicks - ackSampledTicks >= ACK_SAMPLE_INTERVAL_NANOS) {
            ackSampledTicks = lastActiveTicks;
            ackLatencyNanos.accept(nanos);
        }
    }

    /// Who reads from this consumer.
    final Reader reader(ClientIdentity client) {
        return readers.of(client, context.ticker());
    }

    public final Collection<Reader> readers() {
        return readers.all();
    }

    /// The NATS clients that count as its members. The database knows those of other protocols and of the SDKs.
    public final List<Reader> natsMembers() {
        return readers.all().isEmpty() ? List.of() : readers.presentNatsClients(readyReaders(), context.ticker());
    }

    /// Those that wait for a message.
    Set<Reader> readyReaders() {
        return Set.of();
    }

    final void note(Kind kind, @Nullable Reader reader, long sequence, int deliveries, long ticks) {
        stream.note(kind, name(), reader, sequence, deliveries, ticks);
    }

    /// Records that a pending message is returned to the group.
    final void noteNak(long sequence) {
        DeliveryState.Entry entry = state.entry(sequence);
        if (entry != null && !state.isWaitingAgain(sequence)) {
            note(Kind.NAKED, entry.reader, sequence, entry.deliveries, context.ticker());
        }
    }

    /// A client's word about a delivery.
    public void onAck(AckSubject subject, Message message, ClientIdentity from) {
        AckReply sent = AckReply.parse(message.payload());
        long sequence = subject.sequence();
        if (!(sent instanceof AckReply.Unknown) && !backlog.tryAdopt(sequence, message.subject())) {
            return;
        }
        AckReply reply = order.onReply(subject, sent);
        lastActiveTicks = context.ticker();
        // In stream order, nothing can be delivered before the read ends.
        boolean awaitsRead = messages.isPending() && order instanceof SequenceOrder;
        boolean mayFreeDelivery = !awaitsRead && (config.maxAckPending() > 0 || isAtRetryLimit());
        boolean known = isKnown(sequence);
        DeliveryState.Entry entry = state.entry(sequence);
        Reader reader = readers.of(from, lastActiveTicks);
        switch (reply) {
            case AckReply.Ack _, AckReply.AckAndNext _ -> {
                Disposition disposition =
                        reply instanceof AckReply.Ack(Disposition stated) ? stated : Disposition.ACKNOWLEDGED;
                if (disposition == Disposition.ACKNOWLEDGED) {
                    countAck(subject, message.subject(), entry, reader);
                } else if (entry != null) {
                    if (disposition == Disposition.FORWARDED) {
                        faults.onRejected(entry, reader, lastActiveTicks);
                    }
                    note(Kind.GIVEN_UP, reader, sequence, entry.deliveries, lastActiveTicks);
                }
                known = settle(subject, message.subject(), disposition);
            }
            case AckReply.Nak(long delay, boolean isDeparture) -> {
                faults.onNak(sequence, reader, delay, isDeparture, lastActiveTicks);
                if (entry != null) {
                    stream.advisories().naked(subject, message.subject());
                    note(Kind.NAKED, reader, sequence, entry.deliveries, lastActiveTicks);
                }
                state.retry(sequence, lastActiveTicks, context.leaderTimeNanos(), delay);
                mayFreeDelivery = true;
            }
            case AckReply.Release _ -> {
                if (entry != null) {
                    note(Kind.NAKED, reader, sequence, entry.deliveries, lastActiveTicks);
                }
                state.release(sequence);
                mayFreeDelivery = true;
            }
            case AckReply.InProgress _ -> {
                faults.onProgress(entry, reader, lastActiveTicks);
                state.extend(sequence, lastActiveTicks);
            }
            case AckReply.Terminate(String reason) -> {
                if (entry != null) {
                    faults.onRejected(entry, reader, lastActiveTicks);
                    stream.advisories().terminated(subject, message.subject(), reason);
                    note(Kind.GIVEN_UP, reader, sequence, entry.deliveries, lastActiveTicks);
                }
                known = giveUp(subject, message, reason);
                mayFreeDelivery = true;
            }
            case AckReply.Unknown _ -> {}
        }
        if (reply instanceof AckReply.AckAndNext(byte[] pull)) {
            onNext(message, pull, from);
        } else if (known && message.hasReply()) {
            String inbox = message.reply();
            recorder.flushThen(() -> router.deliver(inbox, Message.of(inbox, new byte[0])));
        }
        recorder.changed();
        if (mayFreeDelivery) {
            deliver();
        }
        wake();
    }

    /// @param entry null if the message is settled already
    private void countAck(AckSubject subject, String ackSubject, DeliveryState.@Nullable Entry entry, Reader reader) {
        long taken = faults.onAck(subject, entry, reader, lastActiveTicks);
        if (taken >= 0) {
            reader.acked(lastActiveTicks, taken);
        } else {
            reader.ackedAgain(lastActiveTicks);
        }
        if (entry != null) {
            long sinceLastDelivery = lastActiveTicks - entry.sentTicks;
            maybeRecordAckLatency(sinceLastDelivery);
            sample(subject, ackSubject, sinceLastDelivery);
            note(Kind.ACKED, reader, subject.sequence(), entry.deliveries, lastActiveTicks);
        }
    }

    private void sample(AckSubject subject, String ackSubject, long nanos) {
        if (samplePercent > 0 && ThreadLocalRandom.current().nextInt(100) < samplePercent) {
            stream.advisories().acked(subject, ackSubject, nanos);
        }
    }

    /// Whether this leader knows of a delivery of the message. One that is settled already stays so, whatever is said.
    private boolean isKnown(long sequence) {
        return sequence > 0 && (sequence <= state.deliveredStream() || state.isSettledAhead(sequence));
    }

    /// @return false when the answer means nothing here, and nobody must hear that it counted
    private boolean settle(AckSubject subject, String ackSubject, Disposition disposition) {
        long sequence = subject.sequence();
        int settled = 0;
        if (isKnown(sequence)) {
            if (!state.isUnsettled(sequence) && isKept(sequence)) {
                // Dispositions are applied first, so this one would replace an earlier ack in the same record.
                if (disposition != Disposition.ACKNOWLEDGED
                        && config.ackPolicy() == AckPolicy.EXPLICIT
                        && !recorder.draft().hasSettled(sequence)) {
                    recorder.setDisposition(sequence, disposition);
                }
                recorder.draft().settled(sequence);
            }
            settled = state.settle(sequence);
        } else if (wasDeliveredByAnother(sequence, ackSubject)) {
            settled = state.settleAhead(sequence);
            cursor.invalidate();
        } else {
            return false;
        }
        if (settled > 0) {
            if (config.ackPolicy() == AckPolicy.EXPLICIT) {
                recorder.setDisposition(sequence, disposition);
            }
            ackedCount += settled;
            lastAckedTicks = lastActiveTicks;
            if (config.direct()) {
                stream.takeOut(sequence);
            }
        }
        // Last, because it may send the record, which must include the disposition.
        backlog.passSettledAhead();
        return true;
    }

    /// Whether a stream that lets go of what is settled still has the message: it is past its last delivery, and a
    /// slow client has settled it after all.
    private boolean isKept(long sequence) {
        return partition.config().retention() != Retention.LIMITS && partition.has(sequence);
    }

    /// Whether an earlier leader delivered this message and was gone before it recorded that.
    ///
    /// The answer must name the message's time, which only those know who got it, and the message must be younger
    /// than the consumer: an older one may have been delivered by a removed consumer of the same name. A mirror's
    /// times are those of its origin and tell nothing.
    final boolean wasDeliveredByAnother(long sequence, String ackSubject) {
        if (!recorder.isReplicated()
                || config.ackPolicy() == AckPolicy.NONE
                || partition.config().mirror() != null) {
            return false;
        }
        long time = AckSubject.timeNanosOf(ackSubject);
        return time > createdNanos && partition.timeOf(sequence, config.selection()) == time;
    }

    /// SDKs tell the reason in a message of its own just after the `+TERM`; who waits for an answer does not wait for
    /// that, and clients of streams that are no stations know nothing of it.
    ///
    /// @return false when the answer means nothing here
    private boolean giveUp(AckSubject subject, Message message, String reason) {
        long sequence = subject.sequence();
        if (config.ackPolicy() == AckPolicy.ALL && isReplicated() && state.entry(sequence) != null) {
            // As in nats-server, it acknowledges the earlier messages.
            ackedCount += state.settle(sequence - 1);
            return state.giveUp(sequence, reason);
        }
        if (config.ackPolicy() != AckPolicy.EXPLICIT || !stream.keepsGivenUp()) {
            return settle(subject, message.subject(), Disposition.DISCARDED);
        }
        if (!isKnown(sequence)) {
            // An earlier leader delivered it: it comes again, and becomes a dead letter when it is given up then.
            return false;
        }
        if (partition.config().keepsDeadLetters()) {
            return state.giveUp(sequence, reason)
                    || awaitsDeadLetter(sequence)
                    || settle(subject, message.subject(), Disposition.DISCARDED);
        }
        if (message.hasReply() || !reason.isEmpty()) {
            state.giveUp(sequence, reason);
        } else {
            state.giveUpSoon(sequence, lastActiveTicks + REASON_NANOS);
        }
        return true;
    }

    /// Whether the message's dead letter is not recorded yet, or holds its key. Settling would lose the one or release
    /// the other.
    private boolean awaitsDeadLetter(long sequence) {
        ConsumerView replicated = isReplicated() ? partition.consumer(name()) : null;
        return replicated != null
                && (replicated.needs(sequence) || replicated.heldKeys().containsKey(sequence));
    }

    abstract void onNext(Message ack, byte[] pull, ClientIdentity from);

    /// Ends these deliveries because the consumer is to stand elsewhere: what they would put on record from now
    /// on belongs to its old place. All that was settled until now is recorded first.
    public final void retire(Runnable then) {
        retire(then, _ -> {});
    }

    /// @param failed is called instead of `then` if the progress is refused or the consumer is closed first
    public final void retire(Runnable then, OutcomeHandler failed) {
        retired = true;
        recorder.flushThen(
                () -> {
                    recorder.close(STOPPED);
                    then.run();
                },
                failed);
    }

    /// As [#retire], but waiting pulls and the pin pass to the deliveries that follow the reset.
    public final void retireForRestart(Runnable then) {
        retireForRestart(then, _ -> {});
    }

    public final void retireForRestart(Runnable then, OutcomeHandler failed) {
        restarting = true;
        retire(then, failed);
    }

    final boolean isRestarting() {
        return restarting;
    }

    /// A client gave its reason for giving a message up, with or just after the `+TERM`.
    ///
    /// @return whether it became a dead letter here
    public final boolean onDeadLetter(long sequence, String reason) {
        boolean known = state.giveUp(sequence, reason);
        recorder.changed();
        return known;
    }

    /// These messages were copied to an offline session's backlog, so they are not delivered any more.
    public final void onSaved(List<Long> sequences) {
        for (long sequence : sequences) {
            boolean isAhead = !isKnown(sequence) && partition.has(sequence);
            if ((isAhead ? state.settleAhead(sequence) : state.settle(sequence)) > 0) {
                recorder.setDisposition(sequence, Disposition.SAVED);
            }
        }
        cursor.invalidate();
        backlog.passSettledAhead();
        recorder.changed();
    }

    /// A dead letter of this consumer found no room in the group's outbox.
    public final void onOutboxFull(long sequence, int deliveries, String reason) {
        postponed.add(new Exhausted(sequence, deliveries, reason));
    }

    /// Arms the timer for whatever comes first.
    public final void wake() {
        long due = Math.min(Math.min(state.nextDue(), nextDue()), Math.min(inactiveAt(), pauseEndsAt()));
        if (due >= timerTicks || closed) {
            return;
        }
        if (timer != null) {
            timer.cancel();
        }
        timerTicks = due;
        timer = context.schedule(Math.max(0, due - context.ticker()), this::onTimer);
    }

    private void onTimer() {
        timer = null;
        timerTicks = Long.MAX_VALUE;
        if (closed) {
            return;
        }
        long now = context.ticker();
        // A pull client need not pull while it processes messages. A push client stays subscribed.
        boolean inWork = config.deliverSubject().isEmpty() && state.inWork() > 0;
        state.expire(now, context.leaderTimeNanos());
        onTick(now);
        if (inWork || isAttended()) {
            lastActiveTicks = now;
        }
        if (inactiveAt() <= now) {
            stream.onInactive(this);
            return;
        }
        deliver();
        recorder.changed();
        wake();
    }

    private long pauseEndsAt() {
        long left = pauseLeftNanos();
        return left == 0 ? Long.MAX_VALUE : context.ticker() + Math.min(left, PAUSE_RECHECK_NANOS);
    }

    private long inactiveAt() {
        long threshold = config.inactiveThresholdNanos();
        return threshold == 0
                ? Long.MAX_VALUE
                : Math.max(keptUntilTicks, lastActiveTicks + Math.min(threshold, Long.MAX_VALUE / 2));
    }

    /// This leader has taken it over, so it is not inactive until its client has had time to return.
    final void awaitReconnect() {
        keptUntilTicks = context.ticker() + RECONNECT_NANOS;
    }

    final void touch() {
        lastActiveTicks = context.ticker();
    }

    final void close(CloseReason reason) {
        if (!closed) {
            closed = true;
            if (timer != null) {
                timer.cancel();
            }
            recorder.close(reason == CloseReason.DELETED ? NOT_FOUND : STOPPED);
            postponed.close();
            backpressure.close();
            messages.close();
            order.close();
            onClosed(reason);
        }
    }

    final boolean isClosed() {
        return closed;
    }

    public final ConsumerConfig config() {
        return config;
    }

    public final PartitionView partition() {
        return partition;
    }

    /// What was delivered and is not settled.
    public final DeliveryState state() {
        return state;
    }

    /// Proposes the unrecorded progress now, ahead of any later command.
    public void flushProgress() {
        recorder.flushThen(() -> {});
    }

    /// Messages that this consumer has never delivered.
    public long undelivered() {
        return backlog.estimate() - state.settledAhead(partition::has);
    }

    /// The messages that are neither [#undelivered] nor settled.
    public long inFlight() {
        return state.ackPending();
    }

    /// How many of the [#undelivered] messages lie at or below the delivered mark.
    public long passedOver() {
        return backlog.passedOver();
    }

    /// A copy of those that [#passedOver] counts.
    public SequenceSet passedOverSequences() {
        return backlog.passedOverSequences();
    }

    /// The highest stream sequence with everything at or below it settled.
    public long ackFloorStream() {
        return Math.min(state.ackFloorStream(), backlog.oldestPassedOver() - 1);
    }

    /// Whether a message of the replicated backlog has been delivered.
    public boolean isInFlight(long sequence) {
        return state.isUnsettled(sequence) || state.isSettledAhead(sequence) || isSettled(sequence);
    }

    /// Whether the message was delivered and will not be delivered again.
    public boolean isSettled(long sequence) {
        return sequence <= state.deliveredStream()
                && !state.isUnsettled(sequence)
                && !waitingMessages().contains(sequence);
    }

    /// False for one that lives on the leader only.
    public final boolean isReplicated() {
        return recorder.isReplicated();
    }

    public final String name() {
        return config.name();
    }

    public final long createdNanos() {
        return createdNanos;
    }

    public final long deliveredCount() {
        return deliveredCount;
    }

    /// Deliveries by this leader that were not the first of their message. Unlike [DeliveryState#redelivered], it does
    /// not decrease when a message is acknowledged.
    public final long redeliveryCount() {
        return redeliveryCount;
    }

    public final long ackedCount() {
        return ackedCount;
    }

    /// Since the last pull or ack. What came before this leader opened the consumer is unknown, so that counts as use.
    public final long unusedNanos() {
        long now = context.ticker();
        return readers().stream()
                .flatMapToLong(reader -> LongStream.of(reader.lastPull(), reader.lastAck()))
                .filter(ticks -> ticks != 0)
                .map(ticks -> now - ticks)
                .reduce(now - openedTicks, Math::min);
    }

    /// 0 when this leader has delivered nothing.
    public final long lastDeliveredNanos() {
        return deliveredCount == 0 ? 0 : timeOf(lastDeliveredTicks);
    }

    public final long lastAckedNanos() {
        return ackedCount == 0 ? 0 : timeOf(lastAckedTicks);
    }

    /// The clock of group time costs too much to be read for each message.
    private long timeOf(long ticks) {
        return context.leaderTimeNanos() - (context.ticker() - ticks);
    }
}
