package dev.stationmaster.engine.contract;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// A page of the AMQP queues that have a station of their own, from the responding node's copy of the topology.
///
/// @param version of all queues; the same on every node that has the same ones
/// @param queues ascending by station; none if the request has this version
/// @param next the `after` of the next page; null on the last one
public record QueueListing(
        String version,
        List<DeclaredQueue> queues,
        @Nullable String next) {
    /// Takes a [Request]. A response to a failed request has only the field `error`.
    public static final String SUBJECT = "$SM.API.AMQP.QUEUE_LISTING";

    public static final QueueListing NONE = new QueueListing("0", List.of(), null);

    /// Strings that do not apply are empty.
    ///
    /// @param version that the caller has
    /// @param after the station after which the page begins
    /// @param name selects the queues that [match][QueueName#matches] it
    public record Request(String version, String after, String name) {}

    public QueueListing {
        queues = List.copyOf(queues);
    }
}
