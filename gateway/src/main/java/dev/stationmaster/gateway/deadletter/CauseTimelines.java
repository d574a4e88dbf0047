package dev.stationmaster.gateway.deadletter;

import dev.stationmaster.gateway.contract.DeadLettersView.CauseTimeline;
import dev.stationmaster.metadata.DeadLetterStore;
import dev.stationmaster.metadata.MetadataException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Counts the dead letters of each cause over time, from the oldest one until now. Thread-safe.
///
/// Counting reads every row, and consoles poll each second, so a slow result is reused.
final class CauseTimelines {
    private static final Logger log = LoggerFactory.getLogger(CauseTimelines.class);
    private static final int STEPS = 48;
    private static final long DAY_SECONDS = Duration.ofDays(1).toSeconds();
    private static final long[] STEP_SECONDS = {5, 10, 30, 60, 120, 300, 600, 1_800, 3_600, 7_200, 21_600, 43_200};

    /// Up to this many dead letters are counted for each request.
    private static final long UNCACHED_MAX = 10_000;

    /// A larger result is reused for this multiple of the time that it took.
    private static final int REUSE_FACTOR = 20;

    record Key(String station, String cause) {}

    private record Result(Map<Key, CauseTimeline> timelines, long expiresNanos) {}

    private final Map<String, Result> byStation = new ConcurrentHashMap<>();

    /// @param station `""` for all
    /// @param total how many dead letters it has
    /// @return lacks the causes whose timeline is unknown
    Map<Key, CauseTimeline> read(DeadLetterStore store, String station, long total, Instant now) {
        long start = System.nanoTime();
        byStation.values().removeIf(result -> start - result.expiresNanos() > 0);
        Result cached = byStation.get(station);
        if (cached != null && total > UNCACHED_MAX) {
            return cached.timelines();
        }
        Map<Key, CauseTimeline> timelines = Map.of();
        try {
            timelines = count(store, station, now);
        } catch (MetadataException e) {
            log.warn("Failed to count dead letters over time: {}", e.getMessage());
        }
        byStation.put(station, new Result(timelines, start + REUSE_FACTOR * (System.nanoTime() - start)));
        return timelines;
    }

    private static Map<Key, CauseTimeline> count(DeadLetterStore store, String station, Instant now) {
        long step = stepSeconds(
                now.getEpochSecond() - store.oldestLastAt(station).orElse(now).getEpochSecond());
        long last = now.getEpochSecond() / step;
        Map<Key, long[]> counts = new HashMap<>();
        for (DeadLetterStore.IntervalCount count : store.countByInterval(station, step)) {
            long[] steps = counts.computeIfAbsent(new Key(count.station(), count.cause()), _ -> new long[STEPS]);
            // The clock of a node may be ahead.
            steps[Math.clamp(count.interval() - last + STEPS - 1, 0, STEPS - 1)] += count.count();
        }
        Map<Key, CauseTimeline> timelines = new HashMap<>();
        counts.forEach((key, steps) -> timelines.put(
                key,
                new CauseTimeline(
                        last * step * 1000,
                        step * 1000,
                        Arrays.stream(steps).boxed().toList())));
        return timelines;
    }

    private static long stepSeconds(long spanSeconds) {
        long needed = Math.ceilDiv(spanSeconds, STEPS - 1);
        return Arrays.stream(STEP_SECONDS)
                .filter(step -> step >= needed)
                .findFirst()
                .orElse(Math.ceilDiv(needed, DAY_SECONDS) * DAY_SECONDS);
    }
}
