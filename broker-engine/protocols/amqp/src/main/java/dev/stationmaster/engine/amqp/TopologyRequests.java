package dev.stationmaster.engine.amqp;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Method;
import dev.stationmaster.engine.amqpcodec.FieldTable;
import java.util.concurrent.CompletableFuture;

/// Handles a channel's methods of the classes `exchange` and `queue`, and qualifies the names in them. Confined to the
/// event loop.
final class TopologyRequests {
    private final ConnectionScope scope;
    private final AmqpChannel channel;
    private final DirectReplies replies;
    private final ExchangeDeclarations exchanges;
    private final VirtualHost host;

    /// Local.
    private String lastDeclaredQueue = "";

    TopologyRequests(ConnectionScope scope, AmqpChannel channel, DirectReplies replies) {
        this.scope = scope;
        this.channel = channel;
        this.replies = replies;
        this.exchanges = scope.exchanges();
        this.host = scope.host();
    }

    CompletableFuture<Void> handle(Method method, FieldTable arguments) {
        return switch (method) {
            case AMQP.Exchange.Declare declare ->
                run(
                        () -> exchanges.declare(declare, host.qualify(declare.getExchange()), arguments),
                        declare.getNowait(),
                        new AMQP.Exchange.DeclareOk.Builder().build());
            case AMQP.Exchange.Delete delete ->
                run(
                        () -> exchanges.delete(delete, host.qualify(delete.getExchange())),
                        delete.getNowait(),
                        new AMQP.Exchange.DeleteOk.Builder().build());
            case AMQP.Exchange.Bind bind -> {
                Binding binding = exchanges.toExchange(
                        host.qualify(bind.getSource()),
                        host.qualify(bind.getDestination()),
                        bind.getRoutingKey(),
                        arguments);
                yield run(() -> exchanges.bind(binding), bind.getNowait(), new AMQP.Exchange.BindOk.Builder().build());
            }
            case AMQP.Exchange.Unbind unbind -> {
                Binding binding = exchanges.toExchange(
                        host.qualify(unbind.getSource()),
                        host.qualify(unbind.getDestination()),
                        unbind.getRoutingKey(),
                        arguments);
                yield run(
                        () -> exchanges.unbind(binding),
                        unbind.getNowait(),
                        new AMQP.Exchange.UnbindOk.Builder().build());
            }
            case AMQP.Queue.Declare declare -> declareQueue(declare, arguments);
            case AMQP.Queue.Bind bind -> {
                Binding binding = queueBinding(bind.getExchange(), bind.getQueue(), bind.getRoutingKey(), arguments);
                yield run(() -> exchanges.bind(binding), bind.getNowait(), new AMQP.Queue.BindOk.Builder().build());
            }
            case AMQP.Queue.Unbind unbind -> {
                Binding binding =
                        queueBinding(unbind.getExchange(), unbind.getQueue(), unbind.getRoutingKey(), arguments);
                yield run(() -> exchanges.unbind(binding), false, new AMQP.Queue.UnbindOk.Builder().build());
            }
            case AMQP.Queue.Purge purge -> {
                String name = queueName(purge.getQueue());
                yield scope.call(() -> scope.queues().purge(name))
                        .thenAccept(count -> channel.respond(
                                purge.getNowait(),
                                new AMQP.Queue.PurgeOk.Builder()
                                        .messageCount(clamped(count))
                                        .build()));
            }
            case AMQP.Queue.Delete delete -> {
                String name = queueName(delete.getQueue());
                yield scope.call(() -> scope.queues().delete(delete, name))
                        .thenAccept(count -> channel.respond(
                                delete.getNowait(),
                                new AMQP.Queue.DeleteOk.Builder()
                                        .messageCount(clamped(count))
                                        .build()));
            }
            default ->
                throw new AmqpException(
                        ReplyCode.COMMAND_INVALID,
                        method.protocolMethodName() + " is not allowed on channel " + channel.number());
        };
    }

    private CompletableFuture<Void> run(Runnable operation, boolean isNowait, Method response) {
        return scope.run(operation).thenRun(() -> channel.respond(isNowait, response));
    }

    private CompletableFuture<Void> declareQueue(AMQP.Queue.Declare request, FieldTable arguments) {
        return status(request, arguments).thenAccept(status -> {
            lastDeclaredQueue = VirtualHost.localName(status.name());
            channel.respond(
                    request.getNowait(),
                    new AMQP.Queue.DeclareOk.Builder()
                            .queue(lastDeclaredQueue)
                            .messageCount(clamped(status.messages()))
                            .consumerCount(status.consumers())
                            .build());
        });
    }

    private CompletableFuture<QueueDeclarations.Status> status(AMQP.Queue.Declare request, FieldTable arguments) {
        String name = request.getPassive() ? queueName(request.getQueue()) : host.qualify(request.getQueue());
        String local = VirtualHost.localName(name);
        if (local.equals(DirectReplies.QUEUE) || DirectReplies.isAddress(local)) {
            if (!replies.exists(local)) {
                throw AmqpException.notFound("queue", name);
            }
            return CompletableFuture.completedFuture(new QueueDeclarations.Status(name, 0, 1));
        }
        if (request.getPassive()) {
            return scope.call(() -> scope.queues().inspect(name));
        }
        QueueSettings settings = new QueueSettings(
                request.getDurable(), request.getExclusive(), request.getAutoDelete(), QueueArguments.parse(arguments));
        return scope.call(() -> scope.queues().declare(name, settings));
    }

    /// Without a queue and a key, the last declared queue is bound with its own name.
    private Binding queueBinding(String exchange, String queue, String key, FieldTable arguments) {
        String name = queueName(queue);
        return exchanges.toQueue(
                host.qualify(exchange), name, queue.isEmpty() && key.isEmpty() ? lastDeclaredQueue : key, arguments);
    }

    /// The qualified name. An empty name stands for the queue that the channel declared last.
    String queueName(String given) {
        if (given.isEmpty() && lastDeclaredQueue.isEmpty()) {
            throw new AmqpException(ReplyCode.NOT_FOUND, "no queue was named, and this channel has declared none");
        }
        return host.qualify(given.isEmpty() ? lastDeclaredQueue : given);
    }

    private static int clamped(long count) {
        return Math.clamp(count, 0, Integer.MAX_VALUE);
    }
}
