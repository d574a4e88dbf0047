package dev.stationmaster.engine.contract;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Asks the leader of a stream what became of messages in some of its consumers. Sent on [#SUBJECTS] with the stream's
/// name behind; a [Reply] answers. A node of an earlier release does not know it.
///
/// @param sequences the consumers' filters are not applied to them
public record DispositionQuery(List<String> consumers, List<Long> sequences) {
    public static final String SUBJECTS = "$SM.API.CONSUMER.DISPOSITIONS.";

    /// Of consumers times sequences.
    public static final int RESULTS_MAX = 20_000;

    /// The labels of a message that is still in the backlog.
    public static final String WAITING = "waiting";

    public static final String IN_FLIGHT = "inflight";

    /// Those two, and the label of each disposition.
    public static final List<String> LABELS = List.of(
            WAITING,
            IN_FLIGHT,
            "acknowledged",
            "dead-lettered",
            "resent",
            "dropped",
            "dead-letter-expired",
            "forwarded",
            "discarded",
            "saved",
            "skipped",
            "removed",
            "expired",
            "before-start",
            "republished",
            "not-recorded");

    public DispositionQuery {
        consumers = List.copyOf(consumers);
        sequences = List.copyOf(sequences);
    }

    /// Whether the label is of a later offer than a dead letter of the same message and group name: after a reset, or
    /// to a new group of that name.
    public static boolean supersedesDeadLetter(@Nullable String label) {
        return WAITING.equals(label) || IN_FLIGHT.equals(label) || "acknowledged".equals(label);
    }

    /// @param labels for each consumer that exists, one label for each sequence: a disposition, [#WAITING] or
    ///     [#IN_FLIGHT]
    public record Reply(ConsumerResult result, Map<String, List<String>> labels) {
        public Reply {
            labels = Map.copyOf(labels);
        }

        public static Reply without(ConsumerResult why) {
            return new Reply(why, Map.of());
        }
    }
}
