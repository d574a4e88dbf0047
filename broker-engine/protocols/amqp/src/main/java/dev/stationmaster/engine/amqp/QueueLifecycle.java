package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.stationclient.BlockingCalls;
import dev.stationmaster.engine.stationclient.GroupSpec;
import dev.stationmaster.engine.stationclient.Station;
import dev.stationmaster.engine.stationclient.StationClient;
import dev.stationmaster.engine.stationclient.StationException;
import dev.stationmaster.engine.stationclient.StationServices;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Creates and deletes queues with their stations and groups. The caller checks the rights. Thread-safe; the methods
/// block.
final class QueueLifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(QueueLifecycle.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);
    private static final long RETRY_SECONDS = 10;

    private final Topology topology;
    private final TopologyStore store;
    private final StationClient node;
    private final StationServices stations;
    private final String process;

    /// The exclusive queues of this process's closed connections, until they are deleted.
    private final Set<Ownership> released = ConcurrentHashMap.newKeySet();

    private record Ownership(String queue, String connection) {
        static Ownership of(Queue queue) {
            return new Ownership(queue.name(), queue.declarer().connection());
        }
    }

    /// @param node has all rights
    QueueLifecycle(Topology topology, TopologyStore store, StationClient node, StationServices stations) {
        this.topology = topology;
        this.store = store;
        this.node = node;
        this.stations = stations;
        this.process = stations.liveness().id();
    }

    /// The declared queue of that name. Waits while it is being created or deleted, or its station is missing: either
    /// this node has not heard of the station yet, or the sweep is about to remove the queue.
    Optional<Queue> awaitStable(String name) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(BlockingCalls.TIMEOUT_SECONDS);
        while (true) {
            Optional<Queue> queue = topology.queue(name);
            if (queue.isEmpty()
                    || (queue.get().isReady()
                            && node.station(queue.get().station()).isPresent())) {
                return queue;
            }
            if (System.nanoTime() - deadline > 0) {
                throw BlockingCalls.unavailable("queue '" + name + "' is still being created or deleted");
            }
            BlockingCalls.backOff(POLL_INTERVAL);
        }
    }

    /// @return empty if another client was faster
    Optional<Queue> tryCreate(String name, QueueAddress address, QueueSettings settings, StationClient client) {
        Queue.Declarer declarer =
                new Queue.Declarer(client.identity().user(), client.identity().connectionId(), process);
        long stationId = client.station(address.station()).isPresent() ? Queue.NOT_OWNED : Queue.BEING_CREATED;
        Queue queue = migrated(new Queue(
                name, address, settings, Queue.Kind.UNMIGRATED, declarer, Queue.State.CREATING, stationId, 0));
        requireApplicable(queue);
        return store.tryPut(queue).flatMap(claimed -> complete(claimed, client));
    }

    /// The queue with the kind that its station and the cluster's feature level allow.
    Queue migrated(Queue queue) {
        if (!node.queues().isAvailable() || queue.hasPolicy()) {
            return queue;
        }
        QueueArguments arguments = queue.settings().arguments();
        boolean wantsPolicy = arguments.needingPolicy().isPresent() || queue.hasDeadLetterExchange();
        boolean mayHavePolicy = !queue.address().isGroupOnly()
                && node.station(queue.station())
                        .filter(station -> station.partitions() == 1)
                        .isPresent();
        boolean hasPolicy = queue.stationId() != Queue.NOT_OWNED || (wantsPolicy && mayHavePolicy);
        return queue.with(hasPolicy ? Queue.Kind.POLICY : Queue.Kind.GROUP);
    }

    private void requireApplicable(Queue queue) {
        QueueArguments arguments = queue.settings().arguments();
        Optional<String> refused = queue.hasPolicy()
                ? Optional.empty()
                : queue.stationId() == Queue.NOT_OWNED
                        ? arguments.needingPolicy()
                        : arguments.unknownToEarlierReleases();
        if (refused.isPresent()) {
            throw AmqpException.precondition(
                    queue.kind() == Queue.Kind.UNMIGRATED
                            ? node.queues().unavailableReason("the argument " + refused.get())
                            : "the argument " + refused.get() + " cannot apply to queue '" + queue.name()
                                    + "', which is a group of the existing station " + queue.station()
                                    + "; use a queue name of its own, or a station with one partition");
        }
    }

    private Optional<Queue> complete(Queue claimed, StationClient client) {
        long stationId = Queue.NOT_OWNED;
        try {
            if (claimed.stationId() == Queue.BEING_CREATED
                    && BlockingCalls.await(client.admin().declareStation(claimed.station(), claimed.stationSpec()))) {
                stationId = client.station(claimed.station()).map(Station::id).orElse(Queue.NOT_OWNED);
            }
            declareGroup(claimed, client);
        } catch (StationException e) {
            abandon(claimed, stationId);
            throw e;
        }
        return store.tryPut(claimed.with(Queue.State.READY, stationId));
    }

    /// Undoes a failed creation. What existed before it stays.
    private void abandon(Queue claimed, long stationId) {
        if (stationId == Queue.NOT_OWNED) {
            store.delete(claimed);
        } else {
            tryDelete(claimed, node);
        }
    }

    /// A producer without the right to read also creates the group of its own queue.
    void declareGroup(Queue queue, StationClient client) {
        StationClient creator = client.mayRead(queue.station()) ? client : node;
        GroupSpec spec = queue.groupSpec();
        BlockingCalls.await(creator.admin().declareGroup(queue.station(), spec));
        if (!queue.hasPolicy() && queue.setsDeliveryLimit() && !queue.address().isGroupOnly()) {
            BlockingCalls.await(creator.admin().setDeliveryLimit(queue.station(), queue.group(), spec.deliveriesMax()));
        }
    }

    /// Records that an auto-delete queue has had a consumer.
    void markConsumed(Queue queue) {
        if (queue.settings().isAutoDelete() && queue.state() == Queue.State.READY) {
            store.tryPut(queue.with(Queue.State.CONSUMED, queue.stationId()));
        }
    }

    /// Makes an auto-delete queue wait for its next consumer, as if this process had just created it. Does nothing if
    /// its record has changed.
    void tryRenew(Queue queue) {
        store.tryPut(queue.with(queue.declarer().on(process)).with(Queue.State.READY, queue.stationId()));
    }

    /// Deletes the queue's bindings, and its station if AMQP created that, or else its group.
    ///
    /// @return false if the queue's record has changed
    boolean tryDelete(Queue queue, StationClient client) {
        if (queue.state() == Queue.State.CREATING && queue.stationId() == Queue.NOT_OWNED) {
            // The group and the bindings may be older than the unfinished declaration.
            store.delete(queue);
            return true;
        }
        Optional<Queue> marked = queue.isDeclared() ? store.tryPut(queue.deletingOn(process)) : Optional.of(queue);
        if (marked.isEmpty()) {
            return false;
        }
        store.delete(store.bindingsWhere(binding -> binding.leadsToQueue(queue.name())));
        if (client.station(queue.station()).filter(queue::owns).isPresent()) {
            BlockingCalls.await(client.admin().deleteStation(queue.station()));
            awaitGone(queue);
        } else if (queue.stationId() == Queue.NOT_OWNED) {
            BlockingCalls.await(client.admin().deleteGroup(queue.station(), queue.group()));
        }
        if (queue.isDeclared()) {
            store.delete(marked.get());
        }
        return true;
    }

    /// Otherwise the next declaration would take the deleted station for an existing one.
    private void awaitGone(Queue queue) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(BlockingCalls.TIMEOUT_SECONDS);
        while (node.station(queue.station()).filter(queue::owns).isPresent() && System.nanoTime() - deadline < 0) {
            BlockingCalls.backOff(POLL_INTERVAL);
        }
    }

    /// Deletes a queue with the node's rights if the condition holds.
    ///
    /// @return false if that failed
    boolean deleteIf(String name, Predicate<Queue> condition) {
        try {
            Optional<Queue> queue = topology.queue(name).filter(condition);
            while (queue.isPresent() && !tryDelete(queue.get(), node)) {
                BlockingCalls.backOff(POLL_INTERVAL);
                queue = topology.queue(name).filter(condition);
            }
            return true;
        } catch (StationException e) {
            LOG.warn("Failed to delete AMQP queue {}; will retry: {}", name, e.getMessage());
            return false;
        }
    }

    /// Lets any client replace these exclusive queues of a closing connection.
    void unlock(List<Queue> queues) {
        queues.stream().map(Ownership::of).forEach(released::add);
    }

    /// Deletes the exclusive queues that a closed connection still has.
    void release(String connection, List<Queue> queues) {
        List<Ownership> owned = queues.stream().map(Ownership::of).toList();
        released.addAll(owned);
        released.removeIf(each -> each.connection().equals(connection) && !owned.contains(each));
        owned.forEach(this::deleteEventually);
    }

    boolean isReleased(Queue queue) {
        return released.contains(Ownership.of(queue));
    }

    /// After a failure it tries again in the background, because the sweep would not notice the queue.
    private void deleteEventually(Ownership owned) {
        if (deleteIf(owned.queue(), queue -> queue.isExclusiveTo(owned.connection()))) {
            released.remove(owned);
        } else {
            Runnable retry = () -> Thread.ofVirtual().name("amqp-deletion").start(() -> deleteEventually(owned));
            stations.scheduler().schedule(retry, RETRY_SECONDS, TimeUnit.SECONDS);
        }
    }
}
