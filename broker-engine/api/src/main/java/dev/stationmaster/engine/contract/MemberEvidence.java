package dev.stationmaster.engine.contract;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What the leader of one Raft group has observed of members that may be at fault, since it took over. Times are in
/// milliseconds since 1970, by the cluster's clock.
///
/// @param consumers only those with a sign of a fault
public record MemberEvidence(String raftGroup, int node, long atMillis, List<ConsumerEvidence> consumers) {
    /// Occurrences belong to one [Episode] unless they are this far apart. It is reported for as long after its last.
    public static final Duration EPISODE_GAP = Duration.ofMinutes(5);

    /// One consumer of one stream.
    ///
    /// @param sharesWork false if members may be idle by design, such as the standbys of a single active consumer
    /// @param pushSubject `""` for a pull consumer
    /// @param loops the unsettled messages that have failed most often
    public record ConsumerEvidence(
            String stream,
            String consumer,
            boolean sharesWork,
            String pushSubject,
            List<MemberState> members,
            List<Loop> loops) {}

    /// One connection. A *reply* is an ack, a negative ack or a rejection.
    ///
    /// @param client [ClientLookup.Ref#SUBSCRIBERS] stands for the deliveries of a push consumer
    /// @param seenMillis when it last pulled, received or replied
    /// @param held its unsettled messages
    /// @param oldestHeldMillis how long it has held the oldest of them
    /// @param silenceMillis how long it has owed a reply without sending one, or reporting progress
    /// @param timeouts deliveries whose ack wait has expired since its last reply
    /// @param workMillis the mean time that it needs for a message; 0 before its first ack
    /// @param idleMillis how long it has been ready for a message without getting one; -1 if it is not ready
    /// @param lateAcks those that came after the message was delivered again
    public record MemberState(
            ClientLookup.Ref client,
            long seenMillis,
            int held,
            long oldestHeldMillis,
            long silenceMillis,
            long replies,
            long timeouts,
            long workMillis,
            long idleMillis,
            @Nullable Episode lateAcks,
            @Nullable Episode rejections) {}

    /// @param replies all of the member's replies since the first occurrence, including these
    /// @param queued those whose message spent most of its time behind others in the client
    /// @param retried rejections of a message that had been delivered before
    /// @param longestMillis from a delivery to its reply, among the occurrences
    public record Episode(
            long count,
            long queued,
            long retried,
            long replies,
            long firstMillis,
            long lastMillis,
            long longestMillis) {}

    /// @param holders the oldest first
    /// @param isPartial whether earlier holders were forgotten
    public record Loop(long sequence, List<Holder> holders, boolean isPartial) {}

    /// The failed deliveries of one message to one connection, or one failed delivery of a push consumer.
    ///
    /// @param returns negative acks without a delay to speak of
    /// @param departures how often an MQTT, AMQP or gRPC member left the group with the message
    /// @param firstMillis when the first of them was delivered
    /// @param lastMillis when the last of them failed
    public record Holder(
            ClientLookup.Ref client, int returns, int timeouts, int departures, long firstMillis, long lastMillis) {}
}
