package dev.stationmaster.gateway.backup;

import static dev.stationmaster.engine.contract.AmqpDefinitions.key;

import dev.stationmaster.engine.contract.AmqpDefinitions;
import dev.stationmaster.engine.contract.AmqpDefinitions.BindingDefinition;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.contract.StoredKind;
import dev.stationmaster.gateway.station.AmqpAdmin;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Connects restored stations to the AMQP queues that had created them. Every step can be repeated. Thread-safe.
record RestoredQueues(AmqpAdmin amqp) {
    private static final String TOPOLOGY = StationsReply.STREAM + StationsReply.INTERNAL_STREAM + "amqp_topology";

    static boolean mayBeQueue(StationsReply.Station station) {
        return StoredKind.ofName(station.name()) == StoredKind.STATION
                && station.retentionType().equals("ack_based");
    }

    /// The queues that own these stations, their bindings, and the exchanges that those come from.
    static AmqpDefinitions select(AmqpDefinitions all, List<String> stations) {
        Map<String, String> owned = new HashMap<>(all.ownedStations());
        owned.values().retainAll(new HashSet<>(stations));
        List<BindingDefinition> bindings = all.bindings().stream()
                .filter(binding -> binding.queue() != null && owned.containsKey(key(binding.vhost(), binding.queue())))
                .toList();
        Set<String> sources = bindings.stream()
                .map(binding -> key(binding.vhost(), binding.exchange()))
                .collect(Collectors.toSet());
        return new AmqpDefinitions(
                all.exchanges().stream()
                        .filter(exchange -> sources.contains(key(exchange.vhost(), exchange.name())))
                        .toList(),
                all.queues().stream()
                        .filter(queue -> owned.containsKey(key(queue.vhost(), queue.name())))
                        .toList(),
                bindings,
                owned);
    }

    /// @param selected as [#select] returns it for the restored stations
    void restore(List<StationsReply.Station> restored, @Nullable AmqpDefinitions selected) {
        if (restored.stream().anyMatch(station -> station.name().equals(TOPOLOGY))) {
            amqp.adopt(restored.stream()
                    .filter(RestoredQueues::mayBeQueue)
                    .map(StationsReply.Station::name)
                    .toList());
        } else if (selected != null) {
            selected.queues().forEach(amqp::declareAsOwner);
            selected.bindings().forEach(binding -> bind(binding, selected));
        }
    }

    /// An exchange that exists is kept, even if it has changed since the backup.
    private void bind(BindingDefinition binding, AmqpDefinitions selected) {
        if (!amqp.declare(binding, false).missing().isEmpty()) {
            selected.exchanges().stream()
                    .filter(exchange ->
                            key(exchange.vhost(), exchange.name()).equals(key(binding.vhost(), binding.exchange())))
                    .forEach(exchange -> amqp.declare(exchange, false));
            amqp.declare(binding, false);
        }
    }
}
