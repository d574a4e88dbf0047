package dev.stationmaster.engine.group;

import dev.stationmaster.engine.origin.Batch;
import dev.stationmaster.engine.origin.BatchReply;
import dev.stationmaster.engine.replication.ReplicatedLog;
import dev.stationmaster.engine.replication.ReplicatedLog.Proposal;
import dev.stationmaster.engine.replication.ReplicatedLog.Proposed;
import dev.stationmaster.engine.time.Ticker;
import dev.stationmaster.engine.worker.Worker;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;

/// Group commit (architecture.md#entries-and-group-time): takes what has gathered from all origins into one entry,
/// at once when nothing is under
/// way, more while a flush is. Its one thread keeps the order of submission. Thread-safe.
///
/// A batch's origin is answered by the loop after apply, or here when the entry was not taken.
final class Proposer {
    /// What an entry holds, unless its first batch alone is larger.
    static final int ENTRY_BYTES = 512 * 1024;

    /// Entries below this size wait for company while two are under way.
    private static final int SMALL_BYTES = 64 * 1024;

    private static final int SMALL_UNDER_WAY_MAX = 2;

    /// Each origin has a window, so only many broken ones come here.
    private static final int QUEUE_MAX = 1024;

    private static final long CLOCK_RECHECK_NANOS = 10_000_000L;

    private record Key(int origin, long session, long number) {
        static Key of(Batch batch) {
            return new Key(batch.origin(), batch.session(), batch.number());
        }
    }

    private static final class Pending {
        final Batch batch;
        Consumer<BatchReply> reply;

        Pending(Batch batch, Consumer<BatchReply> reply) {
            this.batch = batch;
            this.reply = reply;
        }
    }

    private final ReplicatedLog log;
    private final GroupClock clock;
    private final UnaryOperator<Batch> admission;
    private final Ticker ticker;
    private final LongConsumer commitNanos;
    private final Worker worker;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition work = lock.newCondition();
    private final ArrayDeque<Pending> queue = new ArrayDeque<>();
    private final Map<Key, Pending> pending = new HashMap<>();
    private long queuedBytes;
    private int underWay;
    private boolean accepting;
    private boolean tickWanted;

    /// @param admission takes out of a batch what may not be proposed now
    /// @param commitNanos receives the time from submitting each entry until the log reports it as committed
    Proposer(
            ReplicatedLog log,
            GroupClock clock,
            UnaryOperator<Batch> admission,
            Ticker ticker,
            LongConsumer commitNanos) {
        this.ticker = ticker;
        this.commitNanos = commitNanos;
        this.admission = admission;
        this.log = log;
        this.clock = clock;
        this.worker = Worker.of("proposer " + log.group(), this::nextEntries, this::submit);
    }

    /// Whether [#step] has entries to submit.
    boolean hasWork() {
        lock.lock();
        try {
            return mayGo() && clock.isReady();
        } finally {
            lock.unlock();
        }
    }

    /// Submits the next entries on the calling thread. For a proposer whose worker was not started, when it [#hasWork].
    void step() throws InterruptedException {
        submit(nextEntries());
    }

    /// This node leads and is ready.
    void onLeaderReady() {
        lock.lock();
        try {
            accepting = true;
        } finally {
            lock.unlock();
        }
    }

    /// Gives everything back that waits or is under way.
    void onLeaderLost() {
        List<Pending> left;
        lock.lock();
        try {
            accepting = false;
            tickWanted = false;
            left = new ArrayList<>(pending.values());
            pending.clear();
            queue.clear();
            queuedBytes = 0;
            work.signalAll();
        } finally {
            lock.unlock();
        }
        left.forEach(one -> one.reply.accept(BatchReply.of(one.batch, BatchReply.Kind.NOT_LEADER, 0)));
    }

    /// Takes a batch. The reply comes once, on any thread.
    void offer(Batch offered, Consumer<BatchReply> reply) {
        Batch batch = OversizedBatches.fit(admission.apply(offered));
        lock.lock();
        try {
            if (accepting && queue.size() < QUEUE_MAX) {
                Pending known = pending.get(Key.of(batch));
                if (known != null) {
                    // Sent again while it is under way: who asked last is answered.
                    known.reply = reply;
                    return;
                }
                Pending fresh = new Pending(batch, reply);
                pending.put(Key.of(batch), fresh);
                queue.add(fresh);
                queuedBytes += batch.bytes();
                work.signal();
                return;
            }
        } finally {
            lock.unlock();
        }
        reply.accept(BatchReply.of(batch, BatchReply.Kind.BUSY, 0));
    }

    /// An empty entry, so that group time moves; nothing when one goes anyway.
    void tick() {
        lock.lock();
        try {
            if (accepting && queue.isEmpty() && underWay == 0) {
                tickWanted = true;
                work.signal();
            }
        } finally {
            lock.unlock();
        }
    }

    /// The entry with this batch was applied: answers who waits for it.
    void onApplied(EntryApplier.Result result) {
        Pending waiting;
        lock.lock();
        try {
            waiting = pending.remove(new Key(result.origin(), result.session(), result.number()));
        } finally {
            lock.unlock();
        }
        if (waiting != null) {
            waiting.reply.accept(new BatchReply(
                    log.group(), result.session(), result.number(), result.kind(), result.value(), result.outcomes()));
        }
    }

    void stop() {
        worker.close();
        onLeaderLost();
    }

    Worker worker() {
        return worker;
    }

    /// What may go now, as entries.
    private List<List<Batch>> nextEntries() throws InterruptedException {
        lock.lock();
        try {
            while (!mayGo() || !clock.isReady()) {
                if (mayGo()) {
                    var _ = work.awaitNanos(CLOCK_RECHECK_NANOS);
                } else {
                    work.await();
                }
            }
            tickWanted = false;
            List<List<Batch>> entries = new ArrayList<>();
            // Half of the limit, so that the next entries are written while these are applied.
            int entriesMax = log.entriesInFlightMax() / 2;
            do {
                entries.add(nextEntry());
                underWay++;
            } while (entries.size() < entriesMax && !queue.isEmpty() && mayGo());
            return entries;
        } finally {
            lock.unlock();
        }
    }

    private List<Batch> nextEntry() {
        List<Batch> batches = new ArrayList<>();
        int size = EntryHeader.FIXED;
        while (!queue.isEmpty()) {
            Batch next = queue.peek().batch;
            int more = next.bytes() + EntryHeader.BATCH_FIXED;
            if (!batches.isEmpty() && size + more > ENTRY_BYTES) {
                break;
            }
            size += more;
            queue.poll();
            queuedBytes -= next.bytes();
            batches.add(next);
        }
        return batches;
    }

    private boolean mayGo() {
        if (!accepting) {
            return false;
        }
        if (queue.isEmpty()) {
            return tickWanted && underWay == 0;
        }
        return underWay < (queuedBytes >= SMALL_BYTES ? log.entriesInFlightMax() : SMALL_UNDER_WAY_MAX);
    }

    private void submit(List<List<Batch>> entries) {
        List<Answer> answers =
                entries.stream().map(batches -> new Answer(this, batches)).toList();
        try {
            log.propose(answers.stream().map(this::proposal).toList());
        } catch (Throwable failure) {
            // Their origins send them again; what the log has taken all the same is known by its number then.
            answers.forEach(answer -> answer.accept(Proposed.NOT_NOW));
            throw failure;
        }
    }

    /// What became of an entry, told once.
    private static final class Answer implements Consumer<Proposed> {
        private final Proposer proposer;
        private final List<Batch> batches;
        private final long submittedTicks;
        private final AtomicBoolean told = new AtomicBoolean();

        Answer(Proposer proposer, List<Batch> batches) {
            this.proposer = proposer;
            this.batches = batches;
            this.submittedTicks = proposer.ticker.nanos();
        }

        @Override
        public void accept(Proposed proposed) {
            if (told.compareAndSet(false, true)) {
                proposer.onProposed(batches, proposed);
                if (proposed == Proposed.APPLIED) {
                    proposer.commitNanos.accept(proposer.ticker.nanos() - submittedTicks);
                }
            }
        }
    }

    private Proposal proposal(Answer answer) {
        List<Batch> batches = answer.batches;
        byte[] header = EntryHeader.header(clock.stamp(), clock.featureLevel(), batches);
        boolean lasting = batches.stream().anyMatch(Batch::lasting);
        return new Proposal(header, EntryHeader.payload(batches), lasting, answer);
    }

    private void onProposed(List<Batch> batches, Proposed proposed) {
        List<Pending> refused = new ArrayList<>();
        lock.lock();
        try {
            underWay--;
            if (mayGo()) {
                work.signal();
            }
            if (proposed != Proposed.APPLIED) {
                for (Batch batch : batches) {
                    Pending one = pending.remove(Key.of(batch));
                    if (one != null) {
                        refused.add(one);
                    }
                }
            }
        } finally {
            lock.unlock();
        }
        BatchReply.Kind kind = proposed == Proposed.NOT_LEADER ? BatchReply.Kind.NOT_LEADER : BatchReply.Kind.BUSY;
        int leader = log.leader();
        refused.forEach(one -> one.reply.accept(BatchReply.of(one.batch, kind, leader)));
    }
}
