package dev.stationmaster.engine.delivery;

import dev.stationmaster.engine.group.GroupScope;
import dev.stationmaster.engine.partition.LeaderSide.DeadLetter;
import dev.stationmaster.engine.partition.PartitionView;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// Where a leader's dead letters go; implemented by the room `deadletter`.
public interface DeadLetterSink {
    /// Takes one dead letter, writes it down elsewhere, and in the end proposes `OutboxDone` through the context.
    /// May be told the same one again after a leader change. Called on the group loop; must not block.
    ///
    /// @param trail the deliveries of this leader that led to it, the oldest first
    /// @return false when this node does not know yet what is to become of it: to be brought again later
    boolean take(GroupScope context, PartitionView partition, DeadLetter letter, List<FailedDelivery> trail);

    /// Counts failed messages that will be [taken][#take] later. Thread-safe.
    ///
    /// @param count negative for those that are no longer expected
    default void addExpected(int count) {}

    /// The dead letters that this node expects, or has not yet stored or copied. Thread-safe.
    default int backlog() {
        return 0;
    }

    /// Whether a message of this stream becomes a dead letter when its consumer gives it up.
    boolean keepsGivenUp(PartitionView partition);

    /// Which of these messages have a dead letter of the consumer that is neither resent and acknowledged nor dropped.
    /// One that was [taken][#take] counts until it is written. Fails if that is unknown. Must not block.
    default CompletableFuture<Set<Long>> findUnresolved(
            PartitionView partition, String consumer, List<Long> sequences) {
        return CompletableFuture.completedFuture(Set.of());
    }

    /// Deletes the consumer's dead letters of these messages, whose resent copies it has finished. Must not block.
    default CompletableFuture<Void> removeResent(PartitionView partition, String consumer, List<Long> sequences) {
        return CompletableFuture.completedFuture(null);
    }

    /// With its stream a message's dead letter goes too.
    void onStreamDeleted(long streamId);

    /// Takes a message that its consumer gave up with a reason after it had been settled already, so that no outbox
    /// holds
    /// it any more.
    ///
    /// @return false when too much waits: to be tried again later
    boolean takeSettled(PartitionView partition, String consumer, long sequence, String reason);
}
