package dev.stationmaster.gateway.topic;

import java.util.HashMap;
import java.util.Map;

/// Counts the recent messages of one partition by topic, in three intervals of stored time. Not thread-safe.
final class TopicRates {
    static final long INTERVAL_MILLIS = 10_000;

    private static final int INTERVALS = 3;
    private static final long SPAN_MILLIS_MIN = 1_000;

    /// By topic, and by interval number modulo [#INTERVALS].
    private Map<String, int[]> counts = new HashMap<>();

    private long newestInterval;

    /// Every message since then is counted.
    private long sinceMillis;

    /// Every message until then is counted.
    private long untilMillis;

    static long windowStart(long nowMillis) {
        return (nowMillis / INTERVAL_MILLIS - (INTERVALS - 1)) * INTERVAL_MILLIS;
    }

    /// Forgets all counts, and ignores the messages before this time.
    void restart(long millis) {
        counts = new HashMap<>();
        sinceMillis = millis;
    }

    void add(String topic, long messages, long storedMillis) {
        long interval = storedMillis / INTERVAL_MILLIS;
        advance(interval);
        if (interval > newestInterval - INTERVALS && interval >= sinceMillis / INTERVAL_MILLIS) {
            counts.computeIfAbsent(topic, _ -> new int[INTERVALS])[(int) (interval % INTERVALS)] += (int) messages;
        }
    }

    void onCaughtUp(long nowMillis) {
        advance(nowMillis / INTERVAL_MILLIS);
        untilMillis = nowMillis;
    }

    private void advance(long interval) {
        if (interval <= newestInterval) {
            return;
        }
        for (long next = Math.max(newestInterval + 1, interval - INTERVALS + 1); next <= interval; next++) {
            int slot = (int) (next % INTERVALS);
            counts.values().forEach(count -> count[slot] = 0);
        }
        counts.values().removeIf(count -> sum(count) == 0);
        newestInterval = interval;
    }

    int size() {
        return counts.size();
    }

    /// NaN if unknown.
    double perSecond(String topic, long nowMillis) {
        long spanMillis = untilMillis - Math.max(sinceMillis, windowStart(untilMillis));
        if (spanMillis < SPAN_MILLIS_MIN || nowMillis - untilMillis > INTERVAL_MILLIS) {
            return Double.NaN;
        }
        int[] count = counts.isEmpty() ? null : counts.get(topic);
        return count == null ? 0 : sum(count) * 1000.0 / spanMillis;
    }

    private static long sum(int[] count) {
        long sum = 0;
        for (int messages : count) {
            sum += messages;
        }
        return sum;
    }
}
