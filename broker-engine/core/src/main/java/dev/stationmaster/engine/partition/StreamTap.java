package dev.stationmaster.engine.partition;

/// Observes the messages of one replica during apply. It must not change the stream, block or throw.
public interface StreamTap {
    void onStored(StoredMessage message);

    /// Messages of this range are being deleted, purged or expired, not removed because they were consumed.
    void onDiscarded(long fromInclusive, long toInclusive);
}
