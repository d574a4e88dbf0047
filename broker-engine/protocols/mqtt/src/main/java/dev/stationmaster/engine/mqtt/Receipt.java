package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.stationclient.Delivery;
import dev.stationmaster.engine.stationclient.Settlement;
import dev.stationmaster.engine.stationclient.StationException;
import java.util.concurrent.CompletableFuture;

/// Tells the source of a message what the client has done with it. Only the first call counts.
interface Receipt {
    /// For a source that does not wait.
    Receipt NONE = new Receipt() {
        @Override
        public void ack() {}

        @Override
        public CompletableFuture<Void> ackConfirmed() {
            return CompletableFuture.completedFuture(null);
        }
    };

    void ack();

    /// Completes on the event loop, when the source will not deliver the message again.
    CompletableFuture<Void> ackConfirmed();

    default void reject(String reason) {
        ack();
    }

    /// Whether the source has delivered the message before.
    default boolean isRepeated() {
        return false;
    }

    static Receipt of(Delivery delivery) {
        return new Receipt() {
            @Override
            public void ack() {
                delivery.ack();
            }

            @Override
            public CompletableFuture<Void> ackConfirmed() {
                // Any other failure means that it is settled already, or that the group is gone.
                return delivery.settleConfirmed(Settlement.ACK, "")
                        .exceptionallyCompose(
                                failure -> StationException.of(failure).kind() == StationException.Kind.UNAVAILABLE
                                        ? CompletableFuture.failedFuture(failure)
                                        : CompletableFuture.completedFuture(null));
            }

            @Override
            public void reject(String reason) {
                delivery.giveUp(reason);
            }

            @Override
            public boolean isRepeated() {
                return delivery.count() > 1;
            }
        };
    }
}
