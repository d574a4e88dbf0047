package dev.stationmaster.engine.session;

import dev.stationmaster.engine.metrics.NodeMeter;
import dev.stationmaster.engine.metrics.NodeMetrics;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongConsumer;

/// The meters of one protocol on this node. Thread-safe.
public final class ProtocolMeters {
    private final String protocol;
    private final NodeMetrics metrics;
    private final LongConsumer opened;
    private final LongConsumer closed;
    private final LongConsumer received;
    private final LongConsumer sent;
    private final Map<Refusal, LongConsumer> refused = new EnumMap<>(Refusal.class);

    /// Why a client's request was refused.
    public enum Refusal {
        LOGIN,
        PERMISSION,
        MALFORMED,
        LIMIT,
        UNSUPPORTED
    }

    /// @param protocol `mqtt`, `amqp` or `grpc`
    public ProtocolMeters(NodeMetrics metrics, String protocol) {
        this.protocol = protocol;
        this.metrics = metrics;
        this.opened = metrics.recorder(NodeMeter.PROTOCOL_CONNECTIONS, "protocol", protocol, "event", "opened");
        this.closed = metrics.recorder(NodeMeter.PROTOCOL_CONNECTIONS, "protocol", protocol, "event", "closed");
        this.received = metrics.recorder(NodeMeter.PROTOCOL_MESSAGES, "protocol", protocol, "direction", "in");
        this.sent = metrics.recorder(NodeMeter.PROTOCOL_MESSAGES, "protocol", protocol, "direction", "out");
        for (Refusal reason : Refusal.values()) {
            String label = reason.name().toLowerCase(Locale.ROOT);
            refused.put(reason, metrics.recorder(NodeMeter.PROTOCOL_REFUSALS, "protocol", protocol, "reason", label));
        }
    }

    /// For the meters that only one protocol has.
    public NodeMetrics metrics() {
        return metrics;
    }

    String protocol() {
        return protocol;
    }

    void onOpened() {
        opened.accept(1);
    }

    void onClosed() {
        closed.accept(1);
    }

    void onReceived() {
        received.accept(1);
    }

    void onSent() {
        sent.accept(1);
    }

    public void onRefused(Refusal reason) {
        refused.getOrDefault(reason, _ -> {}).accept(1);
    }
}
