package dev.stationmaster.engine.partition;

import dev.stationmaster.engine.consumer.ConsumerLedger;
import dev.stationmaster.engine.consumer.ConsumerState;
import dev.stationmaster.engine.consumer.Resends;
import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.message.Disposition;
import dev.stationmaster.engine.message.RemovalCause;
import dev.stationmaster.engine.message.ReplayTicket;
import dev.stationmaster.engine.message.ResentCopies;
import dev.stationmaster.engine.sequence.SequenceSet;
import dev.stationmaster.engine.stream.AppendResult;
import dev.stationmaster.engine.stream.StreamState;

/// Stores replayed messages, and follows [ResentCopies] until their consumers have finished them
/// (architecture.md#resends). Runs inside [Partition#change]. Confined to the group loop.
record ResendCommands(StreamState stream, StreamFiles files, ConsumerTable consumers, Backlogs backlogs) {
    /// A copy of a message that its consumer has yet to finish is a duplicate of that message.
    AppendResult append(ReplayTicket ticket, String subject, byte[] headers, byte[] payload, long timeNanos) {
        if (stream.config().mirror() != null) {
            return new AppendResult.Refused(JetStreamErrors.BAD_REQUEST.about(
                    "a mirror has the sequences of its origin, and cannot store a resent message"));
        }
        if (!ResentCopies.isCopy(subject)) {
            return stream.appendReplayed(ticket, subject, headers, payload, () -> 0, timeNanos);
        }
        ConsumerEntry consumer = consumers.find(ResentCopies.consumerOf(subject));
        ConsumerLedger ledger = consumer == null ? null : consumer.ledger();
        if (consumer == null || ledger == null || ledger.dispositions() == null) {
            return new AppendResult.Refused(JetStreamErrors.CONSUMER_NOT_FOUND);
        }
        if (!consumer.needs(stream.lastSequence() + 1)) {
            return new AppendResult.Refused(
                    JetStreamErrors.BAD_REQUEST.about("the consumer was reset to beyond the end of its stream"));
        }
        long origin = ticket.origin();
        AppendResult result = stream.appendReplayed(
                ticket, subject, headers, payload, () -> isWaiting(consumer, origin) ? origin : 0, timeNanos);
        if (origin != 0 && result instanceof AppendResult.Stored(long copy) && stream.has(copy)) {
            consumer.state().addResend(copy, origin);
        }
        return result;
    }

    private boolean isWaiting(ConsumerEntry consumer, long origin) {
        Resends resends = consumer.resends();
        return origin != 0 && ((resends != null && resends.covers(origin)) || backlogs.contains(consumer, origin));
    }

    boolean hasCopies(ConsumerEntry consumer) {
        return stream.hasCopies() && stream.countOf(consumer.copySubject()) > 0;
    }

    /// The consumer has settled this message or made it a dead letter. If it is a copy, that ends the dead letter
    /// of its origin.
    void onFinished(ConsumerEntry consumer, long sequence) {
        ConsumerState state = consumer.state();
        Resends resends = state.resends();
        ConsumerLedger ledger = state.ledger();
        long origin = resends == null ? 0 : resends.close(sequence);
        if (resends == null || ledger == null || origin == 0) {
            return;
        }
        Disposition ofCopy = state.disposition(sequence);
        if (ofCopy == Disposition.EXPIRED || ofCopy == Disposition.DISCARDED || ofCopy == Disposition.REMOVED) {
            return;
        }
        resends.addFinished(origin);
        ledger.resolveDeadLetters(
                origin, origin, ofCopy == Disposition.ACKNOWLEDGED ? Disposition.RESENT : Disposition.REPUBLISHED);
        state.releaseKey(origin);
    }

    /// The dead letters of these messages are resolved or new, so no earlier copy may delete them.
    void forgetFinished(ConsumerEntry consumer, long first, long last) {
        Resends resends = consumer.resends();
        if (resends != null) {
            resends.removeFinished(first, last);
        }
    }

    /// Removes the message if it is a copy for this consumer, whatever the stream's retention.
    void removeIfCopy(ConsumerEntry consumer, long sequence) {
        if (hasCopies(consumer)
                && stream.has(sequence)
                && files.subject(sequence).equals(consumer.copySubject())) {
            stream.remove(sequence, RemovalCause.CONSUMED);
        }
    }

    /// Removes the copies that a reset has put behind the consumer.
    void removeSkippedCopies(ConsumerEntry consumer) {
        if (hasCopies(consumer)) {
            SequenceSet copies = new SequenceSet();
            String subject = consumer.copySubject();
            files.log().visit(stream.firstOf(subject), stream.lastOf(subject), subject::equals, sequence -> {
                if (stream.has(sequence) && !consumer.needs(sequence)) {
                    copies.add(sequence);
                }
                return true;
            });
            copies.forEach(sequence -> stream.remove(sequence, RemovalCause.CONSUMED));
        }
    }

    /// A later consumer of the same name must not get the copies of a deleted one. A sealed stream keeps them: a
    /// restore deletes an existing consumer to put the archived one in its place.
    void removeCopies(ConsumerEntry deleted) {
        while (!stream.config().sealed() && hasCopies(deleted)) {
            stream.remove(stream.firstOf(deleted.copySubject()), RemovalCause.CONSUMED);
        }
    }
}
