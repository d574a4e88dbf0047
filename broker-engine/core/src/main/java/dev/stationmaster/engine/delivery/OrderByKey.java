package dev.stationmaster.engine.delivery;

import dev.stationmaster.engine.consumer.Resends;
import dev.stationmaster.engine.contract.KeyOrderStatus;
import dev.stationmaster.engine.contract.KeyOrderStatus.BlockedKey;
import dev.stationmaster.engine.contract.KeyOrderStatus.State;
import dev.stationmaster.engine.delivery.KeyLanes.Lane;
import dev.stationmaster.engine.jsapi.AckSubject;
import dev.stationmaster.engine.message.OrderKey;
import dev.stationmaster.engine.partition.MessageHead;
import dev.stationmaster.engine.partition.PartitionView;
import dev.stationmaster.engine.partition.PartitionView.ConsumerView;
import dev.stationmaster.engine.partition.ReadPendingException;
import dev.stationmaster.engine.partition.StoredMessage;
import dev.stationmaster.engine.sequence.SequenceSet;
import dev.stationmaster.engine.storage.DamagedRecordException;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Delivers one message of each key at a time (architecture.md#order-by-key). It reads ahead and sorts the
/// unsettled messages into [KeyLanes]. Only the head of a lane is delivered, and [KeyReleases] says when the next one
/// follows. Nothing here is replicated: a new leader builds the lanes from the pending messages. Confined to the group
/// loop.
///
/// A new leader gives each head that may be in flight an ack wait, and does not count that delivery unless a client
/// replies. The leader reads as far ahead as it has messages in flight, so that few deliveries wait for a progress
/// record. A queue needs neither, because its subscribers report what they hold. A resent copy goes in front of the
/// dead letter that holds its key.
final class OrderByKey implements DeliveryOrder, DeliveryState.Observer {
    /// The work of one search, in messages. A large message counts for more.
    private static final int SEARCH_WORK = 2_048;

    private static final int READ_AHEAD_WORK = 32;
    private static final int BYTES_PER_WORK = 4_096;

    /// Messages that are ready before they are asked for, so that their deliveries need not wait for a record.
    private static final int READY_MAX = 256;

    private static final long PRUNE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ConsumerDelivery consumer;
    private final PartitionView partition;
    private final DeliveryState state;
    private final ConsumerView replicated;
    private final WaitingMessages waiting;
    private final OrderKey key;
    private final KeyLanes lanes = new KeyLanes();
    private final KeyReleases releases;
    private final DeliveryFence fence;

    /// The heads that may be deliverable.
    private final TreeSet<Long> ready = new TreeSet<>();

    /// Messages from `scanFrom` on that the replicas may still count as pending, also if they are settled here.
    private final SequenceSet unscanned = new SequenceSet();

    /// The messages that were put into the lanes ahead of the scan: the dead letters that held keys at the start,
    /// and resent copies.
    private final SequenceSet placedEarly = new SequenceSet();

    /// With full lanes: where the search for the copy of a held dead letter continues, and up to where the waiting
    /// messages were passed over to reach one.
    private long copySearchFrom = 1;

    private long passedThrough;

    private long scanFrom = 1;
    private long removalsPruned;
    private boolean isSearching;
    private boolean isInheritedScanPending;
    private boolean isDeliveryQueued;
    private boolean isPruneScheduled;
    private boolean isClosed;

    OrderByKey(ConsumerDelivery consumer, ConsumerView replicated, WaitingMessages waiting, OrderKey key) {
        this.consumer = consumer;
        this.partition = consumer.partition;
        this.state = consumer.state;
        this.replicated = replicated;
        this.waiting = waiting;
        this.key = key;
        this.releases = new KeyReleases(consumer, replicated, this::onHeadReleased);
        this.fence = new DeliveryFence(consumer.context, consumer.stream.takeoverEndTicks(), this::deliverSoon);
        replicated.heldKeys().forEach((sequence, heldKey) -> {
            lanes.add(heldKey, sequence, consumer.context.ticker());
            placedEarly.add(sequence);
        });
        replicated.forEachPending((sequence, _) -> unscanned.add(sequence));
        state.sortPending();
        state.addObserver(this);
        consumer.context.execute(this::scanInherited);
    }

    /// Finds the messages that are in flight, even if no member asks for one.
    private void scanInherited() {
        isInheritedScanPending = false;
        if (!isClosed && !consumer.isRetired()) {
            consumer.skippingLost(() -> {
                int work = SEARCH_WORK;
                while (!unscanned.isEmpty() && canScan()) {
                    if (work <= 0) {
                        consumer.context.execute(this::scanInherited);
                        return;
                    }
                    work -= scanNext();
                }
            });
            isInheritedScanPending = !unscanned.isEmpty() && consumer.messages.isPending();
            consumer.wake();
        }
    }

    @Override
    public void onRead() {
        if (isInheritedScanPending) {
            scanInherited();
        }
    }

    @Override
    public @Nullable StoredMessage next() {
        isSearching = !fence.isOpen();
        if (isSearching || isStalled()) {
            return null;
        }
        for (int work = SEARCH_WORK; work > 0; ) {
            if (!ready.isEmpty()) {
                StoredMessage message = loadReady(ready.first());
                if (message != null) {
                    readAhead();
                    // A queue's limit may have removed it meanwhile.
                    if (isDeliverable(message.sequence())) {
                        return message;
                    }
                }
                work--;
            } else if (canScan()) {
                work -= scanNext();
            } else if (nextReleasingCopy() != 0) {
                approachReleasingCopy();
                work--;
            } else {
                maybeSchedulePrune();
                return null;
            }
        }
        isSearching = true;
        deliverSoon();
        return null;
    }

    /// Messages that wait for a redelivery do not count: their predecessors could never be delivered.
    private boolean isStalled() {
        return consumer.backpressure().holdsDeliveries()
                || (consumer.isStalled() && state.inWork() >= consumer.config().maxAckPending());
    }

    private @Nullable StoredMessage loadReady(long sequence) {
        StoredMessage message = isDeliverable(sequence) ? waiting.loadWaiting(sequence) : null;
        if (message == null) {
            ready.remove(sequence);
            classifyHead(sequence);
        }
        return message;
    }

    private boolean isDeliverable(long head) {
        return state.entry(head) == null ? waiting.contains(head) : state.isWaitingAgain(head);
    }

    private void readAhead() {
        int wanted = waiting.isReclaimedAfterFailover() ? 0 : Math.min(READY_MAX, state.inWork());
        try {
            for (int work = READ_AHEAD_WORK; work > 0 && ready.size() <= wanted && canScan(); ) {
                work -= scanNext();
            }
        } catch (DamagedRecordException | ReadPendingException _) {
            // The search gets there again, once the earlier messages are delivered.
        }
    }

    private boolean canScan() {
        return !lanes.isFull() && nextUnscanned() != 0;
    }

    private long nextUnscanned() {
        return lowest(waiting.nextFrom(scanFrom), lowest(state.nextPending(scanFrom), unscanned.first()));
    }

    private static long lowest(long one, long other) {
        return one == 0 || other == 0 ? Math.max(one, other) : Math.min(one, other);
    }

    /// Puts the next message into its lane.
    ///
    /// @return the work that it took
    private int scanNext() {
        long sequence = nextUnscanned();
        boolean isWaiting = waiting.nextFrom(scanFrom) == sequence;
        boolean isOpen = isWaiting || state.entry(sequence) != null;
        StoredMessage message = isOpen ? read(sequence) : readSettled(sequence);
        String found = message != null
                ? key.of(message.subject(), message.headers(), message.payload())
                : replicated.heldKeys().get(sequence);
        scanFrom = sequence + 1;
        unscanned.remove(sequence);
        long held = heldOriginOf(sequence);
        if (isWaiting) {
            waiting.passOver(sequence, found != null && (!lanes.has(found) || lanes.withHead(held) != null));
        }
        if (found == null) {
            if (isOpen) {
                // It is gone, and this forgets it.
                waiting.loadWaiting(sequence);
            }
        } else if (held != 0 && !placedEarly.contains(sequence)) {
            placeBeforeOrigin(sequence, held);
        } else if (!placedEarly.contains(sequence)) {
            Lane lane = lanes.add(found, sequence, consumer.context.ticker());
            if (lane.backlog() == 0) {
                classifyHead(sequence);
            } else {
                releases.expedite(lane.head());
            }
        }
        return message == null ? 1 : 1 + message.payload().length / BYTES_PER_WORK;
    }

    /// The dead letter that this resent copy repeats, if that holds a key; otherwise 0.
    private long heldOriginOf(long sequence) {
        Resends resends = replicated.resends();
        long origin = resends == null ? 0 : resends.originOf(sequence);
        return origin != 0 && replicated.heldKeys().containsKey(origin) ? origin : 0;
    }

    /// The copy takes its dead letter's turn, also if an edit has changed its key.
    private void placeBeforeOrigin(long copy, long origin) {
        String heldKey = Objects.requireNonNull(replicated.heldKeys().get(origin));
        lanes.addBefore(heldKey, copy, origin, consumer.context.ticker());
        classifyHead(copy);
    }

    /// The next copy that would release a held key, beyond the full look-ahead; 0 for none.
    private long nextReleasingCopy() {
        Resends resends = replicated.resends();
        if (resends == null || !lanes.isFull() || replicated.heldKeys().isEmpty()) {
            return 0;
        }
        long copy = resends.nextCopy(Math.max(copySearchFrom, scanFrom));
        while (copy != 0 && (heldOriginOf(copy) == 0 || placedEarly.contains(copy))) {
            copySearchFrom = copy + 1;
            copy = resends.nextCopy(copySearchFrom);
        }
        return copy;
    }

    /// Passes over one message without reading it, or places the copy once it is reached.
    private void approachReleasingCopy() {
        long copy = nextReleasingCopy();
        long next = waiting.nextFrom(Math.max(passedThrough + 1, scanFrom));
        if (next != 0 && next <= copy) {
            waiting.passOver(next, next == copy);
            passedThrough = next;
        } else {
            copySearchFrom = copy + 1;
            placedEarly.add(copy);
            placeBeforeOrigin(copy, heldOriginOf(copy));
        }
    }

    private @Nullable StoredMessage read(long sequence) {
        if (key.source() == OrderKey.Source.FIELD) {
            return consumer.messages.load(sequence);
        }
        MessageHead head = consumer.messages.loadHead(sequence, 0);
        return head == null ? null : head.message();
    }

    /// Null unless a later leader could deliver it again.
    private @Nullable StoredMessage readSettled(long sequence) {
        try {
            return replicated.needs(sequence) ? read(sequence) : null;
        } catch (DamagedRecordException _) {
            return null;
        }
    }

    /// Decides what the head of a lane waits for. Does nothing for another message.
    private void classifyHead(long sequence) {
        Lane lane = lanes.withHead(sequence);
        if (lane == null) {
            return;
        }
        if (isDeliverable(sequence)) {
            ready.add(sequence);
        } else if (state.entry(sequence) == null) {
            ready.remove(sequence);
            releases.onSettled(sequence, lane.backlog() > 0 || lanes.isFull());
        }
    }

    private void onHeadReleased(long sequence) {
        Lane lane = lanes.withHead(sequence);
        if (lane == null) {
            return;
        }
        while (lanes.removeHead(lane, consumer.context.ticker())) {
            if (!isGone(lane.head())) {
                classifyHead(lane.head());
                break;
            }
        }
        deliverSoon();
    }

    private boolean isGone(long sequence) {
        return !partition.has(sequence)
                && state.entry(sequence) == null
                && !replicated.heldKeys().containsKey(sequence);
    }

    /// Retention may remove the messages that fill the look-ahead.
    private void maybeSchedulePrune() {
        if (lanes.isFull() && !isPruneScheduled) {
            isPruneScheduled = true;
            consumer.context.schedule(PRUNE_NANOS, () -> {
                isPruneScheduled = false;
                if (!isClosed) {
                    prune();
                    consumer.deliver();
                }
            });
        }
    }

    private void prune() {
        if (removalsPruned != partition.removals().count()) {
            removalsPruned = partition.removals().count();
            lanes.removeIf(this::isGone);
        }
    }

    private void deliverSoon() {
        if (!isDeliveryQueued) {
            isDeliveryQueued = true;
            consumer.context.execute(() -> {
                isDeliveryQueued = false;
                consumer.deliver();
            });
        }
    }

    @Override
    public void onDueAgain(long sequence) {
        classifyHead(sequence);
    }

    @Override
    public void onDelivered(long sequence) {
        ready.remove(sequence);
    }

    @Override
    public void onReleased(long sequence) {
        if (sequence >= scanFrom && !placedEarly.contains(sequence)) {
            unscanned.add(sequence);
        } else {
            classifyHead(sequence);
        }
    }

    @Override
    public boolean hasCandidate() {
        return !isStalled() && (!ready.isEmpty() || canScan() || nextReleasingCopy() != 0);
    }

    @Override
    public long available() {
        if (ready.isEmpty() && nextReleasingCopy() != 0) {
            return 1;
        }
        return ready.size() + (canScan() ? Math.max(1, waiting.estimate() - lanes.backlog() - ready.size()) : 0);
    }

    @Override
    public boolean isSearching() {
        return isSearching && !consumer.isPaused();
    }

    /// A new leader must know of each delivery that may be in flight, and that its retry delay is over.
    @Override
    public boolean needsRecordFirst(long sequence) {
        DeliveryState.Entry entry = state.entry(sequence);
        return sequence > replicated.deliveredStreamSequence() || (entry != null && entry.delayedUntil > 0);
    }

    @Override
    public void sendRecorded(Runnable send) {
        fence.whenOpen(send);
    }

    @Override
    public AckReply onReply(AckSubject subject, AckReply reply) {
        return releases.onReply(subject, reply);
    }

    @Override
    public void onDeadLetterTaken(long sequence) {
        releases.onDeadLetterTaken(sequence);
        maybeAdvanceCopyOf(sequence);
    }

    /// After a reset, a message can fail while its copy already waits behind it.
    private void maybeAdvanceCopyOf(long origin) {
        Resends resends = replicated.resends();
        if (resends == null || !resends.isOpen(origin) || !replicated.heldKeys().containsKey(origin)) {
            return;
        }
        long copy = resends.copyOf(origin, Long.MAX_VALUE);
        Lane lane = lanes.withHead(origin);
        if (lane != null && lanes.tryRemove(lane, copy)) {
            placeBeforeOrigin(copy, origin);
        }
        copySearchFrom = Math.min(copySearchFrom, copy);
        deliverSoon();
    }

    @Override
    public KeyOrderStatus status() {
        prune();
        List<BlockedKey> blocked = lanes.all().stream()
                .filter(lane -> lane.backlog() > 0 || stateOf(lane.head()) == State.DEAD_LETTER)
                .sorted(Comparator.comparingInt(Lane::backlog).reversed().thenComparingLong(Lane::head))
                .limit(KeyOrderStatus.BLOCKED_MAX)
                .map(this::describe)
                .toList();
        return new KeyOrderStatus(
                lanes.all().size(),
                lanes.backlog(),
                lanes.isFull(),
                replicated.heldKeys().size(),
                blocked);
    }

    private BlockedKey describe(Lane lane) {
        DeliveryState.Entry entry = state.entry(lane.head());
        long sinceNanos = consumer.context.leaderTimeNanos() - (consumer.context.ticker() - lane.headSinceTicks());
        return new BlockedKey(
                lane.key(),
                lane.backlog(),
                lane.head(),
                stateOf(lane.head()),
                entry == null ? 0 : entry.deliveries,
                TimeUnit.NANOSECONDS.toMillis(sinceNanos));
    }

    private State stateOf(long head) {
        if (replicated.heldKeys().containsKey(head)) {
            return State.DEAD_LETTER;
        }
        if (isDeliverable(head)) {
            return State.READY;
        }
        DeliveryState.Entry entry = state.entry(head);
        return entry != null && entry.delayedUntil > 0 ? State.RETRYING : State.IN_FLIGHT;
    }

    @Override
    public void close() {
        isClosed = true;
        state.removeObserver(this);
        releases.close();
    }
}
