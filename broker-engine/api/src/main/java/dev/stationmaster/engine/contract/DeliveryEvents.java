package dev.stationmaster.engine.contract;

import com.fasterxml.jackson.annotation.JsonFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Asks the leader of a stream what happened to its deliveries, and has it go on recording that for a while.
/// Sent on [#SUBJECTS] with the stream's name behind; a [Page] answers.
///
/// @param after number of the last event that the asker has from this leader's record, 0 for none
/// @param limit events at most, 1 to [#EVENTS_MAX]
/// @param keepMillis how long to go on recording when nobody asks again, at most [#KEEP_MILLIS_MAX]
/// @param suspendMillis how long the leader records only on request instead of by default, at most
///     [#KEEP_MILLIS_MAX]; 0 ends a suspension and null leaves it unchanged. Older nodes ignore it.
public record DeliveryEvents(
        long after, int limit, long keepMillis, @Nullable Long suspendMillis) {
    public static final String SUBJECTS = "$SM.API.CONSUMER.DELIVERIES.";
    public static final int EVENTS_MAX = 10_000;
    public static final long KEEP_MILLIS_MAX = 600_000;

    /// [Event#deliveries()] of a [Kind#MOVED] after which earlier deliveries are no evidence of the consumer's order:
    /// it was deleted, or its limit of unacknowledged messages changed.
    public static final int RECONFIGURED = 1;

    public DeliveryEvents(long after, int limit, long keepMillis) {
        this(after, limit, keepMillis, null);
    }

    public enum Kind {
        DELIVERED,
        /// Settled by the client; with ack policy `all` everything below is as well.
        ACKED,
        /// The client wants it again.
        NAKED,
        /// The client gave it up for good.
        GIVEN_UP,
        /// It was past its last delivery.
        EXHAUSTED,
        /// The consumer was put elsewhere: what was out before counts no more, and what comes next may be any
        /// message.
        MOVED
    }

    /// @param number from 1, without gaps
    /// @param consumer index in [Page#consumers()]
    /// @param reader index in [Page#readers()]; -1 when it is not known
    /// @param deliveries so far
    /// @param atNanos since 1970, by the clock of the group
    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    public record Event(
            long number, Kind kind, long sequence, int consumer, int reader, int deliveries, long atNanos) {}

    /// @param node that leads
    /// @param record names this record: numbers of another one mean nothing
    /// @param sinceNanos when this record began; what was before is not in it
    /// @param first number of the oldest event that is still there for the asker
    /// @param last number of the newest
    /// @param consumers names by index
    /// @param readers connections by index: what their client calls itself, with the id of a Memphis SDK
    /// before `::`
    public record Page(
            ConsumerResult result,
            int node,
            String record,
            long sinceNanos,
            long first,
            long last,
            List<String> consumers,
            List<String> readers,
            List<Event> events) {
        public Page {
            consumers = List.copyOf(consumers);
            readers = List.copyOf(readers);
            events = List.copyOf(events);
        }

        public static Page without(ConsumerResult why) {
            return new Page(why, 0, "", 0, 0, 0, List.of(), List.of(), List.of());
        }
    }
}
