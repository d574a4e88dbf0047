package dev.stationmaster.engine.jsapi.archive;

import dev.stationmaster.engine.message.ResentCopies;
import dev.stationmaster.engine.partition.ArchivedSchedules;
import dev.stationmaster.engine.partition.PartitionView;
import dev.stationmaster.engine.partition.StoredMessage;
import dev.stationmaster.engine.partition.StreamArchive;
import tools.jackson.databind.node.ObjectNode;

/// Encodes an archive piece by piece: the head, each message, then the end. A piece may be empty.
public interface ArchiveWriter {
    byte[] head(StreamArchive.Head head);

    byte[] message(StoredMessage message);

    byte[] end();

    /// Whether the format can hold [ResentCopies]. Otherwise they are left out.
    default boolean keepsCopies() {
        return false;
    }

    /// The format of nats-server 2.15.
    ///
    /// @param state the stream's state as in its info
    static ArchiveWriter nats(ObjectNode state) {
        return new NatsArchiveWriter(state);
    }

    /// The uncompressed format of [StreamArchive]. Confined to the stream's group loop.
    static ArchiveWriter stationmaster(PartitionView stream) {
        StreamArchive.Writer writer = new StreamArchive.Writer();
        return new ArchiveWriter() {
            @Override
            public byte[] head(StreamArchive.Head head) {
                return writer.head(head);
            }

            @Override
            public byte[] message(StoredMessage message) {
                String recipient = stream.recipientOf(message.sequence());
                return writer.message(
                        recipient == null
                                ? ArchivedSchedules.withDueTime(message, stream.timers())
                                : new StoredMessage(
                                        message.sequence(),
                                        message.timeNanos(),
                                        ResentCopies.subjectFor(recipient),
                                        message.headers(),
                                        message.payload()));
            }

            @Override
            public boolean keepsCopies() {
                return true;
            }

            @Override
            public byte[] end() {
                return writer.end();
            }
        };
    }
}
