package dev.stationmaster.engine.simulation;

import java.util.HashMap;
import java.util.Map;

/// The acks that a consumer was told are durable, and the deliveries that they rule out.
final class ConfirmedAcks {
    private final Map<Long, Long> confirmedNanos = new HashMap<>();

    void add(long sequence, long nowNanos) {
        confirmedNanos.putIfAbsent(sequence, nowNanos);
    }

    /// A leader that pauses after a quorum has confirmed its leadership answers the waiting pulls when it resumes, even
    /// if it was deposed meanwhile. That equals a delivery delayed in the network, so it is allowed only for a pull
    /// that was sent before the ack was confirmed.
    boolean forbidDelivery(long sequence, long pullSentNanos, boolean senderIsDeposed) {
        Long confirmed = confirmedNanos.get(sequence);
        return confirmed != null && !(senderIsDeposed && pullSentNanos < confirmed);
    }
}
