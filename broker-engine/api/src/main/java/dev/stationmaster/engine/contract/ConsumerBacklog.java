package dev.stationmaster.engine.contract;

import java.util.List;

/// Asks the leader of a stream which messages up to a consumer's delivered mark are not settled. Sent on [#SUBJECTS]
/// with the stream's name behind; a [Reply] answers. Leaders that report [DeliveryStats] know this request.
///
/// @param from the first sequence to look at
public record ConsumerBacklog(String consumer, long from) {
    public static final String SUBJECTS = "$SM.API.CONSUMER.BACKLOG.";
    public static final int MESSAGES_MAX = 1000;

    /// Covers at least [#MESSAGES_MAX] stored messages from the first one that it lists, unless it is complete.
    ///
    /// @param inFlight delivered at least once, ascending
    /// @param waiting passed over and not delivered yet, ascending
    /// @param through the last sequence that was looked at
    /// @param complete whether that is the delivered mark or later
    public record Reply(
            ConsumerResult result, List<Long> inFlight, List<Long> waiting, long through, boolean complete) {
        public Reply {
            inFlight = List.copyOf(inFlight);
            waiting = List.copyOf(waiting);
        }

        public static Reply without(ConsumerResult why) {
            return new Reply(why, List.of(), List.of(), 0, false);
        }
    }
}
