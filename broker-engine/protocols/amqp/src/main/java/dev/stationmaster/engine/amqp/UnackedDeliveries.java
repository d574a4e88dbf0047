package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.stationclient.Delivery;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/// A channel's delivery tags, and the deliveries that its client has not settled. Confined to the event loop.
final class UnackedDeliveries {
    private final LinkedHashMap<Long, Unacked> byTag = new LinkedHashMap<>();
    private long lastTag;

    record Unacked(QueueMember member, Delivery delivery) {}

    /// For a delivery that is not acknowledged.
    long nextTag() {
        return ++lastTag;
    }

    long add(QueueMember member, Delivery delivery) {
        byTag.put(++lastTag, new Unacked(member, delivery));
        return lastTag;
    }

    /// @param isMultiple also all lower tags; with tag 0, all tags
    List<Unacked> remove(long tag, boolean isMultiple) {
        if (isMultiple && tag == 0) {
            return removeAll();
        }
        Unacked last = byTag.remove(tag);
        if (last == null) {
            throw AmqpException.precondition("unknown delivery tag " + Long.toUnsignedString(tag));
        }
        if (!isMultiple) {
            return List.of(last);
        }
        List<Unacked> removed = new ArrayList<>();
        while (!byTag.isEmpty() && byTag.firstEntry().getKey() < tag) {
            removed.add(byTag.pollFirstEntry().getValue());
        }
        removed.add(last);
        return removed;
    }

    List<Unacked> removeAll() {
        List<Unacked> all = List.copyOf(byTag.values());
        byTag.clear();
        return all;
    }
}
