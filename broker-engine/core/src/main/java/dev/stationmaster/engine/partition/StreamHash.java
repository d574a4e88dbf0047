package dev.stationmaster.engine.partition;

import dev.stationmaster.engine.group.RollingHash;
import dev.stationmaster.engine.stream.StreamState;

/// What the replicas of a stream compare of its state. It reads no file, and does not depend on their layout.
final class StreamHash {
    private StreamHash() {}

    static void add(Partition partition, RollingHash hash) {
        StreamState stream = partition.state();
        hash.add(partition.streamId()).add(partition.createdNanos());
        hash.add(stream.messages()).add(stream.bytes());
        hash.add(stream.firstSequence()).add(stream.lastSequence()).add(stream.lastTimeNanos());
        for (ConsumerEntry consumer : partition.consumers()) {
            hash.add(consumer.name()).add(consumer.deliveredStreamSequence()).add(consumer.ackFloorStreamSequence());
        }
    }
}
