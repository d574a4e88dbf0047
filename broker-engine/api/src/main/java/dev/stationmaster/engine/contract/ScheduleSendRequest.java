package dev.stationmaster.engine.contract;

/// Asks the leader of a stream to publish the message of a pending schedule now; a [Reply] is the response. A schedule
/// with a single occurrence ends, and a repeating one keeps its next time. Sent on [#SUBJECTS] followed by the
/// stream's name.
///
/// @param sequence of the message that holds the schedule
public record ScheduleSendRequest(long sequence) {
    public static final String SUBJECTS = "$SM.API.SCHEDULE.SEND.";

    public enum Result {
        SENT,
        UNKNOWN_STREAM,
        /// Only the product itself and root may ask.
        NOT_ALLOWED,
        INVALID,
        /// The schedule has been published or canceled.
        NOT_PENDING,
        /// Nothing was published, for the reason in the reply.
        REFUSED,
        /// The leader changed, and the message may or may not have been published.
        UNKNOWN
    }

    /// @param sequence of the published message; 0 unless it was sent
    /// @param isPending whether the schedule remains after it was sent
    /// @param reason of a refusal; otherwise `""`
    public record Reply(Result result, long sequence, boolean isPending, String reason) {
        public static Reply without(Result result) {
            return new Reply(result, 0, false, "");
        }

        public static Reply refused(String reason) {
            return new Reply(Result.REFUSED, 0, false, reason);
        }
    }
}
