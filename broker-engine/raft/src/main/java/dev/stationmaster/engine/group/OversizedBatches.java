package dev.stationmaster.engine.group;

import dev.stationmaster.engine.origin.Batch;
import dev.stationmaster.engine.origin.BatchBuilder;
import dev.stationmaster.engine.replication.Payloads;
import dev.stationmaster.engine.replication.ReplicatedLog;
import java.nio.ByteBuffer;

/// Makes a batch fit a log entry. Nodes of an earlier release send batches that do not; left as it is, such a batch
/// would fail the entries proposed with it and stall its origin.
final class OversizedBatches {
    private static final int BYTES_MAX = ReplicatedLog.ENTRY_BYTES_MAX - EntryHeader.FIXED - EntryHeader.BATCH_FIXED;

    /// The two lengths before each command.
    private static final int FRAME_BYTES = 8;

    private OversizedBatches() {}

    /// The batch with each command that does not fit replaced by a refusal, as in [Admission]; itself if it fits. The
    /// result depends on the batch alone, so one that is sent again is recognized.
    static Batch fit(Batch batch) {
        if (batch.bytes() <= BYTES_MAX) {
            return batch;
        }
        ByteBuffer commands = ByteBuffer.wrap(batch.commands());
        Payloads.Reader payloads = batch.payloads().reader();
        BatchBuilder fitted = new BatchBuilder();
        for (int left = batch.count() - 1; left >= 0; left--) {
            byte[] command = new byte[commands.getInt()];
            byte[] payload = new byte[commands.getInt()];
            commands.get(command);
            payloads.next(payload.length).get(payload);
            long reserved = (long) left * (FRAME_BYTES + Admission.REFUSED.length);
            if (fitted.bytes() + FRAME_BYTES + command.length + payload.length + reserved <= BYTES_MAX) {
                fitted.addRaw(command, payload, _ -> {}, 0);
            } else {
                fitted.addRaw(Admission.REFUSED, new byte[0], _ -> {}, 0);
            }
        }
        if (batch.lasting()) {
            fitted.markLasting();
        }
        return fitted.build(
                batch.group(),
                batch.origin(),
                batch.session(),
                batch.number(),
                batch.acknowledgedUpTo(),
                batch.count());
    }
}
