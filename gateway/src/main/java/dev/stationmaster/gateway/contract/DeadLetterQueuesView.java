package dev.stationmaster.gateway.contract;

import java.util.List;

/// `GET /api/console/dead-letter-queues`: the messages that wait in AMQP dead-letter queues, by cause.
///
/// @param unreadable the stations of the queues that could not be read now
public record DeadLetterQueuesView(List<Cause> causes, List<String> unreadable) {
    public static final DeadLetterQueuesView NONE = new DeadLetterQueuesView(List.of(), List.of());

    /// @param queue the dead-letter queue, which `station` stores
    /// @param failedQueue the queue in the newest entry of `x-death`, with its `reason`
    /// @param isPartial whether only the queue's oldest messages were counted
    public record Cause(
            String vhost,
            String queue,
            String station,
            String failedQueue,
            String reason,
            long count,
            boolean isPartial) {
        /// Returns these messages to the queue that failed them.
        public ReplayRequest moveBack() {
            return ReplayRequest.of(
                    ReplayRequest.Source.range(station, 0, "oldest", "newest", "")
                            .withCause(failedQueue, reason),
                    ReplayRequest.Target.MOVE_BACK);
        }
    }

    public DeadLetterQueuesView {
        causes = List.copyOf(causes);
        unreadable = List.copyOf(unreadable);
    }

    /// Those in this station's queue, or from it.
    public DeadLetterQueuesView of(String station) {
        return new DeadLetterQueuesView(
                causes.stream()
                        .filter(cause -> cause.station().equals(station)
                                || cause.failedQueue().equals(station))
                        .toList(),
                unreadable.stream().filter(station::equals).toList());
    }
}
