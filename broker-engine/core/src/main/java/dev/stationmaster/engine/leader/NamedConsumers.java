package dev.stationmaster.engine.leader;

import dev.stationmaster.engine.consumer.ConsumerState;
import dev.stationmaster.engine.consumer.ImportedPosition;
import dev.stationmaster.engine.delivery.ConsumerDelivery;
import dev.stationmaster.engine.delivery.DeliveryState;
import dev.stationmaster.engine.delivery.StreamDelivery;
import dev.stationmaster.engine.jsapi.ConsumerDraft;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// The consumers that a client has named but that exist only on the leader, for backups. Ordered consumers, watchers
/// and copiers are left out: their clients create new ones.
final class NamedConsumers {
    private NamedConsumers() {}

    /// As images of replicated consumers, which their inactive threshold still deletes. Called on the group loop.
    static List<byte[]> images(StreamDelivery stream) {
        return stream.consumers().stream()
                .filter(consumer -> !consumer.isReplicated())
                .filter(consumer -> consumer.config().named()
                        && !consumer.config().direct()
                        && !consumer.config().memoryStorage())
                .map(NamedConsumers::image)
                .toList();
    }

    private static byte[] image(ConsumerDelivery consumer) {
        DeliveryState state = consumer.state();
        SortedMap<Long, Integer> pending = new TreeMap<>();
        state.forEachPending((sequence, deliveries, _, _) -> pending.put(sequence, deliveries));
        ImportedPosition position = new ImportedPosition(
                state.deliveredStream(), state.deliveredConsumer(), state.ackFloorConsumer(), pending);
        ConsumerDraft draft = new ConsumerDraft(consumer.config());
        draft.ephemeral = false;
        return ConsumerState.imported(draft.build(), consumer.createdNanos(), position)
                .toBytes();
    }
}
