package dev.stationmaster.engine.delivery;

import dev.stationmaster.metadata.DeadLetterStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// What became of a consumer's deliveries, for messages that came back; one that is settled at its first delivery is
/// never heard of here. Confined to the group loop.
///
/// ```
/// delivered again ──▶ open ──settled──▶ forgotten
///                      │ last delivery over
///                      ▼
///                     ended ──its dead letter is written──▶ forgotten
/// ```
final class Trails {
    /// Messages of which more than the last delivery is known. More only come back at once when all of them do, and for
    /// the same reason.
    private static final int OPEN_MAX = 10_000;

    /// Some of these never become dead letters: their messages were removed meanwhile.
    private static final int ENDED_MAX = 100_000;

    private final Map<Long, List<FailedDelivery>> open = new HashMap<>();

    private final Map<Long, List<FailedDelivery>> ended = new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Long, List<FailedDelivery>> eldest) {
            return size() > ENDED_MAX;
        }
    };

    /// The message is delivered once more after this.
    void add(long sequence, FailedDelivery delivery) {
        List<FailedDelivery> trail = open.get(sequence);
        if (trail == null && open.size() < OPEN_MAX) {
            trail = new ArrayList<>(4);
            open.put(sequence, trail);
        }
        if (trail != null) {
            append(trail, delivery);
        }
    }

    private static void append(List<FailedDelivery> trail, FailedDelivery delivery) {
        if (trail.size() == DeadLetterStore.TRAIL_MAX) {
            trail.removeFirst();
        }
        trail.add(delivery);
    }

    /// The message is delivered no more.
    ///
    /// @param last its last delivery, null when an earlier leader made it
    void end(long sequence, @Nullable FailedDelivery last) {
        List<FailedDelivery> trail = open.remove(sequence);
        if (trail == null) {
            trail = new ArrayList<>(1);
        }
        if (last != null) {
            append(trail, last);
        }
        ended.put(sequence, trail);
    }

    /// The oldest delivery first; none when nothing is known.
    List<FailedDelivery> ended(long sequence) {
        return List.copyOf(ended.getOrDefault(sequence, List.of()));
    }

    void forgetEnded(long sequence) {
        ended.remove(sequence);
    }

    /// Somebody has settled the message, or it is gone.
    void settled(long sequence) {
        if (!open.isEmpty()) {
            open.remove(sequence);
        }
    }
}
