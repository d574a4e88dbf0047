package dev.stationmaster.engine.partition;

import dev.stationmaster.engine.replication.CommandCodec;
import dev.stationmaster.engine.replication.PartitionCommand;
import dev.stationmaster.engine.replication.PartitionCommand.Append;
import dev.stationmaster.engine.replication.PartitionCommand.AppendCopy;
import dev.stationmaster.engine.replication.PartitionCommand.UploadBegin;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// The heap that the streams of one group hold, for memory admission. Nothing that apply decides depends on it.
/// Confined to the group loop, except for [#addsSubject].
final class StreamMemory {
    /// A stream with fewer subjects may add one under memory pressure: a station does so whenever it was empty.
    private static final int MANY_SUBJECTS = 1000;

    private static final class Share {
        final Partition partition;
        long bytes;

        Share(Partition partition) {
            this.partition = partition;
        }
    }

    private final Map<Long, Share> shares = new ConcurrentHashMap<>();
    private long heapBytes;

    long heapBytes() {
        return heapBytes;
    }

    /// The stream is new or was changed.
    void onChanged(Partition partition) {
        Share share = shares.computeIfAbsent(partition.streamId(), _ -> new Share(partition));
        long bytes = partition.heapBytes();
        heapBytes += bytes - share.bytes;
        share.bytes = bytes;
    }

    void onDeleted(long streamId) {
        Share share = shares.remove(streamId);
        if (share != null) {
            heapBytes -= share.bytes;
        }
    }

    /// Whether the command brings a new subject to a stream that has many. The subject is taken as published, before
    /// a transform of the stream. From any thread.
    boolean addsSubject(ByteBuffer encoded) {
        if (!CommandCodec.storesMessage(encoded.get(encoded.position()) & 0xFF)) {
            return false;
        }
        PartitionCommand command = CommandCodec.read(encoded, ByteBuffer.allocate(0));
        Share share = shares.get(command.streamId());
        if (share != null && command instanceof PartitionCommand.AppendBatch batch) {
            return batch.messages().stream()
                    .anyMatch(message -> share.partition.wouldGrowBeyond(MANY_SUBJECTS, message.subject()));
        }
        String subject = subjectOf(command);
        return subject != null && share != null && share.partition.wouldGrowBeyond(MANY_SUBJECTS, subject);
    }

    private static @Nullable String subjectOf(PartitionCommand command) {
        return switch (command) {
            case Append append -> append.subject();
            case AppendCopy copy -> copy.subject();
            case UploadBegin begin -> begin.subject();
            default -> null;
        };
    }
}
