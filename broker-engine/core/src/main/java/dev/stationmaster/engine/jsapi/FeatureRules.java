package dev.stationmaster.engine.jsapi;

import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.stream.StreamConfig;
import dev.stationmaster.engine.stream.StreamConfig.Discard;
import dev.stationmaster.engine.stream.StreamConfig.Retention;
import dev.stationmaster.engine.stream.StreamFeatures;
import java.util.concurrent.TimeUnit;

/// The settings that a stream's [StreamFeatures] exclude, with JetStream's errors. Throws [ApiRefusal].
final class FeatureRules {
    private FeatureRules() {}

    static void check(StreamConfig config) {
        StreamFeatures features = config.features();
        // Sealing sets discard new, whatever the client asked for.
        boolean discardsNew = config.discard() == Discard.NEW && !config.sealed();
        if (features.counter()) {
            StreamRules.refuseIf(discardsNew, "counter stream cannot use discard new");
            StreamRules.refuseIf(features.messageTtl(), "counter stream cannot use message TTLs");
            StreamRules.refuseIf(features.schedules(), "counter stream cannot use message schedules");
            StreamRules.refuseIf(
                    config.retention() != Retention.LIMITS, "counter stream can only use limits retention");
        }
        long markerTtl = features.deleteMarkerTtlNanos();
        StreamRules.refuseIf(markerTtl < 0, "subject delete marker TTL must not be negative");
        StreamRules.refuseIf(
                markerTtl > 0 && markerTtl < TimeUnit.SECONDS.toNanos(1),
                "subject delete marker TTL must be at least 1 second");
        StreamRules.refuseIf(features.schedules() && discardsNew, "message scheduling cannot use discard new");
        if (config.mirror() != null) {
            FlowRules.refuseIf(features.counter(), JetStreamErrors.MIRROR_WITH_COUNTERS);
            FlowRules.refuseIf(features.atomic(), JetStreamErrors.MIRROR_WITH_ATOMIC_PUBLISH);
            FlowRules.refuseIf(features.schedules(), JetStreamErrors.MIRROR_WITH_SCHEDULES);
            StreamRules.refuseIf(markerTtl > 0, "subject delete markers forbidden on mirrors");
        }
        FlowRules.refuseIf(features.schedules() && !config.sources().isEmpty(), JetStreamErrors.SOURCE_WITH_SCHEDULES);
    }
}
