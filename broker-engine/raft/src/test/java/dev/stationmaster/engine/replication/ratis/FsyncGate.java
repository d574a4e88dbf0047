package dev.stationmaster.engine.replication.ratis;

import dev.stationmaster.engine.metrics.NodeMeter;
import dev.stationmaster.engine.metrics.NodeMetrics;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/// Blocks the log's writer, which records the fsync time before it reports the fsync as complete.
final class FsyncGate implements NodeMetrics {
    volatile CompletableFuture<Void> open = CompletableFuture.completedFuture(null);

    @Override
    public LongConsumer recorder(NodeMeter meter, String... labels) {
        return meter == NodeMeter.FSYNC ? _ -> open.join() : _ -> {};
    }

    @Override
    public void gauge(NodeMeter meter, LongSupplier value) {}

    @Override
    public Optional<String> scrape() {
        return Optional.empty();
    }
}
