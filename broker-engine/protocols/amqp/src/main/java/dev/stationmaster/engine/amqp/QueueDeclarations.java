package dev.stationmaster.engine.amqp;

import com.rabbitmq.client.AMQP;
import dev.stationmaster.engine.stationclient.BlockingCalls;
import dev.stationmaster.engine.stationclient.GroupInfo;
import dev.stationmaster.engine.stationclient.StationClient;
import dev.stationmaster.engine.stationclient.StationException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/// One connection's requests about queues, with its user's rights. Thread-safe; the methods block unless they say
/// otherwise.
final class QueueDeclarations {
    static final int QUEUES_MAX = 10_000;

    private static final String GENERATED_PREFIX = "amq.gen-";
    private static final int ATTEMPTS_MAX = 100;

    private final AmqpServices services;
    private final StationClient client;
    private final Rights rights;
    private final String connection;

    /// By name.
    private final Map<String, QueueSettings> exclusive = new ConcurrentHashMap<>();

    /// Also set by a declaration that failed, which may have taken effect.
    private volatile boolean mayHaveExclusiveQueues;

    record Status(String name, long messages, int consumers) {}

    QueueDeclarations(AmqpServices services, StationClient client) {
        this.services = services;
        this.client = client;
        this.rights = new Rights(client);
        this.connection = client.identity().connectionId();
    }

    /// @param requestedName qualified; with an empty local name, one is generated
    Status declare(String requestedName, QueueSettings settings) {
        String name = VirtualHost.localName(requestedName).isEmpty()
                ? VirtualHost.of(requestedName).qualify(GENERATED_PREFIX + UUID.randomUUID())
                : requestedName;
        rights.requireEither(
                Rights.STATION, services.router().addressToDeclare(name).station());
        for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
            Optional<Queue> existing = services.queues().awaitStable(name);
            if (existing.isPresent()) {
                if (new OrphanedQueues(services)
                        .tryReclaim(existing.get(), client.identity().user())) {
                    continue;
                }
                return redeclare(existing.get(), settings);
            }
            Rights.requireUnreserved("queue", requestedName);
            QueueAddress address = services.router().addressToDeclare(name);
            if (client.station(address.station()).isEmpty()) {
                rights.requireWrite(Rights.STATION, address.station());
            } else if (!client.mayRead(address.station())) {
                // A producer must not add a group to a station, nor change how that is consumed.
                return statusOf(Queue.undeclared(name, address));
            }
            checkCreation(VirtualHost.of(name), address, settings.arguments());
            if (settings.isExclusive()) {
                mayHaveExclusiveQueues = true;
            }
            Optional<Queue> created = services.queues().tryCreate(name, address, settings, client);
            if (created.isPresent()) {
                if (settings.isExclusive()) {
                    exclusive.put(name, settings);
                }
                return created.get().stationId() == Queue.NOT_OWNED ? statusOf(created.get()) : new Status(name, 0, 0);
            }
        }
        throw contended(name);
    }

    private void checkCreation(VirtualHost host, QueueAddress address, QueueArguments arguments) {
        if (services.topology().queues().size() >= QUEUES_MAX) {
            throw AmqpException.limit(
                    ReplyCode.PRECONDITION_FAILED, "the limit of " + QUEUES_MAX + " queues is reached");
        }
        arguments.deadLetterExchange().ifPresent(exchange -> {
            rights.requireRead(Rights.STATION, address.station());
            if (!exchange.isEmpty()) {
                rights.requireSend(Rights.EXCHANGE, host.qualify(exchange));
            } else {
                arguments
                        .deadLetterRoutingKey()
                        .ifPresent(key -> rights.requireSend(
                                Rights.STATION,
                                services.router().addressOf(host.qualify(key)).station()));
            }
        });
    }

    private Status redeclare(Queue queue, QueueSettings settings) {
        requireUnlocked(queue);
        if (settings.isExclusive() && !queue.settings().isExclusive()) {
            throw new AmqpException(
                    ReplyCode.RESOURCE_LOCKED, "queue '" + queue.name() + "' exists and is not exclusive");
        }
        queue.settings()
                .requireEquivalent(
                        new QueueSettings(
                                settings.isDurable(),
                                queue.settings().isExclusive(),
                                settings.isAutoDelete(),
                                settings.arguments()),
                        queue.name());
        services.usage().markUsed(queue);
        if (queue.hasDeadLetterExchange() && client.mayRead(queue.station())) {
            addUser(queue.name());
        }
        Optional<GroupInfo> group = describe(queue);
        if (group.isEmpty() && client.mayRead(queue.station())) {
            services.queues().declareGroup(queue, client);
            group = describe(queue);
        }
        return statusOf(queue, group);
    }

    /// Lets the queue dead-letter with this user's rights too.
    private void addUser(String name) {
        for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
            Queue queue = services.topology().queue(name).filter(Queue::isReady).orElse(null);
            if (queue == null) {
                return;
            }
            RouteUsers users = services.store().withUser(queue.declarer().users(), client);
            if (users.equals(queue.declarer().users())
                    || services.store()
                            .tryPut(queue.with(queue.declarer().with(users)))
                            .isPresent()) {
                return;
            }
        }
    }

    static void requireEquivalent(String kind, String name, Map<String, Object> received, Map<String, Object> current) {
        received.forEach((setting, value) -> {
            if (!value.equals(current.get(setting))) {
                throw AmqpException.precondition("inequivalent arg '" + setting + "' for " + kind + " '" + name
                        + "': received " + value + " but current is " + current.get(setting));
            }
        });
    }

    /// A passive declaration.
    Status inspect(String name) {
        rights.requireEither(Rights.STATION, services.router().addressOf(name).station());
        Queue queue = existing(name);
        services.usage().markUsed(queue);
        return statusOf(queue);
    }

    /// The queue to consume from; its group is created if it is missing.
    Queue open(String name) {
        rights.requireRead(Rights.STATION, services.router().addressOf(name).station());
        Queue queue = existing(name);
        prepareGroup(queue);
        return queue;
    }

    /// Creates the queue's group if it is missing, and gives it the policy if it lacks that.
    ///
    /// @return whether it has a policy
    private boolean prepareGroup(Queue queue) {
        Queue current = queue.isDeclared() ? services.queues().migrated(queue) : queue;
        Optional<GroupInfo> group = describe(queue);
        if (group.isEmpty() || (current.hasPolicy() && !group.get().isQueue())) {
            services.queues().declareGroup(current, client);
        }
        return current.hasPolicy();
    }

    /// @return how many messages were removed
    long purge(String name) {
        rights.requireEither(Rights.STATION, services.router().addressOf(name).station());
        Queue queue = existing(name);
        boolean isOwned = requireRightToClear(queue);
        if ((isOwned || queue.hasPolicy()) && prepareGroup(queue)) {
            return BlockingCalls.await(client.queues().purge(queue.station(), queue.group(), client.identity()));
        }
        if (isOwned) {
            return BlockingCalls.await(client.admin().purgeStation(queue.station()));
        }
        return describe(queue).isEmpty()
                ? 0
                : BlockingCalls.await(client.admin().skipToEnd(queue.station(), queue.group()));
    }

    /// Like RabbitMQ, succeeds if the queue does not exist.
    ///
    /// @return how many messages it had
    long delete(AMQP.Queue.Delete request, String name) {
        rights.requireEither(Rights.STATION, services.router().addressOf(name).station());
        for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
            Queue queue = find(name).orElse(null);
            if (queue == null) {
                return 0;
            }
            requireRightToClear(queue);
            Status status = statusOf(queue);
            if (request.getIfUnused() && status.consumers() > 0) {
                throw AmqpException.precondition(
                        "queue '" + name + "' is in use by " + status.consumers() + " consumers");
            }
            if (request.getIfEmpty() && status.messages() > 0) {
                throw AmqpException.precondition(
                        "queue '" + name + "' is not empty: it has " + status.messages() + " messages");
            }
            if (services.queues().tryDelete(queue, client)) {
                exclusive.remove(name);
                return status.messages();
            }
        }
        throw contended(name);
    }

    /// @return whether the request acts on the station, not only on the group
    private boolean requireRightToClear(Queue queue) {
        boolean isOwned = client.station(queue.station()).filter(queue::owns).isPresent();
        if (isOwned) {
            rights.requireWrite(Rights.STATION, queue.station());
        } else {
            rights.requireRead(Rights.STATION, queue.station());
        }
        return isOwned;
    }

    /// @throws AmqpException if it does not exist or is another connection's
    Queue existing(String name) {
        return find(name).orElseThrow(() -> AmqpException.notFound("queue", name));
    }

    Optional<Queue> find(String name) {
        Optional<Queue> queue =
                services.queues().awaitStable(name).or(() -> services.router().queue(name));
        queue.ifPresent(this::requireUnlocked);
        return queue;
    }

    /// Does not block.
    void requireUnlocked(Queue queue) {
        if (queue.settings().isExclusive() && !queue.isExclusiveTo(connection)) {
            throw new AmqpException(
                    ReplyCode.RESOURCE_LOCKED, "queue '" + queue.name() + "' is exclusive to another connection");
        }
    }

    /// Deletes an auto-delete queue that has lost its last consumer.
    void deleteIfUnused(String name) {
        services.queues().deleteIf(name, this::isUnused);
        // Forgets an exclusive queue that its own connection caused to be deleted.
        if (services.topology().queue(name).filter(Queue::isReady).isEmpty()) {
            exclusive.remove(name);
        }
    }

    private boolean isUnused(Queue queue) {
        return queue.state() == Queue.State.CONSUMED && services.usage().consumerCount(queue) == 0;
    }

    /// Does not block.
    boolean mayHaveExclusiveQueues() {
        return mayHaveExclusiveQueues;
    }

    /// An exclusive queue that the cluster has deleted although its connection is open, because it took this node for
    /// lost or the station was deleted. Queues that can expire are left out. Does not block.
    Optional<String> lostExclusiveQueue() {
        for (Map.Entry<String, QueueSettings> declared : List.copyOf(exclusive.entrySet())) {
            String name = declared.getKey();
            if (services.topology()
                    .queue(name)
                    .filter(queue -> queue.isExclusiveTo(connection))
                    .isEmpty()) {
                exclusive.remove(name);
                if (declared.getValue().arguments().expiresMillis() < 0) {
                    return Optional.of(name);
                }
            }
        }
        return Optional.empty();
    }

    /// The connection is closing, so a client that reconnects need not wait for its channels. Does not block.
    void unlockExclusiveQueues() {
        services.queues().unlock(exclusiveQueues());
    }

    void deleteExclusiveQueues() {
        services.queues().release(connection, exclusiveQueues());
    }

    private List<Queue> exclusiveQueues() {
        return services.topology().queues().stream()
                .filter(queue -> queue.isExclusiveTo(connection))
                .toList();
    }

    private Status statusOf(Queue queue) {
        return statusOf(queue, describe(queue));
    }

    private Status statusOf(Queue queue, Optional<GroupInfo> group) {
        long messages = group.map(info -> info.undelivered() + info.returned()).orElse(0L);
        return new Status(queue.name(), messages, services.usage().consumerCount(queue));
    }

    private Optional<GroupInfo> describe(Queue queue) {
        return BlockingCalls.await(client.admin().describeGroup(queue.station(), queue.group()));
    }

    private static StationException contended(String name) {
        return BlockingCalls.unavailable("queue '" + name + "' keeps being changed by other clients");
    }
}
