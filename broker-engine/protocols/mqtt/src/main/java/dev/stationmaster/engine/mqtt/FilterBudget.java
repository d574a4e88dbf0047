package dev.stationmaster.engine.mqtt;

import java.util.concurrent.atomic.AtomicLong;

/// Bounds the heap that a node's sessions take for their filters beyond the first [MqttLimits#RECORD_FILTERS] of each.
/// Thread-safe.
final class FilterBudget {
    static final long BYTES_MAX = 64L << 20;

    /// For the subscription and its place in the index.
    private static final int OVERHEAD_BYTES = 512;

    private final AtomicLong used = new AtomicLong();

    /// One session's share. Confined to its event loop.
    final class Account {
        private long charged;

        /// @param filterCount of the session without this filter
        /// @throws MqttException if the node has no room
        void charge(TopicFilter filter, int filterCount) {
            long bytes = filterCount < MqttLimits.RECORD_FILTERS ? 0 : costOf(filter);
            if (bytes > 0 && used.addAndGet(bytes) > BYTES_MAX) {
                used.addAndGet(-bytes);
                throw new MqttException(
                        ReasonCode.QUOTA_EXCEEDED,
                        "this node's limit of " + BYTES_MAX + " bytes for the filters of large sessions is reached");
            }
            charged += bytes;
        }

        void refund(TopicFilter filter) {
            release(Math.min(charged, costOf(filter)));
        }

        void close() {
            release(charged);
        }

        private void release(long bytes) {
            charged -= bytes;
            used.addAndGet(-bytes);
        }
    }

    Account open() {
        return new Account();
    }

    private static long costOf(TopicFilter filter) {
        return OVERHEAD_BYTES + 2L * filter.text().length();
    }
}
