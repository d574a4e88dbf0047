package dev.stationmaster.engine.partition;

import dev.stationmaster.engine.storage.DamagedRecordException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;

/// A digest of one stream on one replica, to compare replicas: equal streams have equal digests, however their files
/// are
/// laid out. It is computed in bounded steps; each reply is passed back as the next request, so the replica keeps no
/// state between them.
///
/// @param appliedIndex of the replica at the last step
/// @param nextSequence where the next step begins; 0 when the digest is complete
/// @param messageDigest SHA-256 chain over sequence, time, subject, headers and payload of each message, in hex
/// @param consumerDigest SHA-256 over name, delivered mark, ack floor and unacknowledged sequences of each consumer
/// @param damagedRecords messages that could not be read, and are missing from the digest
/// @param stable false if messages were stored or removed between the steps
public record ReplicaDigest(
        long appliedIndex,
        long nextSequence,
        long messages,
        long firstSequence,
        long lastSequence,
        String messageDigest,
        int consumers,
        String consumerDigest,
        long damagedRecords,
        boolean stable) {
    private static final int HASH_BYTES = 32;
    private static final String ZERO = "00".repeat(HASH_BYTES);
    private static final int ENCODED_BYTES = 6 * 8 + 4 + 1 + 2 * HASH_BYTES;
    private static final int STEP_MESSAGES_MAX = 1000;
    private static final int STEP_BYTES = 256 * 1024;

    /// The state before the first step.
    public static final ReplicaDigest START = new ReplicaDigest(0, 1, -1, 0, 0, ZERO, 0, ZERO, 0, true);

    public boolean isComplete() {
        return nextSequence == 0;
    }

    /// The request for the next step, for [DataMachine#onReplicaRequest]. The reply is empty if the replica does not
    /// have the stream.
    public byte[] request(long streamId) {
        ByteBuffer out = ByteBuffer.allocate(9 + ENCODED_BYTES);
        return write(out.put(RepairProtocol.DIGEST).putLong(streamId));
    }

    public static ReplicaDigest read(ByteBuffer in) {
        return new ReplicaDigest(
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.getLong(),
                readHash(in),
                in.getInt(),
                readHash(in),
                in.getLong(),
                in.get() != 0);
    }

    /// Runs one step, on the group loop.
    static byte[] step(PartitionView stream, long appliedIndex, ByteBuffer request) {
        ReplicaDigest before = read(request);
        PartitionView.Stats stats = stream.stats();
        boolean first = before.messages < 0;
        boolean unchanged =
                first || (stats.messages() == before.messages && stats.lastSequence() == before.lastSequence);
        long through = first ? stats.lastSequence() : before.lastSequence;
        MessageDigest sha = sha256();
        byte[] chain = HexFormat.of().parseHex(before.messageDigest);
        long damaged = before.damagedRecords;
        long bytes = 0;
        long next = stream.nextMessage(before.nextSequence);
        for (int count = 0; next != 0 && next <= through && count < STEP_MESSAGES_MAX && bytes < STEP_BYTES; count++) {
            try {
                StoredMessage message = stream.load(next);
                if (message != null) {
                    chain = extend(sha, chain, message);
                    bytes += message.headers().length + message.payload().length;
                }
            } catch (DamagedRecordException _) {
                damaged++;
                bytes += STEP_BYTES / 16;
            }
            next = stream.nextMessage(next + 1);
        }
        boolean complete = next == 0 || next > through;
        return new ReplicaDigest(
                        appliedIndex,
                        complete ? 0 : next,
                        first ? stats.messages() : before.messages,
                        first ? stats.firstSequence() : before.firstSequence,
                        through,
                        HexFormat.of().formatHex(chain),
                        stream.consumers().size(),
                        complete ? consumersOf(stream, sha) : ZERO,
                        damaged,
                        before.stable && unchanged)
                .write(ByteBuffer.allocate(ENCODED_BYTES));
    }

    private static byte[] extend(MessageDigest sha, byte[] chain, StoredMessage message) {
        sha.update(chain);
        update(sha, message.sequence());
        update(sha, message.timeNanos());
        update(sha, message.subject().getBytes(StandardCharsets.UTF_8));
        update(sha, message.headers());
        update(sha, message.payload());
        return sha.digest();
    }

    private static String consumersOf(PartitionView stream, MessageDigest sha) {
        List<? extends PartitionView.ConsumerView> sorted = stream.consumers().stream()
                .sorted(Comparator.comparing(PartitionView.ConsumerView::name))
                .toList();
        for (PartitionView.ConsumerView consumer : sorted) {
            update(sha, consumer.name().getBytes(StandardCharsets.UTF_8));
            update(sha, consumer.deliveredStreamSequence());
            update(sha, consumer.deliveredConsumerSequence());
            update(sha, consumer.ackFloorStreamSequence());
            consumer.pending().keySet().forEach(sequence -> update(sha, sequence));
            update(sha, 0);
        }
        return HexFormat.of().formatHex(sha.digest());
    }

    private static void update(MessageDigest sha, long number) {
        sha.update(ByteBuffer.allocate(8).putLong(number).array());
    }

    private static void update(MessageDigest sha, byte[] bytes) {
        update(sha, bytes.length);
        sha.update(bytes);
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available in this JDK", e);
        }
    }

    @SuppressWarnings("ByteBufferBackingArray") // callers allocate the buffer to fit
    private byte[] write(ByteBuffer out) {
        out.putLong(appliedIndex).putLong(nextSequence);
        out.putLong(messages).putLong(firstSequence).putLong(lastSequence);
        out.put(HexFormat.of().parseHex(messageDigest));
        out.putInt(consumers).put(HexFormat.of().parseHex(consumerDigest));
        return out.putLong(damagedRecords).put((byte) (stable ? 1 : 0)).array();
    }

    private static String readHash(ByteBuffer in) {
        byte[] hash = new byte[HASH_BYTES];
        in.get(hash);
        return HexFormat.of().formatHex(hash);
    }
}
