package dev.stationmaster.gateway.group;

import dev.stationmaster.engine.message.OrderKey;
import dev.stationmaster.gateway.contract.Guarantee;
import dev.stationmaster.gateway.contract.KeyGuarantee;
import dev.stationmaster.gateway.contract.KeySample;
import dev.stationmaster.gateway.contract.MessagePlace;
import dev.stationmaster.gateway.contract.OrderFinding;
import dev.stationmaster.gateway.contract.OrderFinding.Kind;
import dev.stationmaster.gateway.message.DeliveredKeys;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Checks the recorded deliveries of a consumer group that is ordered by key: once a message is delivered, nothing may
/// happen to an earlier one of its key. Pure; used by one thread.
final class KeyOrderAnalysis {
    private static final int FINDINGS_MAX = 1_000;

    private record Delivery(long sequence, String member) {}

    /// What is known of one partition since its record was last interrupted.
    private record Lane(Map<String, Delivery> newest, Set<Long> unsettled) {}

    private final Map<Integer, Lane> lanes = new HashMap<>();
    private final Map<String, Integer> firstPartitions = new HashMap<>();
    private final Set<String> spreadKeys = new HashSet<>();
    private final List<OrderFinding> findings = new ArrayList<>();
    private long deliveries;
    private long unchecked;

    /// @param key null if it is unknown
    void add(Recording.Noted event, @Nullable String key, String member) {
        Lane lane = lanes.computeIfAbsent(event.partition(), _ -> new Lane(new HashMap<>(), new HashSet<>()));
        switch (event.kind()) {
            case MOVED -> lanes.remove(event.partition());
            case DELIVERED -> {
                if (key == null) {
                    unchecked++;
                } else {
                    delivered(lane, event, key, member);
                }
            }
            case ACKED, GIVEN_UP, EXHAUSTED -> {
                if (key != null && lane.unsettled().remove(event.sequence())) {
                    findIfOvertaken(Kind.KEY_HELD_TWICE, lane, event, key, member);
                }
            }
            case NAKED -> {}
        }
    }

    private void delivered(Lane lane, Recording.Noted event, String key, String member) {
        deliveries++;
        int first = firstPartitions.computeIfAbsent(key, _ -> event.partition());
        if (first != event.partition() && !key.isEmpty() && spreadKeys.add(key)) {
            findings.add(new OrderFinding(
                    Kind.KEY_IN_TWO_PARTITIONS,
                    event.partition(),
                    event.sequence(),
                    first,
                    event.atMillis(),
                    member,
                    "",
                    key));
        }
        Kind kind = event.deliveries() > 1 ? Kind.LATE_REDELIVERY : Kind.GAP_UNEXPLAINED;
        if (findIfOvertaken(kind, lane, event, key, member)) {
            lane.unsettled().remove(event.sequence());
        } else {
            lane.newest().put(key, new Delivery(event.sequence(), member));
            lane.unsettled().add(event.sequence());
        }
    }

    private boolean findIfOvertaken(Kind kind, Lane lane, Recording.Noted event, String key, String member) {
        Delivery newest = lane.newest().get(key);
        if (newest == null || newest.sequence() <= event.sequence()) {
            return false;
        }
        long other = kind == Kind.GAP_UNEXPLAINED ? event.sequence() : newest.sequence();
        findings.add(new OrderFinding(
                kind, event.partition(), event.sequence(), other, event.atMillis(), member, newest.member(), key));
        return true;
    }

    /// Those whose key is known.
    long deliveries() {
        return deliveries;
    }

    /// The newest thousand, oldest first.
    List<OrderFinding> findings() {
        return findings.subList(Math.max(0, findings.size() - FINDINGS_MAX), findings.size());
    }

    Map<Kind, Long> counts() {
        return findings.stream()
                .collect(Collectors.groupingBy(OrderFinding::kind, TreeMap::new, Collectors.counting()));
    }

    /// The guarantee holds within a partition, so a key in several does not break it.
    boolean isBroken() {
        return findings.size() > spreadKeys.size();
    }

    KeyGuarantee guarantee(OrderKey orderBy, long sinceMillis) {
        String result = isBroken()
                ? KeyGuarantee.BROKEN
                : deliveries < Guarantee.DELIVERIES_MIN ? KeyGuarantee.UNKNOWN : KeyGuarantee.IN_ORDER;
        return new KeyGuarantee(
                orderBy.toString(), result, firstPartitions.size(), spreadKeys.size(), unchecked, sinceMillis);
    }

    /// What order by this key would mean for these messages. The busiest key of a partition takes the longest, and the
    /// others can be processed meanwhile.
    static KeySample sample(OrderKey source, Map<MessagePlace, DeliveredKeys.Key> keys) {
        Map<String, Map<Integer, Integer>> counts = new HashMap<>();
        keys.forEach((place, key) ->
                counts.computeIfAbsent(key.text(), _ -> new HashMap<>()).merge(place.partition(), 1, Integer::sum));
        int busiest = counts.values().stream()
                .flatMap(partitions -> partitions.values().stream())
                .max(Integer::compare)
                .orElse(1);
        int withoutKey = counts.getOrDefault("", Map.of()).values().stream()
                .mapToInt(Integer::intValue)
                .sum();
        counts.remove("");
        return new KeySample(
                source.toString(),
                keys.size(),
                counts.size(),
                withoutKey,
                (int) counts.values().stream()
                        .filter(partitions -> partitions.size() > 1)
                        .count(),
                Math.round((float) keys.size() / busiest),
                keys.values().stream().anyMatch(DeliveredKeys.Key::isDecoded));
    }
}
