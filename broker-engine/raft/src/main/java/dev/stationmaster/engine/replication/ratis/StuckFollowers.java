package dev.stationmaster.engine.replication.ratis;

import dev.stationmaster.engine.replication.ReplicatedLog.Follower;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Finds followers of a group that answer and yet take no entry although some wait for them: Ratis has heartbeats on a
/// connection of their own.
///
/// Each is found once for an entry. Where connecting anew does not help, the next entry does; to go on with it would
/// disturb all other groups for ever. Used by one thread.
final class StuckFollowers {
    private Map<Integer, Waiting> waiting = Map.of();

    private record Waiting(long matchIndex, long sinceNanos, boolean isFound) {}

    /// @param last index of the newest entry
    List<Integer> among(List<Follower> followers, long last, long nowNanos, Duration patience) {
        List<Integer> found = new ArrayList<>();
        Map<Integer, Waiting> next = new HashMap<>();
        for (Follower follower : followers) {
            if (follower.matchIndex() >= last || !follower.reachable()) {
                continue;
            }
            Waiting fresh = new Waiting(follower.matchIndex(), nowNanos, false);
            Waiting known = waiting.getOrDefault(follower.node(), fresh);
            Waiting still = known.matchIndex == follower.matchIndex() ? known : fresh;
            boolean isLong = nowNanos - still.sinceNanos >= patience.toNanos();
            if (isLong && !still.isFound) {
                found.add(follower.node());
            }
            next.put(follower.node(), new Waiting(still.matchIndex, still.sinceNanos, isLong));
        }
        waiting = next;
        return found;
    }
}
