package dev.stationmaster.gateway.message;

import dev.stationmaster.engine.contract.ScheduleList;
import dev.stationmaster.engine.contract.ScheduleListRequest;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.station.StationAdmin;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/// Counts the pending schedules of one user, by reading those of all stations and streams. Thread-safe.
public record ScheduleAuthors(StationAdmin stations) {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /// @param isComplete false if some schedules were not read in time
    public record Counts(Map<String, Long> byStation, boolean isComplete) {}

    public Counts count(String author) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        Map<String, Long> counts = new TreeMap<>();
        boolean isComplete = true;
        for (StationsReply.Station station : stations.allWithStreams()) {
            for (StationsReply.Partition partition : station.partitions()) {
                if (System.nanoTime() - deadline > 0) {
                    return new Counts(counts, false);
                }
                ScheduleCursor cursor = new ScheduleCursor(
                        new PartitionReader(stations.link(), station, partition, TIMEOUT),
                        ScheduleListRequest.DEPTH_MAX);
                while (cursor.hasNext()) {
                    ScheduleList.Entry entry = cursor.next();
                    isComplete &= entry.author() != null;
                    if (author.equals(entry.author())) {
                        counts.merge(station.name(), 1L, Long::sum);
                    }
                }
                isComplete &= cursor.failure().isEmpty() && cursor.total() <= ScheduleListRequest.DEPTH_MAX;
            }
        }
        return new Counts(counts, isComplete);
    }
}
