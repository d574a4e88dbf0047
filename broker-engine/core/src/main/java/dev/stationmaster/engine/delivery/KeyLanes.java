package dev.stationmaster.engine.delivery;

import dev.stationmaster.engine.contract.KeyOrderStatus;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// The sequences of each key in the order of delivery. A lane exists while it has a message. Pure; confined to the
/// group loop.
final class KeyLanes {
    private final Map<String, Lane> byKey = new HashMap<>();
    private final Map<Long, Lane> byHead = new HashMap<>();
    private long messages;

    static final class Lane {
        private final String key;
        private long[] sequences = new long[2];
        private int start;
        private int end;
        private long headSinceTicks;

        private Lane(String key) {
            this.key = key;
        }

        String key() {
            return key;
        }

        long head() {
            return sequences[start];
        }

        long headSinceTicks() {
            return headSinceTicks;
        }

        /// The messages behind the head.
        int backlog() {
            return end - start - 1;
        }

        private void resize() {
            int size = end - start;
            sequences = Arrays.copyOfRange(sequences, start, start + Math.max(2, 2 * size));
            start = 0;
            end = size;
        }

        private void maybeShrink() {
            if (sequences.length > 16 && end - start < sequences.length / 4) {
                resize();
            }
        }
    }

    /// Appends a message to the lane of its key.
    Lane add(String key, long sequence, long nowTicks) {
        Lane lane = byKey.get(key);
        if (lane == null) {
            lane = new Lane(key);
            lane.headSinceTicks = nowTicks;
            byKey.put(key, lane);
            byHead.put(sequence, lane);
        } else if (lane.end == lane.sequences.length) {
            lane.resize();
        }
        lane.sequences[lane.end++] = sequence;
        messages++;
        return lane;
    }

    /// Puts a message in front of another one of its key, or at the end if the lane lacks that.
    Lane addBefore(String key, long sequence, long successor, long nowTicks) {
        Lane lane = add(key, sequence, nowTicks);
        int at = lane.start;
        while (at < lane.end - 1 && lane.sequences[at] != successor) {
            at++;
        }
        byHead.remove(lane.head());
        System.arraycopy(lane.sequences, at, lane.sequences, at + 1, lane.end - 1 - at);
        lane.sequences[at] = sequence;
        byHead.put(lane.head(), lane);
        return lane;
    }

    /// @return whether the message was behind the lane's head
    boolean tryRemove(Lane lane, long sequence) {
        for (int at = lane.start + 1; at < lane.end; at++) {
            if (lane.sequences[at] == sequence) {
                lane.end--;
                System.arraycopy(lane.sequences, at + 1, lane.sequences, at, lane.end - at);
                messages--;
                return true;
            }
        }
        return false;
    }

    boolean has(String key) {
        return byKey.containsKey(key);
    }

    /// The lane that begins with this message, or null.
    @Nullable
    Lane withHead(long sequence) {
        return byHead.get(sequence);
    }

    /// @return false if the lane has ended
    boolean removeHead(Lane lane, long nowTicks) {
        byHead.remove(lane.head());
        messages--;
        if (++lane.start == lane.end) {
            byKey.remove(lane.key);
            return false;
        }
        lane.maybeShrink();
        lane.headSinceTicks = nowTicks;
        byHead.put(lane.head(), lane);
        return true;
    }

    /// Removes the messages behind the heads for which the condition holds.
    void removeIf(LongPredicate condition) {
        for (Lane lane : byKey.values()) {
            int kept = lane.start + 1;
            for (int i = kept; i < lane.end; i++) {
                if (!condition.test(lane.sequences[i])) {
                    lane.sequences[kept++] = lane.sequences[i];
                }
            }
            messages -= lane.end - kept;
            lane.end = kept;
            lane.maybeShrink();
        }
    }

    Collection<Lane> all() {
        return byKey.values();
    }

    /// The messages behind the heads.
    long backlog() {
        return messages - byKey.size();
    }

    boolean isFull() {
        return messages >= KeyOrderStatus.LOOK_AHEAD_MAX || byKey.size() >= KeyOrderStatus.KEYS_MAX;
    }
}
