package dev.stationmaster.desktop.traffic;

import dev.stationmaster.gateway.contract.OrderFinding;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Checks order by key where the messages arrive: a message must not come while an earlier one of its key is
/// unacknowledged, or after a later one. Thread-safe.
final class KeyOrderTally {
    private static final int FINDINGS_MAX = 1_000;

    /// The newest message of a key that has arrived.
    private record Newest(long sequence, String member, boolean isAcknowledged) {}

    private final Map<String, Newest> keys = new HashMap<>();
    private final List<OrderFinding> findings = new ArrayList<>();

    synchronized void delivered(String key, int partition, long sequence, String member) {
        Newest newest = keys.get(key);
        if (newest == null || sequence > newest.sequence()) {
            keys.put(key, new Newest(sequence, member, false));
        }
        boolean isLate = newest != null && sequence < newest.sequence();
        boolean isEarly = newest != null && sequence > newest.sequence() && !newest.isAcknowledged();
        if (newest != null && (isLate || isEarly) && findings.size() < FINDINGS_MAX) {
            OrderFinding.Kind kind = isLate ? OrderFinding.Kind.LATE_REDELIVERY : OrderFinding.Kind.KEY_HELD_TWICE;
            findings.add(new OrderFinding(
                    kind,
                    partition,
                    sequence,
                    newest.sequence(),
                    System.currentTimeMillis(),
                    member,
                    newest.member(),
                    key));
        }
    }

    /// Must be called before the ack is sent.
    synchronized void acknowledged(String key, long sequence) {
        keys.computeIfPresent(
                key,
                (_, newest) -> newest.sequence() == sequence ? new Newest(sequence, newest.member(), true) : newest);
    }

    synchronized List<OrderFinding> findings() {
        return List.copyOf(findings);
    }
}
