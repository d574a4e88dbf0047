package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.stationclient.BlockingCalls;
import dev.stationmaster.engine.stationclient.NodeLiveness;
import dev.stationmaster.engine.stationclient.StationException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Deletes, for the whole cluster, what no connection will: the queues of lost nodes, expired and half-made queues,
/// and bindings that lack an end. Confined to the thread that sweeps; deletions run beside it, one batch at a time.
final class Sweeper {
    private static final Logger LOG = LoggerFactory.getLogger(Sweeper.class);

    /// What other nodes did may not be visible here for a moment.
    private static final Duration GRACE = Duration.ofSeconds(2);

    /// As long as a node may be unreachable, whose consumers are not counted meanwhile.
    private static final Duration UNREACHABLE = Duration.ofSeconds(5);

    private static final Duration STUCK = Duration.ofSeconds(2 * BlockingCalls.TIMEOUT_SECONDS);

    private final AmqpServices services;
    private final NodeLiveness liveness;
    private final AtomicBoolean isDeleting = new AtomicBoolean();

    /// Since when each condition has held at every sweep, in ticks.
    private Map<Suspicion, Long> previous = Map.of();

    private Map<Suspicion, Long> current = new HashMap<>();
    private long nowNanos;

    private record Suspicion(String condition, Object subject) {}

    Sweeper(AmqpServices services) {
        this.services = services;
        this.liveness = services.context().stations().liveness();
        this.nowNanos = System.nanoTime();
    }

    void sweep() {
        long now = System.nanoTime();
        // After a gap, another node has led, and this one has missed what was used meanwhile.
        previous = now - nowNanos > UNREACHABLE.toNanos() ? Map.of() : current;
        current = new HashMap<>();
        nowNanos = now;
        List<Queue> queues =
                services.topology().queues().stream().filter(this::isAbandoned).toList();
        List<Binding> bindings = services.store()
                .bindingsWhere(binding -> lacksAnEnd(binding) && hasLasted("orphaned", binding, UNREACHABLE));
        List<Queue> consumed = services.topology().queues().stream()
                .filter(this::hasUnrecordedConsumer)
                .toList();
        if ((!queues.isEmpty() || !bindings.isEmpty() || !consumed.isEmpty())
                && isDeleting.compareAndSet(false, true)) {
            Thread.ofVirtual().name("amqp-sweep").start(() -> apply(queues, bindings, consumed));
        }
    }

    /// A node that could not see its consumer has renewed the auto-delete queue, which would outlive that consumer.
    private boolean hasUnrecordedConsumer(Queue queue) {
        return queue.settings().isAutoDelete()
                && queue.state() == Queue.State.READY
                && services.usage().consumerCount(queue) > 0
                && hasLasted("consumed", queue, GRACE);
    }

    private boolean isAbandoned(Queue queue) {
        if (!queue.isReady()) {
            return hasLasted("unfinished", queue, STUCK) || isProcessLost(queue);
        }
        if (services.node().station(queue.station()).isEmpty()) {
            return hasLasted("without station", queue, GRACE);
        }
        if (queue.settings().isExclusive() && isProcessLost(queue)) {
            return true;
        }
        long expiresMillis = queue.settings().arguments().expiresMillis();
        if ((expiresMillis < 0 && !queue.settings().isAutoDelete())
                || services.usage().isInUse(queue)) {
            return false;
        }
        if (expiresMillis >= 0
                && hasLasted("unused", queue, Duration.ofMillis(expiresMillis).plus(GRACE))) {
            return true;
        }
        return queue.state() == Queue.State.CONSUMED
                ? hasLasted("without consumers", queue, UNREACHABLE)
                : queue.settings().isTemporary() && isProcessLost(queue);
    }

    private boolean isProcessLost(Queue queue) {
        return liveness.isLost(queue.declarer().process());
    }

    private boolean lacksAnEnd(Binding binding) {
        Topology topology = services.topology();
        boolean hasDestination = binding.isToExchange()
                ? topology.exchange(binding.destination()).isPresent()
                : topology.queue(binding.destination()).isPresent()
                        || services.router().queue(binding.destination()).isPresent();
        return !hasDestination || topology.exchange(binding.source()).isEmpty();
    }

    private boolean hasLasted(String condition, Object subject, Duration time) {
        Suspicion suspicion = new Suspicion(condition, subject);
        long since = previous.getOrDefault(suspicion, nowNanos);
        current.put(suspicion, since);
        return nowNanos - since >= time.toNanos();
    }

    private void apply(List<Queue> queues, List<Binding> bindings, List<Queue> consumed) {
        try {
            for (Queue queue : queues) {
                LOG.debug("Deleting abandoned AMQP queue {}", queue.name());
                services.queues().deleteIf(queue.name(), found -> found.equals(queue) && !isNeededAgain(found));
            }
            services.store().delete(bindings.stream().filter(this::lacksAnEnd).toList());
            consumed.forEach(services.queues()::markConsumed);
        } catch (StationException e) {
            LOG.warn("Failed to sweep AMQP queues and bindings; will retry: {}", e.getMessage());
        } finally {
            isDeleting.set(false);
        }
    }

    /// A long batch reaches a queue well after the decision.
    private boolean isNeededAgain(Queue queue) {
        return queue.isReady()
                && services.node().station(queue.station()).isPresent()
                && (services.usage().isInUse(queue) || hasOtherMembers(queue));
    }

    /// Only the group's leader knows of members that use another protocol. Blocks.
    private boolean hasOtherMembers(Queue queue) {
        if (queue.settings().isExclusive()) {
            return false;
        }
        long expiresMillis = queue.settings().arguments().expiresMillis();
        Duration time = expiresMillis < 0 ? UNREACHABLE : Duration.ofMillis(expiresMillis);
        return BlockingCalls.await(services.node().admin().isConsumedWithin(queue.station(), queue.group(), time));
    }
}
