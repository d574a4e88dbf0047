package dev.stationmaster.gateway.definitions;

import dev.stationmaster.engine.contract.AmqpDefinitions.BindingDefinition;
import dev.stationmaster.engine.contract.AmqpDefinitions.ExchangeDefinition;
import dev.stationmaster.engine.contract.AmqpDefinitions.QueueDefinition;
import dev.stationmaster.engine.contract.AmqpRequests;
import dev.stationmaster.engine.contract.Inventory;
import dev.stationmaster.engine.contract.StoredKind;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.ClusterDefinitions.StationDefinition;
import dev.stationmaster.gateway.station.AmqpAdmin;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Plans the creation of AMQP exchanges, queues and bindings. As for clients, an existing one cannot change. Confined
/// to one thread.
final class TopologyDefinitions {
    private final AmqpAdmin amqp;
    private final Set<String> existingStations;
    private final Map<String, StationDefinition> definedStations;

    /// As in [AmqpRequests.Declared#missing()].
    private final Set<String> planned = new HashSet<>();

    private final Set<String> stationsOfQueues = new HashSet<>();

    TopologyDefinitions(AmqpAdmin amqp, Inventory inventory, @Nullable List<StationDefinition> stations) {
        this.amqp = amqp;
        this.existingStations =
                inventory.items().stream().map(item -> item.station().name()).collect(Collectors.toSet());
        this.definedStations = DefinitionsPlan.byName("station", stations, StationDefinition::name);
        // A station can be used as a queue without a declaration.
        definedStations.keySet().forEach(name -> planned.add("queue " + name));
    }

    /// Whether a queue of the plan creates this station.
    boolean creates(String station) {
        return stationsOfQueues.contains(station);
    }

    void planExchanges(@Nullable List<ExchangeDefinition> definitions, DefinitionsPlan plan) {
        String kind = StoredKind.EXCHANGE.label();
        DefinitionsPlan.byExactName(kind, definitions, ExchangeDefinition::name)
                .forEach((name, exchange) -> DefinitionsPlan.validate(kind, name, () -> {
                    if (!amqp.declare(exchange, true).existed()) {
                        planned.add(kind + " " + name);
                        plan.create(kind, name, List.of(), () -> amqp.declare(exchange, false));
                    }
                }));
    }

    void planQueues(@Nullable List<QueueDefinition> definitions, DefinitionsPlan plan) {
        String kind = StoredKind.QUEUE.label();
        DefinitionsPlan.byExactName(kind, definitions, QueueDefinition::name)
                .forEach((name, queue) -> DefinitionsPlan.validate(kind, name, () -> planQueue(name, queue, plan)));
    }

    private void planQueue(String name, QueueDefinition queue, DefinitionsPlan plan) {
        String kind = StoredKind.QUEUE.label();
        AmqpRequests.Declared found = amqp.declare(queue, true);
        if (found.existed()) {
            return;
        }
        planned.add(kind + " " + name);
        DefinitionsPlan.Step declaration = () -> amqp.declare(queue, false);
        if (Boolean.TRUE.equals(queue.sharesStation())) {
            plan.create(kind, name, List.of(), () -> {});
            plan.finishWith(kind, name, declaration);
            return;
        }
        if (existingStations.contains(found.station())) {
            plan.note(
                    "Queue " + name + " uses the existing station " + found.station() + ", which keeps its retention.");
        } else {
            requireQueueSettings(definedStations.get(found.station()));
            stationsOfQueues.add(found.station());
        }
        plan.create(kind, name, List.of(), declaration);
    }

    private static void requireQueueSettings(@Nullable StationDefinition station) {
        if (station != null
                && !("ack_based".equals(station.retentionType())
                        && Objects.requireNonNullElse(station.partitions(), 1) == 1
                        && !"memory".equalsIgnoreCase(station.storage()))) {
            throw Refusal.invalid("a queue creates an ack_based station with one partition on disk, but station "
                    + station.name() + " is defined otherwise; to read that station, set sharesStation to true");
        }
    }

    void planBindings(@Nullable List<BindingDefinition> definitions, DefinitionsPlan plan) {
        String kind = StoredKind.BINDING.label();
        for (BindingDefinition binding : new LinkedHashSet<>(Objects.requireNonNullElse(definitions, List.of()))) {
            if (binding == null) {
                throw DefinitionsPlan.invalid("The field 'bindings' must not contain null");
            }
            String name =
                    binding.exchange() + " -> " + (binding.queue() == null ? binding.toExchange() : binding.queue());
            DefinitionsPlan.validate(kind, name, () -> {
                AmqpRequests.Declared found = amqp.declare(binding, true);
                requireEnds(found.missing().stream()
                        .filter(end -> !planned.contains(end))
                        .toList());
                if (!found.existed()) {
                    String key = Json.mapper().writeValueAsString(Objects.requireNonNullElse(binding.key(), ""));
                    plan.create(kind, name, List.of("key: " + key), () -> {});
                    plan.finishWith(
                            kind,
                            name,
                            () -> requireEnds(amqp.declare(binding, false).missing()));
                }
            });
        }
    }

    private static void requireEnds(List<String> missing) {
        if (!missing.isEmpty()) {
            throw Refusal.invalid(String.join(" and ", missing) + " not found");
        }
    }
}
