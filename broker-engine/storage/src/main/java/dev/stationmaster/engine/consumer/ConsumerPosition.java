package dev.stationmaster.engine.consumer;

import dev.stationmaster.engine.image.Fields;
import dev.stationmaster.engine.sequence.SequenceSet;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/// A place in its stream where a consumer can be put, or where it was.
///
/// @param delivered highest stream sequence that counts as delivered
/// @param unsettled what of that is not settled and comes again
/// @param settledSince what clients settled above this sequence stays settled; [Long#MAX_VALUE] when all above
/// `delivered` comes anew
public record ConsumerPosition(long delivered, SequenceSet unsettled, long settledSince) {

    /// Everything above this sequence comes, nothing below.
    public static ConsumerPosition after(long sequence) {
        return new ConsumerPosition(sequence, new SequenceSet(), Long.MAX_VALUE);
    }

    public void write(DataOutput out) throws IOException {
        Fields.writeCount(out, delivered);
        unsettled.write(out);
        Fields.writeCount(out, settledSince);
    }

    public static ConsumerPosition read(DataInput in) throws IOException {
        return new ConsumerPosition(Fields.readCount(in), SequenceSet.read(in), Fields.readCount(in));
    }

    public byte[] toBytes() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            write(new DataOutputStream(bytes));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return bytes.toByteArray();
    }

    /// @throws IllegalArgumentException when these are not the bytes of a position
    public static ConsumerPosition of(byte[] bytes) {
        try {
            return read(new DataInputStream(new ByteArrayInputStream(bytes)));
        } catch (IOException | RuntimeException broken) {
            throw new IllegalArgumentException("Invalid consumer position", broken);
        }
    }
}
