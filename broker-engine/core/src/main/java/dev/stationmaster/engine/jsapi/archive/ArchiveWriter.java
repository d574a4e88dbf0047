package dev.stationmaster.engine.jsapi.archive;

import dev.stationmaster.engine.partition.ArchivedSchedules;
import dev.stationmaster.engine.partition.PartitionView;
import dev.stationmaster.engine.partition.StoredMessage;
import dev.stationmaster.engine.partition.StreamArchive;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/// Encodes an archive piece by piece: the head, each message, then the end. A piece may be empty.
public interface ArchiveWriter {
    byte[] head(StreamArchive.Head head);

    byte[] message(StoredMessage message);

    byte[] end();

    /// The format of nats-server 2.15.
    ///
    /// @param state the stream's state as in its info
    static ArchiveWriter nats(ObjectNode state) {
        return new NatsArchiveWriter(state);
    }

    /// The uncompressed format of [StreamArchive]. Confined to the stream's group loop.
    ///
    /// @param moreConsumers images to add to those of the head
    static ArchiveWriter stationmaster(PartitionView stream, List<byte[]> moreConsumers) {
        StreamArchive.Writer writer = new StreamArchive.Writer();
        return new ArchiveWriter() {
            @Override
            public byte[] head(StreamArchive.Head head) {
                return writer.head(new StreamArchive.Head(
                        head.config(),
                        head.firstSequence(),
                        head.lastSequence(),
                        head.lastTimeNanos(),
                        head.marks(),
                        Stream.concat(head.consumers().stream(), moreConsumers.stream())
                                .toList()));
            }

            @Override
            public byte[] message(StoredMessage message) {
                return writer.message(ArchivedSchedules.withDueTime(message, stream.timers()));
            }

            @Override
            public byte[] end() {
                return writer.end();
            }
        };
    }
}
