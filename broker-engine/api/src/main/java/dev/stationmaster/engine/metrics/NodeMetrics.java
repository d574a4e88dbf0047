package dev.stationmaster.engine.metrics;

import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/// Where a node records its [NodeMeter]s. Thread-safe.
public interface NodeMetrics {
    /// Records nothing, and does not load Micrometer.
    NodeMetrics NONE = new NodeMetrics() {
        @Override
        public LongConsumer recorder(NodeMeter meter, String... labels) {
            return _ -> {};
        }

        @Override
        public void gauge(NodeMeter meter, LongSupplier value) {}

        @Override
        public Optional<String> scrape() {
            return Optional.empty();
        }
    };

    /// Registers a series, or finds it again. Keep the result: recording is cheap, but this call is not.
    ///
    /// @param labels names and values in turn
    /// @return accepts nanoseconds for a timer or histogram, and an increment for a counter
    LongConsumer recorder(NodeMeter meter, String... labels);

    /// @param value is read on each scrape; a negative one is unknown
    void gauge(NodeMeter meter, LongSupplier value);

    /// All meters in the Prometheus text format; empty if nothing is recorded.
    Optional<String> scrape();
}
