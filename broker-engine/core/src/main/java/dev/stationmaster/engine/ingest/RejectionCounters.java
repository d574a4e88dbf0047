package dev.stationmaster.engine.ingest;

import dev.stationmaster.engine.error.JetStreamError;
import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.metrics.NodeMeter;
import dev.stationmaster.engine.metrics.NodeMetrics;
import dev.stationmaster.engine.replication.Outcome;
import java.util.function.LongConsumer;

/// Counts the published messages that were not acknowledged as stored, by reason. Thread-safe.
final class RejectionCounters {
    private final LongConsumer schema;
    private final LongConsumer resources;
    private final LongConsumer unavailable;
    private final LongConsumer timeout;
    private final LongConsumer other;

    RejectionCounters(NodeMetrics metrics) {
        this.schema = counter(metrics, "schema");
        this.resources = counter(metrics, "resources");
        this.unavailable = counter(metrics, "unavailable");
        this.timeout = counter(metrics, "timeout");
        this.other = counter(metrics, "other");
    }

    private static LongConsumer counter(NodeMetrics metrics, String reason) {
        return metrics.recorder(NodeMeter.REJECTED_MESSAGES, "reason", reason);
    }

    void countSchemaViolation() {
        schema.accept(1);
    }

    void count(JetStreamError error) {
        int code = error.errorCode();
        if (code == JetStreamErrors.INSUFFICIENT_RESOURCES.errorCode()
                || code == JetStreamErrors.RESOURCE_LIMITS_EXCEEDED_FOR_ACCOUNT.errorCode()) {
            resources.accept(1);
        } else if (code == JetStreamErrors.JETSTREAM_SYSTEM_TEMPORARILY_UNAVAILABLE.errorCode()) {
            unavailable.accept(1);
        } else {
            other.accept(1);
        }
    }

    void onOutcome(Outcome outcome) {
        if (outcome instanceof Outcome.Refused(JetStreamError error)) {
            count(error);
        } else if (outcome instanceof Outcome.Unknown) {
            timeout.accept(1);
        }
    }
}
