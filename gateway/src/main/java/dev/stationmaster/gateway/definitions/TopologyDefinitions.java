package dev.stationmaster.gateway.definitions;

import dev.stationmaster.engine.contract.AmqpDefinitions;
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
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Plans the creation of AMQP exchanges, queues and bindings. As for clients, an existing one cannot change. Confined
/// to one thread.
final class TopologyDefinitions {
    private final AmqpAdmin amqp;
    private final Set<String> existingStations;
    private final Map<String, StationDefinition> definedStations;

    /// As in [AmqpRequests.Declared#missing()], each as a key with its virtual host.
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
        forEach(
                StoredKind.EXCHANGE,
                definitions,
                ExchangeDefinition::vhost,
                ExchangeDefinition::name,
                exchange -> planExchange(exchange, plan));
    }

    void planQueues(@Nullable List<QueueDefinition> definitions, DefinitionsPlan plan) {
        forEach(
                StoredKind.QUEUE,
                definitions,
                QueueDefinition::vhost,
                QueueDefinition::name,
                queue -> planQueue(queue, plan));
    }

    private static <T> void forEach(
            StoredKind kind,
            @Nullable List<T> definitions,
            Function<T, @Nullable String> vhostOf,
            Function<T, @Nullable String> nameOf,
            Consumer<T> planner) {
        Set<String> seen = new HashSet<>();
        for (T definition : Objects.requireNonNullElse(definitions, List.<T>of())) {
            String name = definition == null ? null : nameOf.apply(definition);
            if (definition == null || name == null || name.isBlank()) {
                throw DefinitionsPlan.invalid(
                        kind.label(), "number " + (seen.size() + 1), "the field 'name' is missing");
            }
            String vhost = vhostOf.apply(definition);
            if (!seen.add(AmqpDefinitions.key(vhost, name))) {
                throw DefinitionsPlan.invalid(kind.label(), describe(vhost, name), "it is defined twice");
            }
            DefinitionsPlan.validate(kind.label(), describe(vhost, name), () -> planner.accept(definition));
        }
    }

    /// @throws Refusal if it is invalid or differs from the existing one
    void planExchange(ExchangeDefinition exchange, DefinitionsPlan plan) {
        String kind = StoredKind.EXCHANGE.label();
        String name = String.valueOf(exchange.name());
        if (!amqp.declare(exchange, true).existed()) {
            planned.add(AmqpDefinitions.key(exchange.vhost(), kind + " " + name));
            plan.create(kind, name, details(exchange.vhost()), () -> amqp.declare(exchange, false));
        }
    }

    /// @return the name of its station
    /// @throws Refusal if it is invalid or differs from the existing one
    String planQueue(QueueDefinition queue, DefinitionsPlan plan) {
        String kind = StoredKind.QUEUE.label();
        String name = String.valueOf(queue.name());
        AmqpRequests.Declared found = amqp.declare(queue, true);
        if (found.existed()) {
            return found.station();
        }
        planned.add(AmqpDefinitions.key(queue.vhost(), kind + " " + name));
        DefinitionsPlan.Step declaration = () -> amqp.declare(queue, false);
        if (Boolean.TRUE.equals(queue.sharesStation())) {
            plan.create(kind, name, details(queue.vhost()), () -> {});
            plan.finishWith(kind, name, declaration);
            return found.station();
        }
        if (existingStations.contains(found.station())) {
            plan.note("Queue " + describe(queue.vhost(), name) + " uses the existing station " + found.station()
                    + ", which keeps its retention.");
        } else {
            requireQueueSettings(definedStations.get(found.station()));
            stationsOfQueues.add(found.station());
        }
        plan.create(kind, name, details(queue.vhost()), declaration);
        return found.station();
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
            DefinitionsPlan.validate(
                    kind, describe(binding.vhost(), nameOf(binding)), () -> planBinding(binding, plan));
        }
    }

    /// @throws Refusal if it is invalid, or one of its ends will not exist
    void planBinding(BindingDefinition binding, DefinitionsPlan plan) {
        String kind = StoredKind.BINDING.label();
        AmqpRequests.Declared found = amqp.declare(binding, true);
        requireEnds(found.missing().stream()
                .filter(end -> !planned.contains(AmqpDefinitions.key(binding.vhost(), end)))
                .toList());
        if (!found.existed()) {
            List<String> details = new ArrayList<>(details(binding.vhost()));
            details.add("key: " + Json.mapper().writeValueAsString(Objects.requireNonNullElse(binding.key(), "")));
            plan.create(kind, nameOf(binding), details, () -> {});
            plan.finishWith(
                    kind,
                    nameOf(binding),
                    () -> requireEnds(amqp.declare(binding, false).missing()));
        }
    }

    static String nameOf(BindingDefinition binding) {
        return binding.exchange() + " -> " + (binding.queue() == null ? binding.toExchange() : binding.queue());
    }

    private static String describe(@Nullable String vhost, String name) {
        return AmqpDefinitions.isDefault(vhost) ? name : name + " in vhost " + vhost;
    }

    private static List<String> details(@Nullable String vhost) {
        return AmqpDefinitions.isDefault(vhost)
                ? List.of()
                : List.of("vhost: " + Json.mapper().writeValueAsString(vhost));
    }

    private static void requireEnds(List<String> missing) {
        if (!missing.isEmpty()) {
            throw Refusal.invalid(String.join(" and ", missing) + " not found");
        }
    }
}
