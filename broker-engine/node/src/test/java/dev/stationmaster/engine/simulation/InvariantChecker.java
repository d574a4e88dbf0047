package dev.stationmaster.engine.simulation;

import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.partition.StoredMessage;
import dev.stationmaster.engine.simulation.ReplicaState.Cursor;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/// Checks the [Invariant]s against everything that replicas apply and clients are sent, at the moment it happens.
///
/// The first replica to apply an entry defines the history. Every other replica, and every replay, must agree with it.
final class InvariantChecker {
    private final Timeline timeline;
    private final List<SimulatedConsumer> consumers;
    private final KeyOrderWorkload keyOrder;
    private final List<Publication> publications = new ArrayList<>();
    private final Map<SimulatedStream, NavigableMap<Long, Publication>> stored = new EnumMap<>(SimulatedStream.class);
    private final TreeMap<Long, Observation> history = new TreeMap<>();
    private final Map<Channel, Publication> lastOfChannel = new HashMap<>();
    private final Map<String, Cursor> cursors = new HashMap<>();
    private final Map<String, Long> highestSent = new HashMap<>();
    private final Map<String, List<Long>> confirmedAcks = new HashMap<>();
    private final Map<String, Long> lastConfirmedOfKey = new TreeMap<>();
    private final Map<String, LedgerChecker> ledgers = new TreeMap<>();
    private int confirmed;

    private record Observation(List<ReplicaState> states, boolean damaged) {}

    private record Channel(BrokerProcess publisher, SimulatedStream stream) {}

    InvariantChecker(Timeline timeline, List<SimulatedConsumer> consumers, KeyOrderWorkload keyOrder) {
        this.timeline = timeline;
        this.keyOrder = keyOrder;
        this.consumers = consumers;
        SimulatedStream.ALL.forEach(stream -> stored.put(stream, new TreeMap<>()));
        consumers.forEach(consumer -> ledgers.put(consumer.name, new LedgerChecker(timeline, consumer)));
    }

    /// By consumer.
    void addRemovedUnread(Map<String, Long> totals) {
        ledgers.forEach((name, ledger) -> totals.merge(name, ledger.removed(), Long::sum));
    }

    int publications() {
        return publications.size();
    }

    int confirmed() {
        return confirmed;
    }

    // Publishers.

    void onPublished(Publication message) {
        publications.add(message);
    }

    void onConfirmed(Publication message, long sequence) {
        confirmed++;
        timeline.observe(sequence * 1_000_003 + message.number);
        if (message.stream == SimulatedStream.STATE) {
            lastConfirmedOfKey.merge(message.subject, sequence, Math::max);
        }
        // A stream with limits can remove a message in the entry that stores it, so that no replica ever shows it.
        boolean unseen = !message.stream.keepsUnacknowledged() && message.sequence == 0;
        if (unseen ? stored.get(message.stream).containsKey(sequence) : message.sequence != sequence) {
            timeline.fail(Invariant.CONFIRMED_IS_KEPT, message + " was confirmed as sequence " + sequence);
        }
    }

    void onRefused(Publication message) {
        message.refused = !message.retried;
        if (message.refused && message.sequence != 0) {
            timeline.fail(Invariant.STORED_AT_MOST_ONCE, message + " was refused after it was stored");
        }
    }

    // Replicas.

    void onStored(int node, SimulatedStream stream, StoredMessage found) {
        Publication known = stored.get(stream).get(found.sequence());
        Publication message = known != null ? known : identify(found);
        if (message == null || !message.hasContent(found.subject(), found.headers(), found.payload())) {
            timeline.fail(
                    known == null ? Invariant.STORED_AT_MOST_ONCE : Invariant.CONFIRMED_IS_KEPT,
                    "node " + node + " has other content at " + stream + " sequence " + found.sequence() + " than "
                            + message);
        } else if (known == null) {
            onFirstStored(message, found.sequence());
        }
    }

    private Publication identify(StoredMessage found) {
        int number = found.payload().length < Integer.BYTES
                ? -1
                : ByteBuffer.wrap(found.payload()).getInt();
        return number >= 0 && number < publications.size() ? publications.get(number) : null;
    }

    private void onFirstStored(Publication message, long sequence) {
        if (message.sequence != 0 || message.refused) {
            String earlier = message.refused ? " was refused" : " is stored already";
            timeline.fail(Invariant.STORED_AT_MOST_ONCE, message + earlier + " and is stored as sequence " + sequence);
        }
        message.sequence = sequence;
        stored.get(message.stream).put(sequence, message);
        if (!message.retried) {
            Publication previous = lastOfChannel.put(new Channel(message.publisher, message.stream), message);
            if (previous != null && previous.number > message.number) {
                timeline.fail(Invariant.PUBLISH_ORDER, message + " is stored after " + previous);
            }
        }
    }

    /// The state of a replica after the entry with this index.
    ///
    /// @param damaged whether the replica reports damaged records
    void onState(int node, long index, List<ReplicaState> states, boolean damaged) {
        Observation observed = new Observation(states, damaged);
        Map.Entry<Long, Observation> known = history.floorEntry(index);
        if (history.isEmpty() || index > history.lastKey()) {
            history.put(index, observed);
            states.forEach(state -> onNewestState(state, damaged));
        } else if (known != null && !known.getValue().states.equals(states)) {
            compare(node, index, known.getValue(), observed);
        }
    }

    private void compare(int node, long index, Observation first, Observation later) {
        UnaryOperator<ReplicaState> comparable =
                first.damaged || later.damaged ? ReplicaState::withoutRecordFigures : state -> state;
        List<ReplicaState> expected = first.states.stream().map(comparable).toList();
        List<ReplicaState> actual = later.states.stream().map(comparable).toList();
        if (!actual.equals(expected)) {
            timeline.fail(
                    Invariant.REPLICAS_EQUAL,
                    "at index " + index + " node " + node + " has " + except(actual, expected) + " and not "
                            + except(expected, actual));
        }
    }

    private static List<ReplicaState> except(List<ReplicaState> states, List<ReplicaState> others) {
        return states.stream().filter(state -> !others.contains(state)).toList();
    }

    private void onNewestState(ReplicaState state, boolean damaged) {
        timeline.observe(state.stats().hashCode());
        if (state.stream() == SimulatedStream.ORDERS
                && state.stats().messages() != stored.get(state.stream()).size()) {
            timeline.fail(Invariant.CONFIRMED_IS_KEPT, "messages are missing from " + state);
        }
        for (Cursor cursor : state.consumers()) {
            OrderedGroup group = keyOrder.group(cursor.name());
            if (group != null) {
                group.checker.onState(state, cursor, damaged);
                continue;
            }
            SimulatedConsumer consumer = consumers.stream()
                    .filter(one -> one.name.equals(cursor.name()))
                    .findAny()
                    .orElseThrow();
            Cursor before = cursors.put(cursor.name(), cursor);
            if (state.stream().keepsUnacknowledged()) {
                checkAckFloor(consumer, before == null ? 0 : before.ackFloor(), cursor.ackFloor());
                checkConfirmedAcks(consumer);
                checkUnacknowledgedAreKept(state, consumer, cursor);
            }
            ledgers.get(consumer.name).onState(state, cursor, stored.get(state.stream()), damaged);
        }
    }

    private void checkUnacknowledgedAreKept(ReplicaState state, SimulatedConsumer consumer, Cursor cursor) {
        for (Publication message :
                stored.get(state.stream()).tailMap(cursor.ackFloor(), false).values()) {
            if (!state.has(message.sequence) && !consumer.hasAcknowledged(message.sequence)) {
                timeline.fail(Invariant.CONFIRMED_IS_KEPT, message + " is gone before it was acknowledged");
            }
        }
    }

    // Consumers.

    private void checkAckFloor(SimulatedConsumer consumer, long before, long floor) {
        if (floor < before) {
            timeline.fail(
                    Invariant.ACK_FLOOR_NEVER_FALLS,
                    "the ack floor of " + consumer.name + " falls from " + before + " to " + floor);
            return;
        }
        for (Publication message :
                stored.get(consumer.stream).subMap(before, false, floor, true).values()) {
            if (consumer.wants(message) && !consumer.hasAcknowledged(message.sequence)) {
                timeline.fail(
                        Invariant.ACK_FLOOR_SKIPS_NOTHING,
                        "the ack floor of " + consumer.name + " passes the unacknowledged " + message);
            }
        }
    }

    void onAckConfirmed(SimulatedConsumer consumer, long sequence) {
        if (!consumer.stream.keepsUnacknowledged()) {
            return;
        }
        confirmedAcks.computeIfAbsent(consumer.name, _ -> new ArrayList<>()).add(sequence);
        checkConfirmedAcks(consumer);
    }

    private void checkConfirmedAcks(SimulatedConsumer consumer) {
        Cursor cursor = cursors.get(consumer.name);
        List<Long> acks = confirmedAcks.computeIfAbsent(consumer.name, _ -> new ArrayList<>());
        acks.removeIf(sequence -> sequence <= cursor.ackFloor());
        for (long sequence : acks) {
            if (!cursor.isSettled(sequence)) {
                timeline.fail(
                        Invariant.CONFIRMED_IS_KEPT,
                        "the ack of sequence " + sequence + " was confirmed and is not settled in " + cursor);
            }
        }
    }

    void onDeliverySent(SimulatedConsumer consumer, long sequence, Message delivery) {
        NavigableMap<Long, Publication> messages = stored.get(consumer.stream);
        Publication message = messages.get(sequence);
        if (message == null
                || !consumer.wants(message)
                || !message.hasContent(delivery.subject(), delivery.headers(), delivery.payload())) {
            timeline.fail(Invariant.DELIVERY_ORDER, consumer.name + " is sent wrong content as sequence " + sequence);
        }
        long highest = highestSent.getOrDefault(consumer.name, 0L);
        if (sequence > highest && consumer.stream.keepsUnacknowledged()) {
            highestSent.put(consumer.name, sequence);
            for (Publication skipped :
                    messages.subMap(highest, false, sequence, false).values()) {
                if (consumer.wants(skipped)) {
                    timeline.fail(
                            Invariant.DELIVERY_ORDER, consumer.name + " is sent " + message + " but not " + skipped);
                }
            }
        }
    }

    // The end.

    /// The first message that some consumer's ack floor has not passed, as text; null when there is none.
    String firstUnsettled() {
        for (SimulatedConsumer consumer : consumers) {
            Cursor cursor = cursors.get(consumer.name);
            if (ledgers.get(consumer.name).hasBacklog()) {
                return "a backlog remains in " + cursor;
            }
            for (Publication message : stored.get(consumer.stream)
                    .tailMap(cursor.ackFloor(), false)
                    .values()) {
                if (consumer.wants(message) && consumer.stream.keepsUnacknowledged()) {
                    return message + " is not settled in " + cursor;
                }
            }
        }
        return null;
    }

    /// Checks that each key of the bucket has its last confirmed value or a newer one.
    void checkLastValues() {
        ReplicaState bucket = history.lastEntry().getValue().states.stream()
                .filter(state -> state.stream() == SimulatedStream.STATE)
                .findAny()
                .orElseThrow();
        lastConfirmedOfKey.forEach((key, sequence) -> {
            if (stored.get(SimulatedStream.STATE).tailMap(sequence, true).values().stream()
                    .noneMatch(message ->
                            message.subject.equals(key) && (message.erased || bucket.has(message.sequence)))) {
                timeline.fail(Invariant.CONFIRMED_IS_KEPT, key + " has lost its value of sequence " + sequence);
            }
        });
    }
}
