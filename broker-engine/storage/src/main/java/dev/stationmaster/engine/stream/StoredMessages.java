package dev.stationmaster.engine.stream;

import dev.stationmaster.engine.storage.OldestMessages;

/// Port to the messages of a stream that lie in files. Sequences passed in are those of messages that were stored and
/// not removed, unless it says otherwise. Called only by [StreamState] and its parts.
public interface StoredMessages {
    /// @param accounted bytes that the stream counts for it
    void append(long sequence, long timeNanos, String subject, byte[] headers, byte[] payload, long accounted);

    long timeNanos(long sequence);

    String subject(long sequence);

    /// Bytes that a file store counts for it.
    long fileBytes(long sequence);

    boolean hasHeaders(long sequence);

    /// First message at or above `fromInclusive` with this subject, removed ones too; 0 for none.
    long next(String subject, long fromInclusive, long toInclusive);

    /// Last message at or below `fromInclusive` with this subject, removed ones too; 0 for none.
    long previous(String subject, long fromInclusive, long toInclusive);

    /// The message no longer belongs to the stream.
    void onRemoved(long sequence, long accounted);

    /// The highest sequence up to which no message is younger than the time, provided that times never fall.
    long lastNotAfter(long timeNanos);

    /// Last sequence of the segment with this one, if it is sealed, has one subject and its last record is not younger
    /// than the time; else 0.
    long endOfSegmentNotAfter(long sequence, long timeNanos);

    /// Removes the oldest messages of one segment; [#onRemovedBelow] follows.
    OldestMessages.Removed removeOldest(OldestMessages removal);

    /// No message below this sequence belongs to the stream any more.
    void onRemovedBelow(long sequence);

    /// No message below this sequence belongs to the stream any more, and there is none above it.
    void onAllRemoved(long nextSequence);
}
