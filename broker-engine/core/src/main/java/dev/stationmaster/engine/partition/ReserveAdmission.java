package dev.stationmaster.engine.partition;

import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.replication.PartitionCommand;

/// The writes that a full node needs in order to empty itself, and admits from its reserve: the records of sessions and
/// queues, and accepted messages that only move.
public final class ReserveAdmission {
    /// The subjects of the streams that hold the protocol servers' records.
    public static final String RECORD_SUBJECTS = "$SM.RECORDS.";

    /// Marks a message that a queue has passed to its dead-letter exchange.
    public static final String ORIGIN_HEADER = "sm-origin";

    private ReserveAdmission() {}

    /// Ask only for a message of the node itself: a NATS client could name either.
    public static boolean admits(String subject, byte[] headers) {
        return subject.startsWith(RECORD_SUBJECTS) || HeaderBlock.value(headers, ORIGIN_HEADER) != null;
    }

    /// A client's message gets this far only until its node knows that the group is full.
    static boolean admits(PartitionCommand command) {
        return switch (command) {
            case PartitionCommand.Append append -> admits(append.subject(), append.headers());
            case PartitionCommand.UploadBegin begin -> admits(begin.subject(), begin.headers());
            // Apply refuses these unless their beginning was admitted.
            case PartitionCommand.UploadPart _, PartitionCommand.UploadCommit _ -> true;
            case PartitionCommand.FireSchedules fire ->
                fire.firings().stream().allMatch(firing -> firing.nextNanos() == 0);
            default -> false;
        };
    }
}
