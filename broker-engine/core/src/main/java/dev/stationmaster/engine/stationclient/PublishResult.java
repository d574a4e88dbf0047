package dev.stationmaster.engine.stationclient;

/// What became of a [Publication].
public sealed interface PublishResult {
    /// Committed by a quorum.
    ///
    /// @param partition from 1
    /// @param isDuplicate whether an earlier message with its ID has this sequence
    record Stored(int partition, long sequence, boolean isDuplicate) implements PublishResult {}

    /// Certainly not stored. If a [TopicRouter]'s copy was refused, the original and other copies may be stored.
    ///
    /// @param isDeadLetter whether its dead letter was awaited and written
    record Refused(StationException.Kind kind, String reason, boolean isDeadLetter) implements PublishResult {
        Refused(StationException.Kind kind, String reason) {
            this(kind, reason, false);
        }
    }

    /// It may have been stored.
    record Unknown(String reason) implements PublishResult {}
}
