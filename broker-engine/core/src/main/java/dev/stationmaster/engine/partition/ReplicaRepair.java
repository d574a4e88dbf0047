package dev.stationmaster.engine.partition;

import dev.stationmaster.engine.group.GroupScope;
import dev.stationmaster.engine.partition.RepairProtocol.Answer;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Finds and repairs damage in all streams of one replica, reports it, and answers the other replicas' requests.
/// Nothing here changes replicated state. Confined to the group loop.
final class ReplicaRepair {
    private final GroupScope group;
    private final TreeMap<Long, StreamRepair> streams = new TreeMap<>();
    private final Set<StreamRepair> damaged = new HashSet<>();
    private final Scrubber scrubber;
    private boolean stopped;

    ReplicaRepair(GroupScope group, Duration scrubInterval) {
        this.group = group;
        this.scrubber = new Scrubber(group, streams, scrubInterval, this::report);
    }

    /// After the streams are restored.
    void start() {
        report();
        scrubber.start();
    }

    /// Before anything reads the stream's messages.
    void add(Partition partition) {
        StreamRepair repair = new StreamRepair(group, partition, this::onChange);
        streams.put(partition.streamId(), repair);
        repair.start(group.health().neededRecords(partition.streamId()));
    }

    void remove(long streamId) {
        StreamRepair repair = streams.remove(streamId);
        if (repair != null) {
            repair.close();
            onChange(repair);
        }
    }

    /// The damage that was reported stays so until the replica is reopened.
    void stop() {
        stopped = true;
        scrubber.stop();
        streams.values().forEach(StreamRepair::close);
    }

    /// The entries that needed damaged records are not replayed again.
    void onCheckpointDurable() {
        if (!stopped && !blocksApply()) {
            group.health().clearNeededRecords();
        }
    }

    boolean blocksApply() {
        return !damaged.isEmpty() && damaged.stream().anyMatch(StreamRepair::blocksApply);
    }

    private void onChange(StreamRepair repair) {
        if (repair.damagedCount() > 0) {
            damaged.add(repair);
        } else {
            damaged.remove(repair);
        }
        report();
    }

    private void report() {
        long records = damaged.stream().mapToLong(StreamRepair::damagedCount).sum();
        group.health().setDamagedRecords(records + scrubber.damagedFiles());
    }

    /// Answers a request of [RepairProtocol].
    byte[] answer(byte[] request) {
        ByteBuffer in = ByteBuffer.wrap(request);
        byte kind = in.get();
        StreamRepair stream = streams.get(in.getLong());
        return switch (kind) {
            case RepairProtocol.RECORDS -> records(stream, in);
            case RepairProtocol.IDS ->
                stream == null ? RepairProtocol.NOTHING : stream.answer(RepairProtocol.readRun(in));
            case RepairProtocol.DIGEST ->
                stream == null
                        ? RepairProtocol.NOTHING
                        : ReplicaDigest.step(stream.partition(), group.appliedIndex(), in);
            default -> throw new IllegalArgumentException("unknown kind of replica request: " + kind);
        };
    }

    private byte[] records(@Nullable StreamRepair stream, ByteBuffer in) {
        // The asker has the stream, so a replica that is ahead of it and has none has deleted it.
        Answer withoutStream = group.progressNanos() > in.getLong() ? Answer.REMOVED : Answer.UNKNOWN;
        List<Answer> answers = new ArrayList<>();
        long bytes = 0;
        while (in.hasRemaining()
                && answers.size() < RepairProtocol.BATCH_RECORDS_MAX
                && bytes <= RepairProtocol.BATCH_BYTES) {
            long sequence = in.getLong();
            answers.add(stream == null ? withoutStream : stream.answer(sequence));
            bytes += answers.getLast().bytes().length;
        }
        return RepairProtocol.recordsReply(answers);
    }
}
