package dev.stationmaster.engine.storage;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// A message's record is not what was written. The message cannot be served until it is repaired; all others can.
public final class DamagedRecordException extends StorageException {
    private final long sequence;
    private transient @Nullable RecordDamage registry;

    DamagedRecordException(long sequence, Path file, long offset) {
        super("the record of sequence " + sequence + " is damaged", file, offset, null);
        this.sequence = sequence;
    }

    void registeredIn(RecordDamage damage) {
        registry = damage;
    }

    public long streamId() {
        return registry == null ? 0 : registry.streamId();
    }

    public long sequence() {
        return sequence;
    }

    /// Whether another replica may still provide the record, so that the message must not be skipped. False once the
    /// record is repaired or known to be lost. Confined to the group loop.
    public boolean isAwaitingRepair() {
        return registry != null && registry.isAwaitingRepair(sequence);
    }
}
