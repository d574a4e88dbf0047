package dev.stationmaster.engine.partition;

import dev.stationmaster.engine.consumer.ConsumerProgress;
import java.util.ArrayList;
import java.util.List;

/// Applies progress where there is room for every dead letter.
final class Letters {
    private Letters() {}

    /// @return messages that became dead letters
    static List<Partition.ExhaustedMessage> apply(Partition partition, String consumer, ConsumerProgress progress) {
        List<Partition.ExhaustedMessage> letters = new ArrayList<>();
        partition.applyProgress(consumer, progress, letters::add);
        return letters;
    }
}
