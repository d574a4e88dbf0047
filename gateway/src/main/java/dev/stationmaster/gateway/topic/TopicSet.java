package dev.stationmaster.gateway.topic;

import java.util.ArrayList;
import java.util.List;

/// A growing set of topics, as a few [TopicRun]s. Runs of similar size are merged, so that adding stays cheap. Not
/// thread-safe.
final class TopicSet {
    /// A merge needs its inputs' memory a second time.
    private static final long MERGE_BYTES_MAX = 4L << 20;

    private final List<TopicRun> runs = new ArrayList<>();

    void addAll(List<String> topics) {
        if (topics.isEmpty()) {
            return;
        }
        TopicRun run = new TopicRun(topics.stream().sorted(TopicOrder::compare).iterator());
        while (!runs.isEmpty()
                && runs.getLast().bytes() <= 4 * run.bytes()
                && runs.getLast().bytes() + run.bytes() <= MERGE_BYTES_MAX) {
            TopicMerge<TopicSet> merge = new TopicMerge<>();
            merge.add(this, runs.removeLast().from(""));
            merge.add(this, run.from(""));
            run = new TopicRun(merge);
        }
        runs.add(run);
    }

    boolean isEmpty() {
        return runs.isEmpty();
    }

    long bytes() {
        return runs.stream().mapToLong(TopicRun::bytes).sum();
    }

    /// Adds the topics that are not before `first`. One that was added twice may come twice.
    <S> void addTo(TopicMerge<S> merge, S source, String first) {
        runs.forEach(run -> merge.add(source, run.from(first)));
    }
}
