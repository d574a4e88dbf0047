package dev.stationmaster.engine.storage;

/// Which records of a [SegmentLog] still belong to the stream.
public interface LiveMessages {
    /// First message at or above the sequence, 0 for none.
    long next(long fromInclusive);

    /// Bytes that the stream counts for a message that it has.
    long accountedBytes(long sequence);
}
