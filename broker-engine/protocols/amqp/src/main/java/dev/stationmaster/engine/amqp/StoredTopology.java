package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.contract.AmqpDefinitions;
import dev.stationmaster.engine.contract.AmqpDefinitions.BindingDefinition;
import dev.stationmaster.engine.contract.AmqpDefinitions.ExchangeDefinition;
import dev.stationmaster.engine.contract.AmqpDefinitions.QueueDefinition;
import dev.stationmaster.engine.stationclient.BlockingCalls;
import dev.stationmaster.engine.stationclient.RecordTable;
import dev.stationmaster.engine.stationclient.Station;
import dev.stationmaster.engine.stationclient.StoredRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Reads the topology from the table's leader, because this node's copy may be behind, as it is after a restore.
/// Thread-safe; the methods block.
final class StoredTopology {
    private final AmqpServices services;
    private final RecordTable table;

    StoredTopology(AmqpServices services, RecordTable table) {
        this.services = services;
        this.table = table;
    }

    List<String> temporaryStations() {
        return queues().stream()
                .filter(queue -> queue.settings().isTemporary() && queue.stationId() != Queue.NOT_OWNED)
                .map(Queue::station)
                .toList();
    }

    AmqpDefinitions export() {
        Set<String> temporary = new HashSet<>();
        Map<String, String> owned = new TreeMap<>();
        List<QueueDefinition> queues = new ArrayList<>();
        for (Queue queue : queues()) {
            Optional<Station> station = services.node().station(queue.station());
            if (queue.settings().isTemporary() || !queue.isReady() || station.isEmpty()) {
                temporary.add(queue.name());
                continue;
            }
            boolean isOwner = queue.owns(station.get());
            String name = VirtualHost.localName(queue.name());
            if (isOwner) {
                owned.put(AmqpDefinitions.key(vhostOf(queue.name()), name), queue.station());
            }
            queues.add(QueueDefinition.builder(name)
                    .vhost(vhostOf(queue.name()))
                    .durable(queue.settings().isDurable())
                    .autoDelete(queue.settings().isAutoDelete() ? Boolean.TRUE : null)
                    .sharesStation(isOwner ? null : Boolean.TRUE)
                    .arguments(JsonArguments.toJson(queue.settings().arguments().toTable()))
                    .build());
        }
        return new AmqpDefinitions(exchanges(), queues, bindings(temporary), owned);
    }

    private List<ExchangeDefinition> exchanges() {
        return records(TopologyFormat.EXCHANGE).stream()
                .map(record -> TopologyFormat.decodeExchange(record.value()))
                .sorted(Comparator.comparing(Exchange::name))
                .map(exchange -> ExchangeDefinition.builder(VirtualHost.localName(exchange.name()))
                        .vhost(vhostOf(exchange.name()))
                        .type(exchange.type().wireName())
                        .durable(exchange.isDurable())
                        .autoDelete(exchange.isAutoDelete())
                        .internal(exchange.isInternal())
                        .arguments(exchange.alternate()
                                .map(name -> Map.<String, Object>of(Exchange.ALTERNATE, VirtualHost.localName(name)))
                                .orElse(null))
                        .build())
                .toList();
    }

    private List<BindingDefinition> bindings(Set<String> omittedQueues) {
        return records(TopologyFormat.BINDING).stream()
                .map(record -> TopologyFormat.decodeBinding(record.value()))
                .filter(binding -> binding.isToExchange() || !omittedQueues.contains(binding.destination()))
                .sorted(Comparator.comparing(Binding::source)
                        .thenComparing(Binding::destination)
                        .thenComparing(Binding::key)
                        .thenComparing(TopologyFormat::keyOf))
                .map(binding -> BindingDefinition.builder(VirtualHost.localName(binding.source()))
                        .vhost(vhostOf(binding.source()))
                        .queue(binding.isToExchange() ? null : VirtualHost.localName(binding.destination()))
                        .toExchange(binding.isToExchange() ? VirtualHost.localName(binding.destination()) : null)
                        .key(binding.key())
                        .arguments(JsonArguments.toJson(binding.arguments()))
                        .user(services.router().existingUser(binding.users()))
                        .build())
                .toList();
    }

    /// Null for the default virtual host.
    private static @Nullable String vhostOf(String qualified) {
        VirtualHost host = VirtualHost.of(qualified);
        return host.isDefault() ? null : host.name();
    }

    /// Points the queues that had created these stations at their current IDs.
    void adopt(Set<String> stations) {
        queues().stream()
                .filter(queue -> queue.stationId() != Queue.NOT_OWNED && stations.contains(queue.station()))
                .forEach(this::adopt);
    }

    /// Makes the queue the owner of its station, if a queue of its kind could have created that.
    void adopt(Queue queue) {
        Optional<Station> station = services.node()
                .station(queue.station())
                .filter(queue.with(queue.state(), Queue.BEING_CREATED)::owns)
                .filter(found -> found.id() != queue.stationId());
        if (station.isEmpty()) {
            return;
        }
        // The consumers of a restored auto-delete queue were in another cluster; it waits for its first one here.
        Queue owner = queue.with(
                queue.isReady() ? Queue.State.READY : queue.state(),
                station.get().id());
        if (queue.kind() == Queue.Kind.GROUP) {
            owner = owner.with(Queue.Kind.POLICY);
            services.queues().declareGroup(owner, services.node());
        }
        if (services.store().tryPut(owner).isEmpty()) {
            services.topology().queue(queue.name()).ifPresent(this::adopt);
        }
    }

    private List<Queue> queues() {
        return records(TopologyFormat.QUEUE).stream()
                .map(record -> TopologyFormat.decodeQueue(record.value(), record.revision()))
                .sorted(Comparator.comparing(Queue::name))
                .toList();
    }

    private Collection<StoredRecord> records(String keyPrefix) {
        Map<String, StoredRecord> byKey = new HashMap<>();
        RecordTable.Page page = new RecordTable.Page(List.of(), 0, false);
        while (!page.isLast()) {
            page = BlockingCalls.await(table.page(keyPrefix + "#", page.through()));
            page.records().forEach(record -> byKey.put(record.key(), record));
        }
        return byKey.values();
    }
}
