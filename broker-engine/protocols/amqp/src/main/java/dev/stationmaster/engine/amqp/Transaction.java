package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.amqp.UnackedDeliveries.Unacked;
import dev.stationmaster.engine.stationclient.Settlement;
import dev.stationmaster.engine.stationclient.StationException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/// The publishes and settlements that a transactional channel holds back until `tx.commit`. As in RabbitMQ, a commit
/// is not atomic. It stores the messages first, so a failed commit settles nothing. Confined to the event loop.
final class Transaction {
    /// What a held message costs beside its body and properties.
    private static final int MESSAGE_OVERHEAD_BYTES = 512;

    private static final int COPY_OVERHEAD_BYTES = 64;

    private final ConnectionScope scope;
    private final AmqpChannel channel;
    private final Confirms confirms;
    private final ChannelConsumers consumers;
    private final UnackedDeliveries unacked;
    private final ArrayDeque<Runnable> publishes = new ArrayDeque<>(0);
    private final List<Held> settlements = new ArrayList<>(0);
    private boolean isSelected;
    private long heldBytes;

    private record Held(List<Unacked> deliveries, Settlement settlement) {}

    Transaction(
            ConnectionScope scope,
            AmqpChannel channel,
            Confirms confirms,
            ChannelConsumers consumers,
            UnackedDeliveries unacked) {
        this.scope = scope;
        this.channel = channel;
        this.confirms = confirms;
        this.consumers = consumers;
        this.unacked = unacked;
    }

    void select() {
        confirms.enableTransactions();
        isSelected = true;
    }

    boolean isSelected() {
        return isSelected;
    }

    /// @param publish stores or returns the message, which is routed already
    void hold(ContentAssembler.Content content, int copies, Runnable publish) {
        // The properties are held as bytes and parsed, and again if they were changed.
        long bytes = MESSAGE_OVERHEAD_BYTES
                + content.body().length
                + 4L * content.envelope().properties().encoded().length
                + (long) copies * COPY_OVERHEAD_BYTES;
        scope.services().transactions().reserve(heldBytes, bytes);
        heldBytes += bytes;
        publishes.addLast(publish);
    }

    /// At once unless the channel is transactional.
    void settle(List<Unacked> deliveries, Settlement settlement) {
        if (!isSelected) {
            consumers.settle(deliveries, settlement);
        } else if (!deliveries.isEmpty()) {
            settlements.add(new Held(deliveries, settlement));
        }
    }

    /// Completes when a quorum has the messages and the acks. If a message is not stored, [Confirms] has closed the
    /// channel by then.
    CompletableFuture<Void> commit() {
        requireSelected();
        CompletableFuture<Void> sent = new CompletableFuture<>();
        publishHeld(sent);
        return sent.thenCompose(_ -> confirms.drained()).thenCompose(_ -> {
            releaseBytes();
            return isAborted() ? AmqpChannel.DONE : settleHeld();
        });
    }

    private boolean isAborted() {
        return !channel.isOpen() || confirms.hasClosedChannel();
    }

    private void publishHeld(CompletableFuture<Void> sent) {
        try {
            while (!publishes.isEmpty() && !isAborted()) {
                if (!scope.client().isWritable()) {
                    scope.client().whenWritable(() -> publishHeld(sent));
                    return;
                }
                publishes.removeFirst().run();
            }
            sent.complete(null);
        } catch (RuntimeException e) {
            sent.completeExceptionally(e);
        }
    }

    private CompletableFuture<Void> settleHeld() {
        List<CompletableFuture<Void>> recorded = new ArrayList<>();
        for (Held held : settlements) {
            if (held.settlement() == Settlement.ACK) {
                held.deliveries().forEach(each -> recorded.add(acknowledge(each)));
            }
            consumers.settle(held.deliveries(), held.settlement());
        }
        settlements.clear();
        recorded.add(consumers.drained());
        return CompletableFuture.allOf(recorded.toArray(CompletableFuture<?>[]::new));
    }

    private static CompletableFuture<Void> acknowledge(Unacked held) {
        return held.delivery().settleConfirmed(Settlement.ACK, "").exceptionally(failure -> {
            // Any other failure means that the message or its queue is gone.
            if (StationException.of(failure).kind() == StationException.Kind.UNAVAILABLE) {
                throw new CompletionException(StationException.of(failure));
            }
            return null;
        });
    }

    void rollback() {
        requireSelected();
        discard();
    }

    /// Drops the held messages. The deliveries are unacknowledged again, and are not requeued.
    void discard() {
        publishes.clear();
        releaseBytes();
        if (!settlements.isEmpty()) {
            unacked.restore(settlements.stream()
                    .flatMap(held -> held.deliveries().stream())
                    .toList());
            settlements.clear();
        }
    }

    private void releaseBytes() {
        scope.services().transactions().release(heldBytes);
        heldBytes = 0;
    }

    private void requireSelected() {
        if (!isSelected) {
            throw AmqpException.precondition("channel is not transactional");
        }
    }
}
