package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.contract.AmqpDefinitions.BindingDefinition;
import dev.stationmaster.engine.contract.AmqpDefinitions.ExchangeDefinition;
import dev.stationmaster.engine.contract.AmqpDefinitions.QueueDefinition;
import dev.stationmaster.engine.contract.AmqpRequests;
import dev.stationmaster.engine.contract.AmqpRequests.Declaration;
import dev.stationmaster.engine.contract.AmqpRequests.Declared;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Declares the exchanges, queues and bindings of definitions by the rules for clients, with the node's rights.
/// Thread-safe; the methods block.
final class DefinitionDeclarations {
    private final AmqpServices services;
    private final StoredTopology stored;
    private final QueueDeclarations queues;
    private final ExchangeDeclarations exchanges;

    DefinitionDeclarations(AmqpServices services, StoredTopology stored) {
        this.services = services;
        this.stored = stored;
        this.queues = new QueueDeclarations(services, services.node());
        this.exchanges = new ExchangeDeclarations(services, services.node(), queues);
    }

    /// @throws AmqpException if the definition is invalid or differs from what exists
    Declared declare(Declaration request) {
        if (request.exchange() != null) {
            return declare(request.exchange(), request.dryRun());
        }
        if (request.queue() != null) {
            return declare(request.queue(), request.adoptsStation(), request.dryRun());
        }
        if (request.binding() != null) {
            return declare(request.binding(), request.dryRun());
        }
        throw AmqpException.precondition("the request has no exchange, queue or binding");
    }

    private Declared declare(ExchangeDefinition wanted, boolean isDryRun) {
        String name = hostOf(wanted.vhost()).qualify(required("name", wanted.name()));
        Optional<Exchange> current = services.topology().exchange(name);
        Exchange base = current.orElse(new Exchange(name, Exchange.Type.DIRECT, true, false, false));
        Exchange exchange = new Exchange(
                name,
                wanted.type() == null ? base.type() : Exchange.Type.of(wanted.type()),
                Objects.requireNonNullElse(wanted.durable(), base.isDurable()),
                Objects.requireNonNullElse(wanted.autoDelete(), base.isAutoDelete()),
                Objects.requireNonNullElse(wanted.internal(), base.isInternal()),
                base.alternate());
        if (wanted.arguments() != null) {
            exchange = exchange.withArguments(JsonArguments.toTable(wanted.arguments()));
        }
        if (current.isEmpty()) {
            Rights.requireUnreserved("exchange", name);
        }
        if (current.isPresent() || !isDryRun) {
            exchanges.declare(exchange);
        }
        return new Declared(current.isPresent(), "", List.of());
    }

    private Declared declare(QueueDefinition wanted, boolean adoptsStation, boolean isDryRun) {
        String name = hostOf(wanted.vhost()).qualify(required("name", wanted.name()));
        Optional<Queue> current = services.queues().awaitStable(name);
        QueueSettings base = current.map(Queue::settings).orElse(QueueSettings.UNDECLARED);
        QueueSettings settings = new QueueSettings(
                Objects.requireNonNullElse(wanted.durable(), base.isDurable()),
                false,
                Objects.requireNonNullElse(wanted.autoDelete(), base.isAutoDelete()),
                wanted.arguments() == null
                        ? base.arguments()
                        : QueueArguments.parse(JsonArguments.toTable(wanted.arguments())));
        if (settings.isAutoDelete() && !settings.isDurable()) {
            throw AmqpException.precondition(
                    "an auto-delete queue that is not durable is temporary, and cannot be defined");
        }
        if (current.isPresent()) {
            queues.requireUnlocked(current.get());
            base.requireEquivalent(settings, name);
        } else {
            Rights.requireUnreserved("queue", name);
        }
        if (!isDryRun) {
            queues.declare(name, settings);
            if (adoptsStation) {
                stored.adopt(queues.existing(name));
            }
        }
        return new Declared(
                current.isPresent(), services.router().addressOf(name).station(), List.of());
    }

    private Declared declare(BindingDefinition wanted, boolean isDryRun) {
        boolean isToExchange = wanted.toExchange() != null;
        if (isToExchange == (wanted.queue() != null)) {
            throw AmqpException.precondition("a binding needs either 'queue' or 'toExchange'");
        }
        VirtualHost host = hostOf(wanted.vhost());
        Binding binding = new Binding(
                host.qualify(required("exchange", wanted.exchange())),
                host.qualify(
                        isToExchange ? required("toExchange", wanted.toExchange()) : required("queue", wanted.queue())),
                isToExchange,
                JsonArguments.requireShort("the field 'key'", Objects.requireNonNullElse(wanted.key(), "")),
                JsonArguments.toTable(wanted.arguments()).normalized(),
                Objects.requireNonNullElse(wanted.user(), "root"));
        List<String> missing = new ArrayList<>();
        Optional<Exchange> source = services.topology().exchange(binding.source());
        if (source.isEmpty()) {
            missing.add("exchange " + wanted.exchange());
        }
        if (isToExchange
                ? services.topology().exchange(binding.destination()).isEmpty()
                : queues.find(binding.destination()).isEmpty()) {
            missing.add((isToExchange ? "exchange " : "queue ") + VirtualHost.localName(binding.destination()));
        }
        source.ifPresent(exchange -> ExchangeDeclarations.checkArguments(exchange, binding.arguments()));
        boolean existed =
                services.topology().binding(TopologyFormat.keyOf(binding)).isPresent();
        if (!isDryRun && !existed && missing.isEmpty()) {
            exchanges.bind(binding);
        }
        return new Declared(existed, "", missing);
    }

    static AmqpRequests.RolePrefix rolePrefix(AmqpRequests.RolePrefixRequest request) {
        return new AmqpRequests.RolePrefix(hostOf(request.vhost()).prefix(), VirtualHost.RESERVED_PREFIX);
    }

    private static VirtualHost hostOf(@Nullable String vhost) {
        return vhost == null ? VirtualHost.DEFAULT : VirtualHost.parse(vhost);
    }

    private static String required(String field, @Nullable String value) {
        if (value == null || value.isEmpty()) {
            throw AmqpException.precondition("the field '" + field + "' is missing");
        }
        return JsonArguments.requireShort("the field '" + field + "'", value);
    }
}
