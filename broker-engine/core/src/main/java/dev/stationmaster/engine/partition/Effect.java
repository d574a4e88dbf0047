package dev.stationmaster.engine.partition;

import dev.stationmaster.engine.consumer.ConsumerConfig;

/// What apply leaves to the group's leader to do. Handed over after the entry's publishers were answered, in the
/// order of what happened; an effect of a stream that is gone by then is left out. May be lost or repeated when
/// leaders change.
public sealed interface Effect {
    PartitionView partition();

    record StreamCreated(PartitionView partition) implements Effect {}

    record StreamUpdated(PartitionView partition) implements Effect {}

    record StreamDeleted(PartitionView partition) implements Effect {}

    /// The stream is about to move: its consumers' progress is to be recorded, and nothing more delivered.
    record StreamFrozen(PartitionView partition) implements Effect {}

    /// The frozen stream accepts no more progress.
    record StreamSealed(PartitionView partition) implements Effect {}

    /// The stream has moved here, or its move was undone.
    record StreamResumed(PartitionView partition) implements Effect {}

    /// Messages were removed other than by a consumer's progress, or the stream was restored.
    record StreamChanged(PartitionView partition) implements Effect {}

    /// Both ends belong to the range.
    record MessagesStored(PartitionView partition, long firstSequence, long lastSequence) implements Effect {}

    /// A stored message is to be published again, on another subject.
    ///
    /// @param lastOfSubject sequence of the message before it with the same subject, 0 for none
    record MessageRepublished(PartitionView partition, String destination, long lastOfSubject, StoredMessage message)
            implements Effect {}

    /// A consumer was created or took on other settings.
    record ConsumerPut(PartitionView partition, String consumer) implements Effect {}

    /// A consumer was put elsewhere in its stream.
    record ConsumerMoved(PartitionView partition, String consumer) implements Effect {}

    record ConsumerDeleted(PartitionView partition, String consumer) implements Effect {}

    /// A consumer was deleted, alone or with its stream, before it had settled its messages.
    ///
    /// @param isExact false if `messages` is an upper bound, because the stream could not be read
    record BacklogDeleted(PartitionView partition, ConsumerConfig consumer, Cause cause, long messages, boolean isExact)
            implements Effect {
        public enum Cause {
            /// By a request, or after its inactive threshold.
            GROUP_DELETED,
            LAST_MEMBER_LEFT,
            STATION_DELETED
        }
    }

    /// A consumer has finished resent copies, so the dead letters that they repeat are to be deleted.
    record ResendsFinished(PartitionView partition, String consumer) implements Effect {}

    /// A dead letter was put into the group's outbox, or was found there when this node became leader.
    record DeadLettered(PartitionView partition, LeaderSide.DeadLetter letter) implements Effect {}

    /// A message past its last delivery stays pending, because the group's outbox has no room for it. To be brought
    /// again.
    record OutboxFull(PartitionView partition, Partition.ExhaustedMessage message) implements Effect {}
}
