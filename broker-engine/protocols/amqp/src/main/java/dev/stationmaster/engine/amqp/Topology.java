package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.stationclient.RecordView;
import dev.stationmaster.engine.stationclient.Station;
import dev.stationmaster.engine.stationclient.StoredRecord;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// This node's copy of the cluster's exchanges, queues and bindings. The services' thread updates it; any thread may
/// read.
final class Topology implements RecordView.Observer {
    // By name.
    private final Map<String, Exchange> exchanges = new ConcurrentHashMap<>();
    private final Map<String, Queue> queues = new ConcurrentHashMap<>();
    private final Map<String, BindingIndex> indexes = new ConcurrentHashMap<>();

    /// The queues for which AMQP creates a station, by the station's name.
    private final Map<String, Queue> owners = new ConcurrentHashMap<>();

    // By record key.
    private final Map<String, Binding> bindings = new ConcurrentHashMap<>();
    private final Map<String, String> names = new HashMap<>();

    @Override
    public void onChange(String key, Optional<StoredRecord> record) {
        if (record.isPresent()) {
            put(key, record.get());
        } else {
            remove(key);
        }
    }

    private void put(String key, StoredRecord record) {
        if (key.startsWith(TopologyFormat.EXCHANGE)) {
            Exchange exchange = TopologyFormat.decodeExchange(record.value());
            names.put(key, exchange.name());
            exchanges.put(exchange.name(), exchange);
        } else if (key.startsWith(TopologyFormat.QUEUE)) {
            Queue queue = TopologyFormat.decodeQueue(record.value(), record.revision());
            names.put(key, queue.name());
            queues.put(queue.name(), queue);
            if (queue.stationId() != Queue.NOT_OWNED) {
                owners.put(queue.station(), queue);
            } else {
                forgetOwner(queue);
            }
        } else if (key.startsWith(TopologyFormat.BINDING)) {
            Binding binding = TopologyFormat.decodeBinding(record.value());
            indexes.computeIfAbsent(binding.source(), _ -> new BindingIndex()).put(key, binding);
            bindings.put(key, binding);
        }
    }

    private void remove(String key) {
        String name = names.remove(key);
        Binding binding = bindings.remove(key);
        if (name != null) {
            if (key.startsWith(TopologyFormat.QUEUE)) {
                queue(name).ifPresent(this::forgetOwner);
            }
            (key.startsWith(TopologyFormat.QUEUE) ? queues : exchanges).remove(name);
        } else if (binding != null) {
            indexes.computeIfPresent(binding.source(), (_, index) -> {
                index.remove(key, binding);
                return index.isEmpty() ? null : index;
            });
        }
    }

    private void forgetOwner(Queue queue) {
        owners.computeIfPresent(queue.station(), (_, owner) -> owner.name().equals(queue.name()) ? null : owner);
    }

    /// The queue for which AMQP created the station.
    Optional<Queue> ownerOf(Station station) {
        return Optional.ofNullable(owners.get(station.name())).filter(queue -> queue.owns(station));
    }

    Optional<Exchange> exchange(String name) {
        return Optional.ofNullable(exchanges.getOrDefault(name, Exchange.PREDECLARED.get(name)));
    }

    /// A declared queue, in any state.
    Optional<Queue> queue(String name) {
        return Optional.ofNullable(queues.get(name));
    }

    Optional<Binding> binding(String recordKey) {
        return Optional.ofNullable(bindings.get(recordKey));
    }

    /// Empty if the exchange has no bindings.
    Optional<BindingIndex> bindingsFrom(String exchange) {
        return Optional.ofNullable(indexes.get(exchange));
    }

    int exchangeCount() {
        return exchanges.size();
    }

    /// A live view.
    Collection<Queue> queues() {
        return Collections.unmodifiableCollection(queues.values());
    }

    /// A live view.
    Collection<Binding> bindings() {
        return Collections.unmodifiableCollection(bindings.values());
    }
}
