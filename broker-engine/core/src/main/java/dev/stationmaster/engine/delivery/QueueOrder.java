package dev.stationmaster.engine.delivery;

import dev.stationmaster.engine.partition.StoredMessage;
import org.jspecify.annotations.Nullable;

/// Delivers the head of a queue: by priority, then by sequence. Confined to the group loop.
final class QueueOrder implements DeliveryOrder {
    private final ConsumerDelivery queue;
    private final QueueContents contents;

    QueueOrder(ConsumerDelivery queue, QueueContents contents) {
        this.queue = queue;
        this.contents = contents;
    }

    @Override
    public @Nullable StoredMessage next() {
        if (isBlocked()) {
            contents.maintain();
            return null;
        }
        return contents.next();
    }

    @Override
    public boolean isSearching() {
        return contents.isReadingArrivals() || contents.isSortingBacklog();
    }

    private boolean isBlocked() {
        return queue.isStalled() && queue.state.waitingAgain() == 0;
    }

    @Override
    public boolean hasCandidate() {
        return contents.hasMessages() && !isBlocked();
    }

    @Override
    public long available() {
        return contents.estimate();
    }
}
