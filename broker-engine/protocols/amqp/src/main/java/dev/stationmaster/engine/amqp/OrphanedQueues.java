package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.stationclient.NodeLiveness;
import dev.stationmaster.engine.stationclient.StationException;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Settles the queues of a process that has ended before its clients declare them again. The [Sweeper] would do so
/// seconds later. Thread-safe; the methods block.
record OrphanedQueues(AmqpServices services) {
    private static final Logger LOG = LoggerFactory.getLogger(OrphanedQueues.class);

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

    /// Prepares the declaration of an existing queue: deletes the user's exclusive queue whose connection has ended
    /// with its node, and keeps an auto-delete queue without consumers for its next one.
    ///
    /// @return whether the queue's record is outdated now
    boolean tryReclaim(Queue queue, String user) {
        if (queue.settings().isExclusive()) {
            return isOrphaned(queue)
                    && queue.declarer().user().equals(user)
                    && services.queues().deleteIf(queue.name(), queue::equals);
        }
        boolean wouldBeSwept =
                queue.state() == Queue.State.CONSUMED || (queue.settings().isTemporary() && isOrphaned(queue));
        if (wouldBeSwept && services.usage().consumerCount(queue) == 0) {
            services.queues().tryRenew(queue);
            return true;
        }
        return false;
    }

    /// Removes the bindings of orphaned exclusive queues from an auto-delete exchange, which may delete it. Otherwise
    /// the sweep would delete it after it was declared again.
    void unbindFrom(Exchange exchange) {
        Predicate<Queue> isDoomed = queue -> queue.settings().isExclusive() && isOrphaned(queue);
        services.store()
                .delete(services.store()
                        .bindingsWhere(binding -> binding.source().equals(exchange.name())
                                && !binding.isToExchange()
                                && services.topology()
                                        .queue(binding.destination())
                                        .filter(isDoomed)
                                        .isPresent()));
    }

    private boolean isOrphaned(Queue queue) {
        return !liveness().isReachable(queue.declarer().process());
    }

    private NodeLiveness liveness() {
        return services.context().stations().liveness();
    }
}
