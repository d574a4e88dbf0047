package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.stationclient.BlockingCalls;
import dev.stationmaster.engine.stationclient.QueueAdministration;
import dev.stationmaster.engine.stationclient.Station;
import dev.stationmaster.engine.stationclient.StationException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gives the queues of earlier releases their policy, once no node of those releases is left. It removes their limit of
/// ten deliveries, and moves their TTL and length limit from the station to the group. Every step can be repeated.
/// Thread-safe.
final class QueuePolicyMigration {
    private static final Logger LOG = LoggerFactory.getLogger(QueuePolicyMigration.class);

    private final AmqpServices services;
    private final QueueAdministration administration;
    private final AtomicBoolean isRunning = new AtomicBoolean();

    QueuePolicyMigration(AmqpServices services) {
        this.services = services;
        this.administration = services.node().queues();
    }

    /// Does not block.
    void sweep() {
        List<String> names = services.topology().queues().stream()
                .filter(QueuePolicyMigration::isDue)
                .map(Queue::name)
                .toList();
        if (!names.isEmpty() && administration.isAvailable() && isRunning.compareAndSet(false, true)) {
            Thread.ofVirtual().name("amqp-migration").start(() -> {
                try {
                    names.forEach(name -> services.topology()
                            .queue(name)
                            .filter(QueuePolicyMigration::isDue)
                            .ifPresent(this::tryMigrate));
                } finally {
                    isRunning.set(false);
                }
            });
        }
    }

    private static boolean isDue(Queue queue) {
        return queue.isReady()
                && queue.kind() == Queue.Kind.UNMIGRATED
                && !queue.address().isGroupOnly();
    }

    private void tryMigrate(Queue queue) {
        try {
            Optional<Station> station = services.node().station(queue.station());
            // During a restore the group is missing, and then the station's ID is not adopted yet.
            if (station.isPresent()
                    && (queue.stationId() == Queue.NOT_OWNED || queue.owns(station.get()))
                    && BlockingCalls.await(services.node().admin().describeGroup(queue.station(), queue.group()))
                            .isPresent()) {
                migrate(queue, station.get());
            }
        } catch (StationException e) {
            LOG.warn("Failed to migrate the AMQP queue of station {}; will retry: {}", queue.station(), e.getMessage());
        }
    }

    private void migrate(Queue queue, Station station) {
        Queue migrated = services.queues().migrated(queue);
        services.queues().declareGroup(migrated, services.node());
        Optional<String> limit = queue.settings().arguments().needingPolicy();
        if (limit.isPresent() && queue.owns(station)) {
            administration.removeStationLimits(queue.station());
        } else if (limit.isPresent() && migrated.kind() != Queue.Kind.POLICY) {
            LOG.warn(
                    "The argument {} of the AMQP queue of station {} has no effect, because the station has {} partitions",
                    limit.get(),
                    queue.station(),
                    station.partitions());
        }
        services.store().tryPut(migrated);
    }
}
