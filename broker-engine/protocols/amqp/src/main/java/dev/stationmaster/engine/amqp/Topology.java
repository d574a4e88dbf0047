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

    /// The name of the queue that each station was created for.
    private final Map<String, String> creators = new ConcurrentHashMap<>();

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
            if (queue.stationId() == Queue.NOT_OWNED) {
                creators.remove(queue.station(), queue.name());
            } else {
                creators.put(queue.station(), queue.name());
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
        if (name != null && key.startsWith(TopologyFormat.QUEUE)) {
            queue(name).ifPresent(queue -> creators.remove(queue.station(), name));
            queues.remove(name);
        } else if (name != null) {
            exchanges.remove(name);
        } else if (binding != null) {
            indexes.computeIfPresent(binding.source(), (_, index) -> {
                index.remove(key, binding);
                return index.isEmpty() ? null : index;
            });
        }
    }

    /// The queue for which AMQP created the station.
    Optional<Queue> ownerOf(Station station) {
        return creatorOf(station.name()).flatMap(this::queue).filter(queue -> queue.owns(station));
    }

    Optional<Exchange> exchange(String name) {
        return Optional.ofNullable(exchanges.get(name)).or(() -> Exchange.predeclared(name));
    }

    /// A declared queue, in any state.
    Optional<Queue> queue(String name) {
        return Optional.ofNullable(queues.get(name));
    }

    /// The name of the queue that AMQP created, or is creating, this station for.
    Optional<String> creatorOf(String station) {
        return Optional.ofNullable(creators.get(station));
    }

    Optional<Binding> binding(String recordKey) {
        return Optional.ofNullable(bindings.get(recordKey));
    }

    /// Empty if the exchange has no bindings.
    Optional<BindingIndex> bindingsFrom(String exchange) {
        return Optional.ofNullable(indexes.get(exchange));
    }

    /// A live view of the declared ones.
    Collection<Exchange> exchanges() {
        return Collections.unmodifiableCollection(exchanges.values());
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
