package dev.stationmaster.gateway;

import dev.stationmaster.gateway.contract.OrderFinding;
import dev.stationmaster.gateway.contract.OrderFinding.Kind;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Watches the deliveries of one consumer group and finds what is out of order. Pure; used by one thread.
///
/// Each partition is a lane of its own, since order holds in a partition. What happens has to be told in the
/// order in which it happened:
///
/// ```
///   delivered 1 · 2 · 3    settled 1 · 3 · 2                settled out of order: 2 after 3
///   delivered 1 · 2 · 3    delivered 2 again                late redelivery: 2 after 3
///   delivered 1 · 2 · 5                                     a gap: 3 to 4
/// ```
public final class OrderJudge {
    private static final int EXAMPLES_MAX = 1_000;
    private static final int KEYS_MAX = 100_000;

    /// Says whether passed-over messages are gone or unwanted, so that nobody misses them.
    @FunctionalInterface
    public interface Explanation {
        boolean explains(int partition, long first, long last);
    }

    private static final class Lane {
        final Map<Long, Held> held = new HashMap<>();
        long highestDelivered;
        String highestMember = "";
        long highestSettled;
        /// Redeliveries do not tell how far the group was when the record began.
        boolean hasFirstDelivery;
    }

    /// A message that is out.
    private record Held(
            String member, boolean isFirst, @Nullable String key) {}

    private final Explanation explanation;
    private final Map<Integer, Lane> lanes = new TreeMap<>();
    private final Map<String, Integer> partitionOfKey = new HashMap<>();
    private final Map<String, Map<Long, String>> holdersOfKey = new HashMap<>();
    private final Set<String> members = new HashSet<>();
    private final EnumMap<Kind, Long> counts = new EnumMap<>(Kind.class);
    private final Deque<OrderFinding> examples = new ArrayDeque<>();
    private long deliveries;

    public OrderJudge(Explanation explanation) {
        this.explanation = explanation;
    }

    /// @param count how often it was delivered, with this time
    /// @param key of the message, null where it has none
    public void delivered(int partition, long sequence, int count, String member, @Nullable String key, long atMillis) {
        Lane lane = lanes.computeIfAbsent(partition, _ -> new Lane());
        deliveries++;
        members.add(member);
        boolean isFirst = count <= 1;
        if (!isFirst && sequence < lane.highestDelivered) {
            find(
                    Kind.LATE_REDELIVERY,
                    partition,
                    sequence,
                    lane.highestDelivered,
                    atMillis,
                    member,
                    lane.highestMember);
        } else if (isFirst && lane.hasFirstDelivery && sequence > lane.highestDelivered + 1) {
            long first = lane.highestDelivered + 1;
            boolean isExplained = explanation.explains(partition, first, sequence - 1);
            find(
                    isExplained ? Kind.GAP_EXPLAINED : Kind.GAP_UNEXPLAINED,
                    partition,
                    first,
                    sequence - 1,
                    atMillis,
                    member,
                    "");
        }
        lane.hasFirstDelivery |= isFirst;
        Held before = lane.held.put(sequence, new Held(member, isFirst, key));
        if (key != null && partitionOfKey.size() < KEYS_MAX) {
            if (before != null) {
                forget(before, partition, sequence);
            }
            keys(partition, sequence, member, key, atMillis);
        }
        if (sequence > lane.highestDelivered) {
            lane.highestDelivered = sequence;
            lane.highestMember = member;
        }
    }

    private void keys(int partition, long sequence, String member, String key, long atMillis) {
        int known = partitionOfKey.computeIfAbsent(key, _ -> partition);
        if (known != partition) {
            partitionOfKey.put(key, partition);
            add(new OrderFinding(Kind.KEY_IN_TWO_PARTITIONS, partition, sequence, known, atMillis, member, "", key));
        }
        Map<Long, String> holders = holdersOfKey.computeIfAbsent(key, _ -> new TreeMap<>());
        holders.entrySet().stream()
                .filter(other -> !other.getValue().equals(member))
                .findFirst()
                .ifPresent(other -> add(new OrderFinding(
                        Kind.KEY_HELD_TWICE,
                        partition,
                        sequence,
                        other.getKey(),
                        atMillis,
                        member,
                        other.getValue(),
                        key)));
        holders.put(sequence, member);
    }

    /// The message is done with: acknowledged, or given up for good.
    public void settled(int partition, long sequence, String member, long atMillis) {
        Lane lane = lanes.computeIfAbsent(partition, _ -> new Lane());
        Held held = lane.held.remove(sequence);
        if (held == null) {
            return;
        }
        forget(held, partition, sequence);
        // One that came again is told of as a late redelivery.
        if (held.isFirst && sequence < lane.highestSettled) {
            find(Kind.SETTLED_OUT_OF_ORDER, partition, sequence, lane.highestSettled, atMillis, member, "");
        }
        lane.highestSettled = Math.max(lane.highestSettled, sequence);
    }

    /// The member wants it again, or its time is over: nobody has it now.
    public void givenBack(int partition, long sequence) {
        Lane lane = lanes.get(partition);
        Held held = lane == null ? null : lane.held.get(sequence);
        if (held != null) {
            forget(held, partition, sequence);
        }
    }

    private void forget(Held held, int partition, long sequence) {
        Map<Long, String> holders = held.key == null ? null : holdersOfKey.get(held.key);
        if (holders != null && partitionOfKey.getOrDefault(held.key, partition) == partition) {
            holders.remove(sequence);
            if (holders.isEmpty()) {
                holdersOfKey.remove(held.key);
            }
        }
    }

    /// What was recorded of a partition has a hole: what comes next is compared with nothing before.
    public void interrupted(int partition) {
        lanes.remove(partition);
    }

    private void find(
            Kind kind, int partition, long sequence, long other, long atMillis, String member, String otherMember) {
        add(new OrderFinding(kind, partition, sequence, other, atMillis, member, otherMember, null));
    }

    private void add(OrderFinding finding) {
        counts.merge(finding.kind(), 1L, Long::sum);
        if (examples.size() == EXAMPLES_MAX) {
            examples.removeFirst();
        }
        examples.addLast(finding);
    }

    public long deliveries() {
        return deliveries;
    }

    /// Those that got something.
    public Set<String> members() {
        return Collections.unmodifiableSet(members);
    }

    public Map<Kind, Long> counts() {
        return Collections.unmodifiableMap(counts);
    }

    /// The newest thousand, in the order in which they were found.
    public List<OrderFinding> findings() {
        return List.copyOf(examples);
    }
}
