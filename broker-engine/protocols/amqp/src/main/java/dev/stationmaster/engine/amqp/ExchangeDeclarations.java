package dev.stationmaster.engine.amqp;

import com.rabbitmq.client.AMQP;
import dev.stationmaster.engine.amqpcodec.FieldTable;
import dev.stationmaster.engine.amqpcodec.FieldValue;
import dev.stationmaster.engine.stationclient.BlockingCalls;
import dev.stationmaster.engine.stationclient.StationClient;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// One connection's requests about exchanges and bindings, with its user's rights. Thread-safe; the methods block.
final class ExchangeDeclarations {
    static final int EXCHANGES_MAX = 2000;
    static final int BINDINGS_MAX = 20_000;
    static final int BINDING_ARGUMENT_BYTES_MAX = 1024;

    private static final int ATTEMPTS_MAX = 100;

    private final AmqpServices services;
    private final Topology topology;
    private final QueueDeclarations queues;
    private final Rights rights;
    private final String user;

    /// The auto-delete exchanges that this connection has declared again, and not bound yet. After a restart, the
    /// deletion of its earlier queue can remove one between the two requests.
    private final Map<String, Redeclared> awaitingBinding = new ConcurrentHashMap<>();

    /// @param incoming the bindings to the exchange that this connection has declared since, which go with it
    private record Redeclared(Exchange exchange, Set<Binding> incoming) {}

    ExchangeDeclarations(AmqpServices services, StationClient client, QueueDeclarations queues) {
        this.services = services;
        this.topology = services.topology();
        this.queues = queues;
        this.rights = new Rights(client);
        this.user = client.identity().user();
    }

    /// @param name qualified, as in all methods
    void declare(AMQP.Exchange.Declare request, String name, FieldTable arguments) {
        requireNotDefault(name);
        rights.requireEither(Rights.EXCHANGE, name);
        if (request.getPassive()) {
            existing(name);
            return;
        }
        declare(new Exchange(
                        name,
                        Exchange.Type.of(request.getType()),
                        request.getDurable(),
                        request.getAutoDelete(),
                        request.getInternal())
                .withArguments(arguments));
    }

    void declare(Exchange wanted) {
        String name = wanted.name();
        if (rights.mayWrite(Rights.EXCHANGE, name)) {
            topology.exchange(name).filter(Exchange::isAutoDelete).ifPresent(new OrphanedQueues(services)::awaitSweep);
        }
        for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
            Optional<Exchange> current = topology.exchange(name);
            if (current.isPresent()) {
                QueueDeclarations.requireEquivalent("exchange", name, settingsOf(wanted), settingsOf(current.get()));
                if (wanted.isAutoDelete() && awaitingBinding.size() < EXCHANGES_MAX) {
                    awaitingBinding.putIfAbsent(name, new Redeclared(wanted, ConcurrentHashMap.newKeySet()));
                }
                return;
            }
            if (create(wanted)) {
                return;
            }
        }
        throw BlockingCalls.unavailable("exchange '" + name + "' keeps being changed by other clients");
    }

    /// @return false if it exists
    private boolean create(Exchange wanted) {
        String name = wanted.name();
        Rights.requireUnreserved("exchange", name);
        rights.requireWrite(Rights.EXCHANGE, name);
        wanted.alternate().ifPresent(alternate -> {
            rights.requireRead(Rights.EXCHANGE, name);
            rights.requireSend(Rights.EXCHANGE, alternate);
        });
        requireBelow(topology.exchangeCount(), EXCHANGES_MAX, "exchanges");
        return services.store().tryCreate(wanted);
    }

    private static Map<String, Object> settingsOf(Exchange exchange) {
        return new TreeMap<>(Map.of(
                "type",
                "'" + exchange.type().wireName() + "'",
                "durable",
                exchange.isDurable(),
                "auto_delete",
                exchange.isAutoDelete(),
                "internal",
                exchange.isInternal(),
                Exchange.ALTERNATE,
                exchange.alternate().map(name -> "'" + name + "'").orElse("none")));
    }

    /// Like RabbitMQ, succeeds if the exchange does not exist.
    void delete(AMQP.Exchange.Delete request, String name) {
        requireNotDefault(name);
        Rights.requireUnreserved("exchange", name);
        rights.requireWrite(Rights.EXCHANGE, name);
        if (request.getIfUnused() && topology.bindingsFrom(name).isPresent()) {
            throw AmqpException.precondition("exchange '" + name + "' is in use: it has bindings");
        }
        awaitingBinding.remove(name);
        services.store().deleteExchange(name);
    }

    Binding toQueue(String source, String queue, String key, FieldTable arguments) {
        return new Binding(source, queue, false, key, arguments.normalized(), user);
    }

    Binding toExchange(String source, String destination, String key, FieldTable arguments) {
        return new Binding(source, destination, true, key, arguments.normalized(), user);
    }

    void bind(Binding binding) {
        requireRights(binding);
        Redeclared redeclared = awaitingBinding.remove(binding.source());
        Exchange source = existingOrRedeclared(binding.source(), redeclared);
        if (binding.isToExchange()) {
            Redeclared destination = awaitingBinding.get(binding.destination());
            existingOrRedeclared(binding.destination(), destination);
            if (destination != null) {
                destination.incoming().add(binding);
            }
        } else if (queues.existing(binding.destination()).address().isGroupOnly()) {
            throw AmqpException.precondition(
                    "queue '" + binding.destination() + "' is a consumer group of a station and cannot be bound");
        }
        checkArguments(source, binding.arguments());
        Optional<Binding> current = topology.binding(TopologyFormat.keyOf(binding));
        if (current.isEmpty()) {
            requireBelow(topology.bindings().size(), BINDINGS_MAX, "bindings");
        }
        RouteUsers users = current.map(Binding::users)
                .filter(known -> known.anyMatch(
                        one -> new Rights(services.router().rightsOf(one)).mayRead(Rights.EXCHANGE, binding.source())))
                .map(known -> services.store().withUser(known, rights.client()))
                .orElse(binding.users());
        if (current.filter(stored -> stored.users().equals(users)).isEmpty()) {
            services.store().put(binding.with(users));
        }
        if (source.isAutoDelete() && current.isEmpty()) {
            services.store().keep(source);
        }
        if (redeclared != null) {
            redeclared.incoming().stream()
                    .filter(incoming -> topology.exchange(incoming.source()).isPresent())
                    .forEach(this::bind);
        }
    }

    private Exchange existingOrRedeclared(String name, @Nullable Redeclared redeclared) {
        if (redeclared != null && topology.exchange(name).isEmpty() && rights.mayWrite(Rights.EXCHANGE, name)) {
            create(redeclared.exchange());
        }
        return existing(name);
    }

    static void checkArguments(Exchange source, FieldTable arguments) {
        int bytes = arguments.encode().length;
        if (bytes > BINDING_ARGUMENT_BYTES_MAX) {
            throw AmqpException.tooLarge(
                    ReplyCode.PRECONDITION_FAILED, "a binding's argument table", bytes, BINDING_ARGUMENT_BYTES_MAX);
        }
        FieldValue mode = arguments.fields().get(Binding.MATCH);
        if (source.type() == Exchange.Type.HEADERS
                && mode != null
                && !Binding.MATCH_MODES.contains(mode.text().orElse(""))) {
            throw AmqpException.precondition("x-match must be all, any, all-with-x or any-with-x, but is " + mode);
        }
    }

    /// Like RabbitMQ, succeeds if the binding does not exist.
    void unbind(Binding binding) {
        requireRights(binding);
        awaitingBinding.remove(binding.source());
        Optional.ofNullable(awaitingBinding.get(binding.destination()))
                .ifPresent(destination -> destination.incoming().remove(binding));
        if (!binding.isToExchange()) {
            topology.queue(binding.destination()).ifPresent(queues::requireUnlocked);
        }
        services.store()
                .delete(topology.binding(TopologyFormat.keyOf(binding)).stream().toList());
    }

    private void requireRights(Binding binding) {
        requireNotDefault(binding.source());
        rights.requireRead(Rights.EXCHANGE, binding.source());
        if (binding.isToExchange()) {
            requireNotDefault(binding.destination());
            rights.requireWrite(Rights.EXCHANGE, binding.destination());
        } else {
            rights.requireWrite(
                    Rights.STATION,
                    services.router().addressOf(binding.destination()).station());
        }
    }

    private Exchange existing(String name) {
        return topology.exchange(name).orElseThrow(() -> AmqpException.notFound("exchange", name));
    }

    private static void requireNotDefault(String name) {
        if (VirtualHost.localName(name).isEmpty()) {
            throw new AmqpException(
                    ReplyCode.ACCESS_REFUSED, "the default exchange cannot be declared, deleted or bound");
        }
    }

    private static void requireBelow(int count, int limit, String things) {
        if (count >= limit) {
            throw AmqpException.limit(
                    ReplyCode.PRECONDITION_FAILED, "the limit of " + limit + " " + things + " is reached");
        }
    }
}
