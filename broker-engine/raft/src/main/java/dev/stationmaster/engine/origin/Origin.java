package dev.stationmaster.engine.origin;

import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.replication.CommandCodec;
import dev.stationmaster.engine.replication.CommandLimits;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.OutcomeCodec;
import dev.stationmaster.engine.replication.OutcomeHandler;
import dev.stationmaster.engine.replication.PartitionCommand;
import dev.stationmaster.engine.time.WallClock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// This node as a sender of commands to one group (architecture.md#origins): gathers commands into numbered
/// batches, sends them in
/// order to whoever leads, resends what is unanswered, and answers every command within 4.5 s. Large commands and
/// those behind them first wait in the [UploadQueue], for as long as it makes progress.
///
/// ```
/// propose → [ open | full … ] → sealed: numbered, sent or to be sent → answered
///            under the lock      confined to the pump
/// ```
/// Commands come from any thread; everything else, the handlers too, runs on the [OriginPump], or holds its lock.
public final class Origin {
    private static final Logger LOG = LoggerFactory.getLogger(Origin.class);

    private static final long ANSWER_NANOS = TimeUnit.MILLISECONDS.toNanos(4300);
    private static final long LEADERLESS_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final long RESEND_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long NO_LINK_RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private static final Outcome REFUSED =
            new Outcome.Refused(JetStreamErrors.JETSTREAM_SYSTEM_TEMPORARILY_UNAVAILABLE);

    /// Takes a batch towards a node; false when it cannot be reached now.
    public interface Sender {
        boolean send(int node, Batch batch);
    }

    private static final class Sealed {
        final List<OutcomeHandler> handlers;
        final long firstOfferedTicks;
        Batch batch;
        boolean sent;
        boolean everSent;
        long sentTicks;

        Sealed(Batch batch, List<OutcomeHandler> handlers, long firstOfferedTicks) {
            this.batch = batch;
            this.handlers = handlers;
            this.firstOfferedTicks = firstOfferedTicks;
        }

        int bytes() {
            return batch.bytes();
        }
    }

    private record Oversized(OutcomeHandler handler, Outcome refusal) {}

    private final GroupId group;
    private final int node;
    private final BatchWindow window;
    private final IntSupplier leader;
    private final Sender sender;
    private final LongSupplier ticker;
    private final WallClock wallClock;
    private final AtomicLong waitingBytes;
    private final Runnable wake;
    private final LongConsumer latencyNanos;

    /// Refused commands whose handlers the pump has yet to call.
    private final Queue<Oversized> oversized = new ConcurrentLinkedQueue<>();

    private final Object lock = new Object();
    private final UploadQueue uploads;
    private BatchBuilder open = new BatchBuilder();
    private final ArrayDeque<BatchBuilder> full = new ArrayDeque<>();
    private @Nullable BatchBuilder emptied;
    private long gatheredBytes;

    /// The pump is woken when [#gatheredBytes] reaches this. Below it, the response to a batch in flight wakes it.
    private long bytesRequired = 1;

    private volatile boolean isClosed;

    // Confined to the pump.
    private final ArrayDeque<Sealed> sealed = new ArrayDeque<>();
    private long session;
    private long nextNumber = 1;
    private long acknowledgedUpTo;
    private int lastLeader;
    private long leaderLostTicks;
    private long notBeforeTicks;
    /// The commands that were applied since the origin was last empty.
    private long burstCommands;
    /// Whether the last burst was one command, as from a publisher that waits for each ack.
    private boolean isSequential;

    /// @param leader node that leads the group, 0 for none
    /// @param wallClock numbers the sessions
    /// @param waitingBytes of all origins of the node; what waits here is in it
    /// @param wake makes the pump run soon
    /// @param latencyNanos receives, for each applied batch, how long its oldest command waited
    public Origin(
            GroupId group,
            int node,
            IntSupplier leader,
            Sender sender,
            LongSupplier ticker,
            WallClock wallClock,
            AtomicLong waitingBytes,
            Runnable wake,
            LongConsumer latencyNanos) {
        this.group = group;
        this.node = node;
        this.window = new BatchWindow(group, node);
        this.leader = leader;
        this.sender = sender;
        this.ticker = ticker;
        this.wallClock = wallClock;
        this.waitingBytes = waitingBytes;
        this.wake = wake;
        this.latencyNanos = latencyNanos;
        this.uploads = new UploadQueue(
                this::add,
                ticker,
                waitingBytes,
                outcome -> outcome instanceof Outcome.Unknown || outcome.equals(REFUSED));
        this.leaderLostTicks = ticker.getAsLong();
        this.notBeforeTicks = leaderLostTicks;
        this.session = newSession(0);
    }

    /// Takes a command, in the order of the calls for its stream. One that no log entry can hold is refused alone.
    ///
    /// @param lasting whether it must outlive a power cut
    public void propose(PartitionCommand command, boolean lasting, OutcomeHandler handler) {
        boolean wanted;
        synchronized (lock) {
            wanted = !uploads.tryHold(command, lasting, handler) && add(command, lasting, handler, ticker.getAsLong());
        }
        if (wanted) {
            wake.run();
        }
    }

    /// Takes the parts of a large command. No other command for its stream comes between them.
    public void proposeAll(List<PartitionCommand> commands, OutcomeHandler handlerOfLast) {
        synchronized (lock) {
            uploads.add(commands, handlerOfLast);
        }
        wake.run();
    }

    public void proposeRaw(byte[] command, OutcomeHandler handler) {
        synchronized (lock) {
            addEncoded(command, new byte[0], true, handler, ticker.getAsLong());
        }
        wake.run();
    }

    /// @return whether the pump must look
    private boolean add(PartitionCommand command, boolean lasting, OutcomeHandler handler, long offeredTicks) {
        byte[] payload = CommandCodec.payload(command);
        int headerBytes = CommandCodec.headerLength(command);
        if (headerBytes < 0 || headerBytes + payload.length > CommandLimits.BYTES_MAX) {
            return addEncoded(CommandCodec.header(command), payload, lasting, handler, offeredTicks);
        }
        begin(headerBytes + payload.length);
        open.add(command, handler, offeredTicks);
        return end(lasting);
    }

    private boolean addEncoded(
            byte[] header, byte[] payload, boolean lasting, OutcomeHandler handler, long offeredTicks) {
        int bytes = header.length + payload.length;
        if (bytes > CommandLimits.BYTES_MAX) {
            oversized.add(new Oversized(handler, CommandLimits.refusal(header, bytes)));
            return true;
        }
        begin(bytes);
        open.addRaw(header, payload, handler, offeredTicks);
        return end(lasting);
    }

    private long bytesBefore;

    private void begin(int bytes) {
        if (!open.isEmpty() && open.bytes() + bytes > window.batchBytes(uploads.hasInFlight())) {
            closeOpen();
        }
        bytesBefore = open.bytes();
    }

    /// @return whether the pump can now send a batch
    private boolean end(boolean lasting) {
        if (lasting) {
            open.markLasting();
        }
        int bytes = open.bytes();
        long more = bytes - bytesBefore;
        waitingBytes.addAndGet(more);
        long before = gatheredBytes;
        gatheredBytes += more;
        if (bytes >= window.batchBytes(uploads.hasInFlight())) {
            closeOpen();
        }
        return before < bytesRequired && gatheredBytes >= bytesRequired;
    }

    private void closeOpen() {
        full.add(open);
        BatchBuilder again = emptied;
        open = again == null ? new BatchBuilder() : again;
        emptied = null;
    }

    // The pump's side.

    /// Does what can be done now.
    ///
    /// @return when to come back at the latest, by the ticker
    long pump(long now) {
        int current = watchLeader(now);
        giveUpLate(now);
        if (current == 0 && now - leaderLostTicks >= LEADERLESS_NANOS) {
            refuseWaiting();
        }
        synchronized (lock) {
            uploads.release();
        }
        refuseOversized();
        seal();
        if (current != 0 && now - notBeforeTicks >= 0) {
            send(current, now);
        }
        return deadline(now, current);
    }

    /// Sends the next command of a sequential publisher, between two turns of the pump. The first command of a burst
    /// would take an fsync for itself, so bursts are left to the pump, which finds more of them. Calls no handler.
    ///
    /// @return false if the pump must run
    boolean trySendNow(long now) {
        if (!isSequential
                || !sealed.isEmpty()
                || !oversized.isEmpty()
                || now - notBeforeTicks < 0
                || lastLeader == 0
                || leader.getAsInt() != lastLeader) {
            return false;
        }
        seal();
        send(lastLeader, now);
        return !sealed.isEmpty() && sealed.getLast().sent;
    }

    private void countBurst(int applied) {
        burstCommands += applied;
        synchronized (lock) {
            boolean hasEnded = sealed.isEmpty() && gatheredBytes == 0;
            isSequential = hasEnded && burstCommands == 1;
            if (hasEnded) {
                burstCommands = 0;
            }
        }
    }

    private void refuseOversized() {
        for (Oversized one = oversized.poll(); one != null; one = oversized.poll()) {
            answer(List.of(one.handler()), one.refusal(), null);
        }
    }

    private int watchLeader(long now) {
        int current = leader.getAsInt();
        if (current != lastLeader) {
            if (current == 0) {
                leaderLostTicks = now;
            }
            lastLeader = current;
            markUnsent();
            notBeforeTicks = now;
        }
        return current;
    }

    private void giveUpLate(long now) {
        Sealed oldest = sealed.peekFirst();
        if (oldest != null && now - oldest.firstOfferedTicks >= ANSWER_NANOS) {
            LOG.debug("[group {}] Timed out waiting for the response to batch {}", group, oldest.batch.number());
            giveUp("timed out waiting for the Raft group's leader");
            return;
        }
        long firstOffered = oldestGathered();
        if (sealed.isEmpty() && firstOffered != Long.MIN_VALUE && now - firstOffered >= ANSWER_NANOS) {
            refuseWaiting();
        }
    }

    private long oldestGathered() {
        synchronized (lock) {
            if (!full.isEmpty()) {
                return full.peekFirst().firstOfferedTicks();
            }
            return open.isEmpty() ? Long.MIN_VALUE : open.firstOfferedTicks();
        }
    }

    /// Ends the session: what was sent in it may have happened or not; what was never sent goes on in a new one.
    private void giveUp(String reason) {
        List<Sealed> unknown = new ArrayList<>();
        Iterator<Sealed> each = sealed.iterator();
        while (each.hasNext()) {
            Sealed one = each.next();
            if (one.everSent) {
                each.remove();
                unknown.add(one);
            }
        }
        beginSession(newSession(session));
        Outcome outcome = new Outcome.Unknown(true, reason);
        unknown.forEach(one -> answerAll(one, outcome));
    }

    private void refuseWaiting() {
        if (sealed.stream().anyMatch(one -> one.everSent)) {
            giveUp("the Raft group has no leader");
        }
        List<Sealed> refused = new ArrayList<>(sealed);
        sealed.clear();
        synchronized (lock) {
            takeGathered(refused);
        }
        if (!refused.isEmpty()) {
            // Numbers were used up for batches that the group never sees. With none refused the session goes on: a
            // number that it saw must not come again.
            beginSession(newSession(session));
        }
        refused.forEach(one -> answerAll(one, REFUSED));
    }

    private void seal() {
        while (true) {
            synchronized (lock) {
                // The parts of an upload have a window of their own.
                bytesRequired = window.bytesRequired(sealed.size(), uploads.hasInFlight() ? 0 : bytesInFlight());
                if (gatheredBytes < bytesRequired) {
                    return;
                }
                BatchBuilder next = full.isEmpty() ? open : full.peekFirst();
                gatheredBytes -= next.bytes();
                sealed.add(take(next, nextNumber++));
                if (next != open) {
                    full.poll();
                    emptied = next;
                }
            }
        }
    }

    private long bytesInFlight() {
        long bytes = 0;
        for (Sealed one : sealed) {
            bytes += one.bytes();
        }
        return bytes;
    }

    private Sealed take(BatchBuilder builder, long number) {
        long firstOffered = builder.firstOfferedTicks();
        List<OutcomeHandler> handlers = builder.takeHandlers();
        Batch batch = builder.build(group, node, session, number, acknowledgedUpTo, handlers.size());
        return new Sealed(batch, handlers, firstOffered);
    }

    private void send(int current, long now) {
        Sealed oldest = sealed.peekFirst();
        if (oldest != null && oldest.sent && now - oldest.sentTicks >= RESEND_NANOS) {
            markUnsent();
        }
        for (Sealed one : sealed) {
            if (one.sent) {
                continue;
            }
            if (!sender.send(current, one.batch)) {
                notBeforeTicks = now + NO_LINK_RETRY_NANOS;
                return;
            }
            one.sent = true;
            one.everSent = true;
            one.sentTicks = now;
        }
    }

    private long deadline(long now, int current) {
        Sealed oldest = sealed.peekFirst();
        long firstOffered = oldest != null ? oldest.firstOfferedTicks : oldestGathered();
        if (firstOffered == Long.MIN_VALUE) {
            return Long.MAX_VALUE;
        }
        long at = firstOffered + ANSWER_NANOS;
        if (current == 0) {
            return Math.min(at, Math.max(now + RETRY_NANOS, leaderLostTicks + LEADERLESS_NANOS));
        }
        if (oldest == null) {
            return at;
        }
        // Batches are sent in order.
        if (!sealed.getLast().sent) {
            return Math.min(at, Math.max(now + RETRY_NANOS, notBeforeTicks));
        }
        return Math.min(at, oldest.sentTicks + RESEND_NANOS);
    }

    /// How long the oldest command waits while a leader is known; 0 when none waits or nobody leads. On the pump.
    public long oldestAge(long now) {
        if (lastLeader == 0) {
            return 0;
        }
        Sealed oldest = sealed.peekFirst();
        long firstOffered = oldest != null ? oldest.firstOfferedTicks : oldestGathered();
        return firstOffered == Long.MIN_VALUE ? 0 : now - firstOffered;
    }

    /// A reply for this group arrived.
    public void onReply(BatchReply reply, long now) {
        if (reply.session() != session) {
            return;
        }
        switch (reply.kind()) {
            case APPLIED -> onApplied(reply, now);
            case NOT_LEADER, BUSY -> retryLater(now);
            case OUT_OF_ORDER -> onOutOfOrder(reply, now);
            case SESSION_ENDED -> {
                // Only an earlier life of this node, by a faster clock, had a higher session: nothing of ours was
                // taken.
                LOG.info("[group {}] Publish session {} was superseded by session {}", group, session, reply.value());
                beginSession(newSession(reply.value()));
            }
        }
    }

    private void onApplied(BatchReply reply, long now) {
        if (reply.outcomes().length == 0) {
            onForgotten(reply);
            return;
        }
        Iterator<Sealed> each = sealed.iterator();
        while (each.hasNext()) {
            Sealed one = each.next();
            if (one.batch.number() == reply.number()) {
                each.remove();
                Sealed oldest = sealed.peekFirst();
                acknowledgedUpTo = oldest == null ? nextNumber - 1 : oldest.batch.number() - 1;
                if (oldest != null && oldest.batch.number() == reply.number() + 1) {
                    // It was queued behind this one. A resend would only add to what a slow link has to carry.
                    oldest.sentTicks = now;
                }
                latencyNanos.accept(now - one.firstOfferedTicks);
                countBurst(one.handlers.size());
                answerApplied(one, reply.outcomes());
                return;
            }
        }
    }

    /// The group took another batch under this number, or has forgotten its outcomes. Of a batch that is answered
    /// already this is the usual reply to its second copy; of one that waits nobody can say what became of it.
    private void onForgotten(BatchReply reply) {
        if (sealed.stream().anyMatch(one -> one.batch.number() == reply.number())) {
            LOG.warn(
                    "[group {}] The result of batch {} of publish session {} is unknown",
                    group,
                    reply.number(),
                    session);
            giveUp("the Raft group no longer has the result of the request");
        }
    }

    private void onOutOfOrder(BatchReply reply, long now) {
        Sealed oldest = sealed.peekFirst();
        if (oldest != null && reply.value() < oldest.batch.number()) {
            // The group has forgotten what it answered before; only a group made anew does.
            giveUp("this node's publish session has expired");
        } else {
            retryLater(now);
        }
    }

    private void retryLater(long now) {
        markUnsent();
        notBeforeTicks = now + RETRY_NANOS;
    }

    /// The way to the leader is new, or nobody leads: all that is unanswered is sent again.
    public void resend(long now) {
        markUnsent();
        notBeforeTicks = now;
    }

    /// Whether nothing is sent any more. From any thread.
    boolean isClosed() {
        return isClosed;
    }

    /// Fails the commands that wait. A later command wakes the pump, which must call this again.
    void close(String reason) {
        isClosed = true;
        isSequential = false;
        List<Sealed> left = new ArrayList<>(sealed);
        sealed.clear();
        synchronized (lock) {
            uploads.releaseAll();
            takeGathered(left);
            bytesRequired = 1;
        }
        refuseOversized();
        left.forEach(one -> answerAll(one, new Outcome.Unknown(one.everSent, reason)));
    }

    /// Moves the commands that are in no batch yet to `target`. Requires the lock.
    private void takeGathered(List<Sealed> target) {
        full.add(open);
        open = new BatchBuilder();
        while (!full.isEmpty()) {
            BatchBuilder builder = full.poll();
            if (!builder.isEmpty()) {
                target.add(take(builder, 0));
            }
        }
        gatheredBytes = 0;
    }

    private void markUnsent() {
        sealed.forEach(one -> one.sent = false);
    }

    /// Numbers what is left anew, from 1. Nothing else may: a number stands for one batch of its session.
    private void beginSession(long id) {
        session = id;
        nextNumber = 1;
        acknowledgedUpTo = 0;
        for (Sealed one : sealed) {
            Batch old = one.batch;
            one.batch = new Batch(
                    group, node, session, nextNumber++, 0, old.count(), old.lasting(), old.commands(), old.payloads());
            one.sent = false;
            one.everSent = false;
        }
    }

    private long newSession(long above) {
        return Math.max(
                above + 1, TimeUnit.MILLISECONDS.toMicros(wallClock.now().toEpochMilli()));
    }

    private void answerApplied(Sealed one, byte[] outcomes) {
        waitingBytes.addAndGet(-one.bytes());
        answer(one.handlers, null, new OutcomeCodec.Reader(outcomes));
    }

    private void answerAll(Sealed one, Outcome outcome) {
        waitingBytes.addAndGet(-one.bytes());
        answer(one.handlers, outcome, null);
    }

    private void answer(List<OutcomeHandler> handlers, @Nullable Outcome same, OutcomeCodec.@Nullable Reader outcomes) {
        for (OutcomeHandler handler : handlers) {
            try {
                Outcome outcome = outcomes != null ? next(outcomes) : same;
                if (outcome != null) {
                    handler.onOutcome(outcome);
                }
            } catch (RuntimeException e) {
                // The caller's executor stops with the node.
                boolean isExpected = isClosed && e instanceof RejectedExecutionException;
                LOG.atLevel(isExpected ? Level.DEBUG : Level.ERROR)
                        .setCause(e)
                        .log("[group {}] A result handler failed", group);
            }
        }
    }

    /// Whatever a leader sends, each publisher gets an answer.
    private static Outcome next(OutcomeCodec.Reader outcomes) {
        try {
            return outcomes.next();
        } catch (IllegalArgumentException e) {
            return new Outcome.Unknown(true, "cannot decode the result of the request: " + e.getMessage());
        }
    }
}
