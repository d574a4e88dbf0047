package dev.stationmaster.engine.storage;

/// A removal of a stream's oldest messages, as its segments need to know it. A segment that goes as a whole is counted
/// from its summary; any other from its index, without reading a record.
public interface OldestMessages {
    /// The last sequence to remove.
    long toInclusive();

    /// The removal also ends with the message that brings it to so many bytes.
    long bytesWanted();

    /// The stream's first message at or above the sequence, 0 for none.
    long nextMessage(long fromInclusive);

    /// Whether every sequence of the range has a message, and the stream counts for each just the bytes of its record.
    boolean countsAllBytes(long fromInclusive, long toInclusive);

    /// Bytes that the stream counts for a record.
    long accounted(int recordBytes, boolean hasHeaders);

    /// Called once for each subject that loses messages, all of them up to the sequence.
    void onSubject(String subject, long messages, long lastSequence);

    /// Called after the last [#onSubject], while the segment can still be read.
    default void beforeRemoval(Removed removed) {}

    /// What one segment lost: every message up to `lastSequence`.
    record Removed(long lastSequence, long messages, long bytes) {}
}
