package dev.stationmaster.gateway.definitions;

import dev.stationmaster.engine.contract.AmqpDefinitions;
import dev.stationmaster.engine.contract.AmqpDefinitions.BindingDefinition;
import dev.stationmaster.engine.contract.AmqpDefinitions.ExchangeDefinition;
import dev.stationmaster.engine.contract.AmqpDefinitions.QueueDefinition;
import dev.stationmaster.engine.contract.Inventory;
import dev.stationmaster.gateway.contract.DefinitionsRequest.Omission;
import dev.stationmaster.gateway.station.AmqpAdmin;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Plans the import of RabbitMQ's definitions. A malformed file is refused; what is well-formed but has no equivalent
/// here is left out and reported. Confined to one thread.
final class RabbitImport {
    private static final String RESERVED_PREFIX = "amq.";
    private static final String QUEUE_TYPE = "x-queue-type";
    private static final Set<String> EXCHANGE_TYPES = Set.of("direct", "fanout", "topic", "headers");
    private static final String FIX =
            "Correct it in the file, or delete an existing one that differs, and apply the file again.";

    private final RabbitExport export;
    private final AmqpAdmin amqp;
    private final TopologyDefinitions topology;
    private final DefinitionsPlan plan;

    /// Of the imported queues, by [AmqpDefinitions#key].
    private final Map<String, String> stations = new HashMap<>();

    /// Such as `queue orders`, each as a key with its virtual host.
    private final Set<String> omitted = new HashSet<>();

    RabbitImport(RabbitExport export, AmqpAdmin amqp, Inventory inventory, DefinitionsPlan plan) {
        this.export = export;
        this.amqp = amqp;
        this.topology = new TopologyDefinitions(amqp, inventory, null);
        this.plan = plan;
    }

    void plan(UserDefinitions users) {
        named("exchanges").forEach(this::planExchange);
        named("queues").forEach(this::planQueue);
        export.list("bindings").stream().map(this::toBinding).distinct().forEach(this::planBinding);
        new RabbitUsers(export, users, new RabbitRoles(export, amqp::rolePrefix, stations), plan).planAll();
        new RabbitPolicies(export).report(plan);
        new RabbitSettings(export, plan).report();
    }

    private List<RabbitEntry> named(String section) {
        Set<String> seen = new HashSet<>();
        List<RabbitEntry> entries = export.list(section);
        for (RabbitEntry entry : entries) {
            if (!seen.add(AmqpDefinitions.key(export.vhostOf(entry), entry.text("name")))) {
                throw entry.invalid("name", "repeats \"" + entry.text("name") + "\" in vhost " + export.vhostOf(entry));
            }
        }
        return entries;
    }

    private void planExchange(RabbitEntry entry) {
        String name = entry.text("name");
        String vhost = export.vhostOf(entry);
        String type = entry.text("type");
        if (name.isEmpty() || name.startsWith(RESERVED_PREFIX)) {
            // Built in. A binding to one that only RabbitMQ has is reported.
            return;
        }
        ExchangeDefinition exchange = ExchangeDefinition.builder(name)
                .vhost(vhost)
                .type(type)
                .durable(entry.flag("durable", true))
                .autoDelete(entry.flag("auto_delete", false))
                .internal(entry.flag("internal", false))
                .arguments(entry.object("arguments").toMap())
                .build();
        if (EXCHANGE_TYPES.contains(type)) {
            plan.planOrOmit("exchange", vhost, name, FIX, () -> topology.planExchange(exchange, plan));
            return;
        }
        omitted.add(AmqpDefinitions.key(vhost, "exchange " + name));
        plan.omit(new Omission(
                "exchange",
                vhost,
                name,
                "The exchange type " + type + " is not supported.",
                type.equals("x-delayed-message")
                        ? "Use an ordinary exchange, and delay messages with the header Nats-Schedule, or in a queue with a TTL and a dead-letter exchange."
                        : "Use a direct, fanout, topic or headers exchange.",
                Stream.concat(
                                referring(vhost, "queue", "x-dead-letter-exchange", name),
                                referring(vhost, "exchange", "alternate-exchange", name))
                        .toList()));
    }

    private Stream<String> referring(String vhost, String kind, String argument, String exchange) {
        return export.list(kind + "s", vhost).stream()
                .filter(entry ->
                        exchange.equals(entry.object("arguments").toMap().get(argument)))
                .map(entry -> kind + " " + entry.text("name") + " (" + argument + ")");
    }

    private void planQueue(RabbitEntry entry) {
        String name = entry.text("name");
        String vhost = export.vhostOf(entry);
        String type = export.typeOf(entry);
        boolean isDurable = entry.flag("durable", true);
        boolean isAutoDelete = entry.flag("auto_delete", false);
        Map<String, Object> arguments = entry.object("arguments").toMap();
        if (name.startsWith(RESERVED_PREFIX) || (isAutoDelete && !isDurable)) {
            omitQueue(
                    vhost,
                    name,
                    "It is a temporary queue of a client.",
                    "No action is needed: the client declares it when it connects.");
        } else if (name.startsWith("mqtt-subscription-") || arguments.containsKey("x-internal-purpose")) {
            omitQueue(
                    vhost,
                    name,
                    "It belongs to a plugin of RabbitMQ, and nothing would consume it here.",
                    "Let MQTT clients subscribe again. Federation and shovels have no equivalent.");
        } else if (!type.equals("classic") && !type.equals("quorum")) {
            omitQueue(
                    vhost,
                    name,
                    "The queue type " + type + " is not supported.",
                    "Create a station with a retention, and give each reader a consumer group: the queue STATION/GROUP.");
        } else {
            // RabbitMQ 4 adds the type `classic` to every queue, and RabbitMQ 3 does not.
            arguments.remove(QUEUE_TYPE);
            if (type.equals("quorum")) {
                arguments.put(QUEUE_TYPE, type);
            }
            QueueDefinition queue = QueueDefinition.builder(name)
                    .vhost(vhost)
                    .durable(isDurable)
                    .autoDelete(isAutoDelete)
                    .arguments(arguments)
                    .build();
            plan.planOrOmit(
                    "queue",
                    vhost,
                    name,
                    FIX,
                    () -> stations.put(AmqpDefinitions.key(vhost, name), topology.planQueue(queue, plan)));
        }
    }

    private void omitQueue(String vhost, String name, String reason, String advice) {
        omitted.add(AmqpDefinitions.key(vhost, "queue " + name));
        plan.omit("queue", vhost, name, reason, advice);
    }

    private BindingDefinition toBinding(RabbitEntry entry) {
        BindingDefinition.Builder binding = BindingDefinition.builder(entry.text("source"))
                .vhost(export.vhostOf(entry))
                .key(entry.optionalText("routing_key").orElse(""))
                .arguments(entry.object("arguments").toMap());
        return switch (entry.text("destination_type")) {
            case "queue" -> binding.queue(entry.text("destination")).build();
            case "exchange" -> binding.toExchange(entry.text("destination")).build();
            default -> throw entry.wrongType("destination_type", "queue or exchange");
        };
    }

    private void planBinding(BindingDefinition binding) {
        if ("".equals(binding.exchange())) {
            // Every queue is bound to the default exchange.
            return;
        }
        String name = TopologyDefinitions.nameOf(binding) + " (key \"" + binding.key() + "\")";
        List<String> ends = new ArrayList<>(List.of(
                "exchange " + binding.exchange(),
                binding.queue() == null ? "exchange " + binding.toExchange() : "queue " + binding.queue()));
        ends.removeIf(end -> !omitted.contains(AmqpDefinitions.key(binding.vhost(), end)));
        if (ends.isEmpty()) {
            plan.planOrOmit(
                    "binding",
                    binding.vhost(),
                    name,
                    "Create what is missing or correct the file, and apply it again.",
                    () -> topology.planBinding(binding, plan));
        } else {
            plan.omit(
                    "binding",
                    binding.vhost(),
                    name,
                    "The " + ends.getFirst() + " is left out.",
                    "Bind its replacement, if it needs one.");
        }
    }
}
