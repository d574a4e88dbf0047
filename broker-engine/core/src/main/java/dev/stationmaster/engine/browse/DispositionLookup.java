package dev.stationmaster.engine.browse;

import dev.stationmaster.engine.partition.PartitionView;
import java.util.Optional;

/// What became of a stored message in one consumer. Confined to the group loop.
@FunctionalInterface
public interface DispositionLookup {
    /// @return a label; empty if the consumer does not exist or does not select the subject
    Optional<String> find(PartitionView stream, String consumer, long sequence, String subject);
}
