package dev.stationmaster.gateway.watch;

import java.util.HashMap;
import java.util.Map;

/// What looks lost, and since when. It counts as lost only after a while: a busy machine is late at times, and
/// then nothing happened. Confined to the watch thread.
final class Doubts {
    private static final long PATIENCE_MILLIS = 4000;

    /// After a longer gap between readings, the machine slept or its clock was set.
    private static final long GAP_MILLIS_MAX = 60_000;

    private final Map<String, Long> since = new HashMap<>();
    private long lastMillis;

    /// Since when it is lost; 0 while it is there, or nobody can be sure yet.
    ///
    /// @param toldSince since when it was told to be lost, else 0
    long lostSince(String what, boolean looksLost, long toldSince, long atMillis) {
        if (atMillis < lastMillis || atMillis - lastMillis > GAP_MILLIS_MAX) {
            since.clear();
        }
        lastMillis = atMillis;
        if (!looksLost) {
            since.remove(what);
            return 0;
        }
        if (toldSince != 0) {
            return toldSince;
        }
        long first = since.computeIfAbsent(what, _ -> atMillis);
        return atMillis - first >= PATIENCE_MILLIS ? first : 0;
    }
}
