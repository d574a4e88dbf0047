package dev.stationmaster.engine.amqp;

import com.rabbitmq.client.AMQP;
import dev.stationmaster.engine.session.SessionReport;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// A connection after its handshake: its channels and what they share. Confined to the event loop.
final class OpenConnection {
    private final AmqpConnection connection;
    private final ConnectionScope scope;
    private final int channelsMax;
    private final Map<Integer, AmqpChannel> channels = new HashMap<>();
    private List<SessionReport.Subscribed> reported = List.of();
    private @Nullable CompletableFuture<Void> released;

    OpenConnection(AmqpConnection connection, ConnectionScope scope, int channelsMax) {
        this.connection = connection;
        this.scope = scope;
        this.channelsMax = channelsMax;
    }

    ConnectionScope scope() {
        return scope;
    }

    /// Takes a frame whose channel is not 0.
    ///
    /// @return completes when the next frame may be handled
    CompletableFuture<Void> handle(Frame frame) {
        int number = frame.channel();
        int methodId = frame.methodId();
        AmqpChannel channel = channels.get(number);
        if (methodId == MethodCodec.CHANNEL_OPEN) {
            MethodCodec.decode(methodId, frame.methodFields());
            open(number);
            return AmqpChannel.DONE;
        }
        // If both sides closed the channel at the same time, it is gone already.
        if (methodId == MethodCodec.CHANNEL_CLOSE_OK && (channel == null || !channel.isOpen())) {
            return channel == null ? AmqpChannel.DONE : channel.release().thenRun(() -> channels.remove(number));
        }
        if (channel == null) {
            throw new AmqpException(ReplyCode.CHANNEL_ERROR, "channel " + number + " is not open");
        }
        if (methodId == MethodCodec.CHANNEL_CLOSE) {
            MethodCodec.decode(methodId, frame.methodFields());
            return channel.release().thenRun(() -> {
                channels.remove(number);
                scope.out().method(number, new AMQP.Channel.CloseOk.Builder().build());
            });
        }
        return channel.handle(frame);
    }

    private void open(int number) {
        if (number > channelsMax) {
            throw AmqpException.limit(
                    ReplyCode.NOT_ALLOWED, "channel number " + number + " exceeds the limit of " + channelsMax);
        }
        if (channels.containsKey(number)) {
            throw new AmqpException(ReplyCode.CHANNEL_ERROR, "channel " + number + " is open already");
        }
        channels.put(number, new AmqpChannel(scope, connection, number));
        scope.out().method(number, new AMQP.Channel.OpenOk.Builder().build());
    }

    /// @param isReading whether the client's frames are being read, and so no request is in progress
    void onTick(boolean isReading) {
        List.copyOf(channels.values()).forEach(channel -> channel.onTick(isReading));
        List<SessionReport.Subscribed> consumers = scope.members().stream()
                .filter(QueueMember::isConsumer)
                .map(QueueMember::report)
                .toList();
        if (!consumers.equals(reported)) {
            reported = consumers;
            scope.counters().setSubscriptions(consumers);
        }
        if (isReading) {
            scope.queues().lostExclusiveQueue().ifPresent(name -> {
                throw new AmqpException(ReplyCode.CONNECTION_FORCED, "exclusive queue '" + name + "' was deleted");
            });
        }
        scope.gate().onTick();
    }

    /// Completes when the channels are released and the exclusive queues are deleted.
    CompletableFuture<Void> release() {
        if (released == null) {
            if (scope.queues().mayHaveExclusiveQueues()) {
                scope.queues().unlockExclusiveQueues();
            }
            CompletableFuture<?>[] all = List.copyOf(channels.values()).stream()
                    .map(AmqpChannel::release)
                    .toArray(CompletableFuture<?>[]::new);
            released = CompletableFuture.allOf(all)
                    .thenCompose(_ -> scope.client().close())
                    .thenCompose(_ -> scope.queues().mayHaveExclusiveQueues()
                            ? scope.run(scope.queues()::deleteExclusiveQueues)
                            : AmqpChannel.DONE);
        }
        return released;
    }
}
