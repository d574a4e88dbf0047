package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.stationclient.BlockingCalls;
import dev.stationmaster.engine.stationclient.NodeLiveness;
import dev.stationmaster.engine.stationclient.StationException;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Settles the queues of a process that has ended before its clients declare them again. The [Sweeper] would do so
/// seconds later. Thread-safe; the methods block.
record OrphanedQueues(AmqpServices services) {
    private static final Logger LOG = LoggerFactory.getLogger(OrphanedQueues.class);
    private static final Duration SWEEP_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /// Call it before this node admits clients. Other nodes may have consumers of an auto-delete queue that this one
    /// has not heard of yet, so only a single node decides about those.
    void settlePredecessor() {
        boolean isAlone = liveness().isOnlyNode();
        for (Queue queue : services.topology().queues()) {
            if (!liveness().isPredecessor(queue.declarer().process())) {
                continue;
            }
            if (!queue.isReady()
                    || queue.settings().isExclusive()
                    || (isAlone && queue.settings().isTemporary())) {
                services.queues().deleteIf(queue.name(), queue::equals);
            } else if (isAlone && queue.state() == Queue.State.CONSUMED) {
                tryRenew(queue);
            }
        }
    }

    private void tryRenew(Queue queue) {
        try {
            services.queues().tryRenew(queue);
        } catch (StationException e) {
            LOG.warn("Failed to keep auto-delete queue {} for its next consumer: {}", queue.name(), e.getMessage());
        }
    }

    /// Prepares the declaration of an existing queue: deletes an exclusive queue whose connection has closed here, or
    /// the user's own that was lost with its node, and keeps an auto-delete queue for its next consumer.
    ///
    /// @return whether the queue's record is outdated now
    boolean tryReclaim(Queue queue, String user) {
        if (queue.settings().isExclusive()) {
            boolean isFree = services.queues().isReleased(queue)
                    || (isOrphaned(queue) && queue.declarer().user().equals(user));
            if (isFree && !services.queues().deleteIf(queue.name(), queue::equals)) {
                // Clients retry after this error, but not after being told that the queue is locked.
                throw BlockingCalls.unavailable(
                        "queue '" + queue.name() + "' of a closed connection is not deleted yet");
            }
            return isFree;
        }
        boolean wouldBeSwept =
                queue.state() == Queue.State.CONSUMED || (queue.settings().isTemporary() && isOrphaned(queue));
        if (wouldBeSwept && services.usage().consumerCount(queue) == 0) {
            services.queues().tryRenew(queue);
            return true;
        }
        return false;
    }

    /// Waits until the orphaned exclusive queues of an auto-delete exchange are swept or reachable again. Otherwise
    /// the sweep would delete the exchange after it was declared again.
    void awaitSweep(Exchange exchange) {
        List<String> queues = services
                .store()
                .bindingsWhere(binding -> binding.source().equals(exchange.name()) && !binding.isToExchange())
                .stream()
                .map(Binding::destination)
                .toList();
        long deadline = System.nanoTime() + SWEEP_TIMEOUT.toNanos();
        while (queues.stream().anyMatch(this::isOrphanedExclusive) && System.nanoTime() - deadline < 0) {
            BlockingCalls.backOff(POLL_INTERVAL);
        }
    }

    private boolean isOrphanedExclusive(String name) {
        return services.topology()
                .queue(name)
                .filter(queue -> queue.settings().isExclusive() && (isOrphaned(queue) || !queue.isReady()))
                .isPresent();
    }

    private boolean isOrphaned(Queue queue) {
        return !liveness().isReachable(queue.declarer().process());
    }

    private NodeLiveness liveness() {
        return services.context().stations().liveness();
    }
}
