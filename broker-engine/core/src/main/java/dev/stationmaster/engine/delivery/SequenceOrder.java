package dev.stationmaster.engine.delivery;

import dev.stationmaster.engine.partition.StoredMessage;
import org.jspecify.annotations.Nullable;

/// Delivers in the order of the stream, a redelivery before a new message. Confined to the group loop.
final class SequenceOrder implements DeliveryOrder {
    private final ConsumerDelivery consumer;
    private final DeliveryState state;
    private final StreamBacklog backlog;

    SequenceOrder(ConsumerDelivery consumer, StreamBacklog backlog) {
        this.consumer = consumer;
        this.state = consumer.state;
        this.backlog = backlog;
    }

    @Override
    public @Nullable StoredMessage next() {
        for (long again = state.firstAgain(); again != 0; again = state.firstAgain()) {
            StoredMessage message = consumer.messages.load(again);
            if (message != null) {
                return message;
            }
            state.drop(again);
        }
        return consumer.isStalled() ? null : backlog.first();
    }

    @Override
    public boolean hasCandidate() {
        return state.waitingAgain() > 0 || (!consumer.isStalled() && backlog.estimate() > 0);
    }

    @Override
    public long available() {
        return backlog.estimate() + state.waitingAgain();
    }
}
