package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.stationclient.KeyFilter;
import dev.stationmaster.engine.stationclient.PartitionLog;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Estimates the heap that a distinct topic of the default station takes, from a sample of their lengths. Thread-safe;
/// it blocks.
final class TopicHeapCost {
    /// For a subject of up to [#USUAL_LENGTH] characters.
    static final long USUAL_BYTES = 150;

    private static final int USUAL_LENGTH = 50;
    private static final int SAMPLE_PAGES = 4;

    /// By partition number.
    private final Map<Integer, Sample> samples = new ConcurrentHashMap<>();

    /// @param topics of the partition at that time
    private record Sample(long topics, long bytesPerTopic) {}

    /// Samples again when the number of topics has changed by a tenth.
    long bytesPerTopic(PartitionLog log, PartitionLog.Usage usage) {
        Sample sample = samples.get(log.number());
        if (sample == null || Math.abs(usage.topics() - sample.topics()) > sample.topics() / 10) {
            sample = new Sample(usage.topics(), USUAL_BYTES + Math.max(0, meanLength(log, usage) - USUAL_LENGTH));
            samples.put(log.number(), sample);
        }
        return sample.bytesPerTopic();
    }

    private static long meanLength(PartitionLog log, PartitionLog.Usage usage) {
        long first = Math.max(0, usage.firstSequence() - 1);
        Set<String> subjects = new HashSet<>();
        for (int i = 0; i < SAMPLE_PAGES; i++) {
            log.read(first + (usage.lastSequence() - first) * i / SAMPLE_PAGES, List.of(KeyFilter.ALL))
                    .messages()
                    .forEach(message -> subjects.add(message.subject()));
        }
        return (long) subjects.stream().mapToInt(String::length).average().orElse(0);
    }
}
