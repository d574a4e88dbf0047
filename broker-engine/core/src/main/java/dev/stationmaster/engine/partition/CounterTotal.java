package dev.stationmaster.engine.partition;

import dev.stationmaster.engine.replication.Outcome;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/// The outcome of an increment: the sequence of its message and the counter's new value, as a decimal number.
public record CounterTotal(long sequence, String value) {
    Outcome toOutcome() {
        byte[] digits = value.getBytes(StandardCharsets.US_ASCII);
        return new Outcome.Done(ByteBuffer.allocate(Long.BYTES + digits.length)
                .putLong(sequence)
                .put(digits)
                .array());
    }

    /// Reads the reply of a publish that is not empty.
    public static CounterTotal of(byte[] reply) {
        return new CounterTotal(
                ByteBuffer.wrap(reply).getLong(),
                new String(reply, Long.BYTES, reply.length - Long.BYTES, StandardCharsets.US_ASCII));
    }
}
