package dev.stationmaster.engine.delivery;

import dev.stationmaster.engine.contract.DeliveryEvents.Kind;
import dev.stationmaster.engine.partition.PartitionView;
import dev.stationmaster.engine.partition.StoredMessage;
import dev.stationmaster.engine.sequence.SequenceSet;
import org.jspecify.annotations.Nullable;

/// The undelivered messages of a consumer that is not a queue: those ahead of its cursor, and those below its delivered
/// mark that an [OrderByKey] has passed over. For the replicas, the latter are pending. Confined to the group loop.
final class StreamBacklog implements WaitingMessages {
    private final ConsumerDelivery consumer;
    private final PartitionView partition;
    private final DeliveryState state;
    private final ConsumerCursor cursor;
    private final SequenceSet passedOver;

    /// An earlier leader may have delivered the messages up to here.
    private final long inheritedThrough;

    private final long takeoverTicks;
    private long removalsSeen;

    /// @param inherited the pending messages that are not in the [DeliveryState]
    StreamBacklog(ConsumerDelivery consumer, SequenceSet inherited) {
        this.consumer = consumer;
        this.partition = consumer.partition;
        this.state = consumer.state;
        this.cursor = consumer.cursor;
        this.passedOver = inherited;
        this.inheritedThrough = inherited.isEmpty() ? 0 : state.deliveredStream();
        this.takeoverTicks = consumer.context.ticker();
        this.removalsSeen = partition.removals().count();
    }

    /// The oldest message, or null.
    @Nullable
    StoredMessage first() {
        while (!passedOver.isEmpty()) {
            StoredMessage message = loadWaiting(passedOver.first());
            if (message != null) {
                return message;
            }
        }
        passSettledAhead();
        return cursor.next(consumer.messages);
    }

    /// Moves past the messages that were settled before they could be delivered here, also if retention has removed
    /// them since.
    void passSettledAhead() {
        for (long first = state.firstSettledAhead(); first != 0; first = state.firstSettledAhead()) {
            long next = cursor.nextSequence();
            if (state.isSettledAhead(next)) {
                cursor.onDelivered(next);
                state.skipTo(next);
            } else if ((next == 0 || first < next) && !partition.has(first)) {
                state.skipTo(first);
            } else {
                return;
            }
            consumer.recorder.changed();
            // Otherwise the delivery record would have a gap that nothing explains.
            consumer.note(Kind.MOVED, null, 0, 0, consumer.context.ticker());
        }
    }

    @Override
    public long nextFrom(long sequence) {
        long next = passedOver.next(sequence);
        if (next != 0) {
            return next;
        }
        passSettledAhead();
        return cursor.nextSequence();
    }

    @Override
    public void passOver(long sequence, boolean isFirstOfKey) {
        if (sequence > state.deliveredStream()) {
            followRemovals();
            cursor.onDelivered(sequence);
            state.skipTo(sequence);
            passedOver.add(sequence);
        } else if (isFirstOfKey && sequence <= inheritedThrough && passedOver.remove(sequence)) {
            state.presumeDelivered(sequence, takeoverTicks);
        }
    }

    /// A client has replied to a delivery. If the message was passed over, it becomes pending.
    ///
    /// @return false if the reply cannot belong to a delivery of this consumer
    boolean tryAdopt(long sequence, String ackSubject) {
        if (!contains(sequence)) {
            return true;
        }
        if (sequence > inheritedThrough && !consumer.wasDeliveredByAnother(sequence, ackSubject)) {
            return false;
        }
        passedOver.remove(sequence);
        state.adopt(sequence, consumer.context.ticker());
        return true;
    }

    @Override
    public boolean contains(long sequence) {
        return !passedOver.isEmpty() && passedOver.contains(sequence);
    }

    @Override
    public @Nullable StoredMessage loadWaiting(long sequence) {
        StoredMessage message = consumer.messages.load(sequence);
        if (message == null) {
            passedOver.remove(sequence);
            state.drop(sequence);
        }
        return message;
    }

    /// The message is delivered or skipped. Called before the delivered mark moves.
    void take(long sequence) {
        if (sequence > state.deliveredStream()) {
            cursor.onDelivered(sequence);
        } else {
            passedOver.remove(sequence);
        }
    }

    /// Includes the messages that were settled ahead.
    @Override
    public long estimate() {
        return cursor.undelivered() + passedOver();
    }

    long passedOver() {
        if (passedOver.isEmpty()) {
            return 0;
        }
        followRemovals();
        return passedOver.count();
    }

    SequenceSet passedOverSequences() {
        followRemovals();
        SequenceSet copy = new SequenceSet();
        passedOver.forEach(copy::add);
        return copy;
    }

    /// The lowest message that was passed over; [Long#MAX_VALUE] for none.
    long oldestPassedOver() {
        return passedOver() == 0 ? Long.MAX_VALUE : passedOver.first();
    }

    private void followRemovals() {
        long seen = removalsSeen;
        removalsSeen = partition.removals().count();
        if (seen == removalsSeen || passedOver.isEmpty()) {
            return;
        }
        boolean isComplete = partition.removals().since(seen, (sequence, subject) -> {
            if (subject == null) {
                removeAbsent(sequence);
            } else {
                passedOver.remove(sequence);
            }
        });
        if (!isComplete) {
            removeAbsent(Long.MAX_VALUE);
        }
    }

    private void removeAbsent(long through) {
        for (long at = passedOver.first(); at != 0 && at <= through; at = passedOver.next(at + 1)) {
            if (!partition.has(at)) {
                passedOver.remove(at);
            }
        }
    }

    @Override
    public boolean isReclaimedAfterFailover() {
        return false;
    }
}
