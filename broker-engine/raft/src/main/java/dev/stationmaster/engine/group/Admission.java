package dev.stationmaster.engine.group;

import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.origin.Batch;
import dev.stationmaster.engine.origin.BatchBuilder;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.Payloads;
import java.nio.ByteBuffer;
import java.util.function.Predicate;

/// What a leader lets into the log while its group is short of disk space or heap (architecture.md#storage):
/// acknowledgements,
/// deletes
/// and purges go on. A command that would store a message is replaced by one of two bytes that apply refuses on every
/// replica alike, so that the batch keeps its number and its outcomes their places. To the group it is another batch
/// than the one that was sent: sent once more when the disks have changed, its outcomes count as unknown.
final class Admission {
    /// Kind and version of the replacement; no machine has a command of this kind.
    static final byte[] REFUSED = {(byte) 0xFF, 1};

    static final Outcome OUTCOME = new Outcome.Refused(JetStreamErrors.INSUFFICIENT_RESOURCES);

    private Admission() {}

    static boolean isRefused(int kind, int version) {
        return kind == 0xFF && version == 1;
    }

    /// The batch without the refused commands; itself when it has none.
    ///
    /// @param refuses asked with each command, from its kind byte at position 0
    static Batch without(Batch batch, Predicate<ByteBuffer> refuses) {
        ByteBuffer commands = ByteBuffer.wrap(batch.commands());
        if (!hasRefused(commands.duplicate(), refuses)) {
            return batch;
        }
        Payloads.Reader payloads = batch.payloads().reader();
        BatchBuilder left = new BatchBuilder();
        while (commands.hasRemaining()) {
            byte[] command = new byte[commands.getInt()];
            ByteBuffer payload = payloads.next(commands.getInt());
            commands.get(command);
            if (refuses.test(ByteBuffer.wrap(command))) {
                left.addRaw(REFUSED, new byte[0], outcome -> {}, 0);
            } else {
                byte[] kept = new byte[payload.remaining()];
                payload.get(kept);
                left.addRaw(command, kept, outcome -> {}, 0);
            }
        }
        Batch built = left.build(batch.group(), 0, 0, 0, 0, batch.count());
        return new Batch(
                batch.group(),
                batch.origin(),
                batch.session(),
                batch.number(),
                batch.acknowledgedUpTo(),
                batch.count(),
                batch.lasting(),
                built.commands(),
                built.payloads());
    }

    private static boolean hasRefused(ByteBuffer commands, Predicate<ByteBuffer> refuses) {
        while (commands.hasRemaining()) {
            int length = commands.getInt();
            commands.getInt();
            if (refuses.test(commands.slice(commands.position(), length))) {
                return true;
            }
            commands.position(commands.position() + length);
        }
        return false;
    }
}
