package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.session.ProtocolConnection;
import dev.stationmaster.engine.stationclient.BlockingCalls;
import dev.stationmaster.engine.stationclient.StationClient;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// What the channels of one logged-in connection share. Confined to its event loop.
record ConnectionScope(
        AmqpServices services,
        VirtualHost host,
        StationClient client,
        ProtocolConnection counters,
        FrameWriter out,
        PublishGate gate,
        QueueDeclarations queues,
        ExchangeDeclarations exchanges,
        Set<QueueMember> members,
        boolean wantsCancelNotice,
        boolean wantsChannelPrefetch) {

    static ConnectionScope of(
            AmqpServices services,
            StationClient client,
            ProtocolConnection counters,
            FrameWriter out,
            PublishGate gate,
            Handshake.Result handshake) {
        QueueDeclarations queues = new QueueDeclarations(services, client);
        ExchangeDeclarations exchanges = new ExchangeDeclarations(services, client, queues);
        return new ConnectionScope(
                services,
                handshake.host(),
                client,
                counters,
                out,
                gate,
                queues,
                exchanges,
                new LinkedHashSet<>(),
                handshake.wantsCancelNotice(),
                handshake.wantsChannelPrefetch());
    }

    /// Runs a declaration, and completes on the event loop.
    <T> CompletableFuture<T> call(Supplier<T> operation) {
        return client.onExecutor(BlockingCalls.supply(operation));
    }

    CompletableFuture<Void> run(Runnable operation) {
        return call(() -> {
                    operation.run();
                    return true;
                })
                .thenRun(() -> {});
    }
}
