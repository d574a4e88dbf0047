package dev.stationmaster.engine.jsapi;

import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.stream.StreamConfig;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A request with `pedantic` is refused where a setting would otherwise be adjusted or derived from another one.
/// Throws [ApiRefusal].
public final class PedanticRules {
    private static final List<String> STREAM_LIMITS =
            List.of("max_msgs", "max_msgs_per_subject", "max_bytes", "max_msg_size", "max_consumers");
    private static final List<String> CONSUMER_LIMITS = List.of("max_deliver", "max_ack_pending");
    private static final List<String> CONSUMER_AMOUNTS = List.of(
            "max_waiting",
            "max_batch",
            "max_expires",
            "max_bytes",
            "idle_heartbeat",
            "inactive_threshold",
            "priority_timeout");

    private PedanticRules() {}

    /// @param effective the configuration that the request would result in
    static void checkStream(RequestBody request, StreamConfig effective) {
        if (!request.flag("pedantic")) {
            return;
        }
        requireAtLeast(request, STREAM_LIMITS, -1);
        refuseIf(
                request.number("duplicate_window", 0) == 0
                        && effective.mirror() == null
                        && effective.sources().isEmpty()
                        && effective.duplicateWindowNanos() < StreamConfigJson.DUPLICATE_WINDOW_NANOS,
                "duplicate_window must be set when max_age is below its default of 2 minutes");
        StreamRules.refuseIf(
                effective.features().messageTtl() && !request.flag("allow_msg_ttl"),
                "subject_delete_marker_ttl requires allow_msg_ttl in pedantic mode");
        StreamRules.refuseIf(
                effective.features().requiresRollup() && !request.flag("allow_rollup_hdrs"),
                "subject_delete_marker_ttl and allow_msg_schedules require allow_rollup_hdrs in pedantic mode");
        refuseIf(
                effective.mirrorDirect() != request.flag("mirror_direct"),
                "mirror_direct must equal allow_direct of the origin stream, which is " + effective.mirrorDirect());
        @Nullable RequestBody republish = request.object("republish");
        refuseIf(
                republish != null
                        && !republish.isEmpty()
                        && republish.string("src").isEmpty(),
                "republish source can not be empty");
    }

    /// @param payload of a request to create or update a consumer of the stream
    public static void checkConsumer(byte[] payload, StreamConfig stream) {
        RequestBody request = RequestBody.parse(payload);
        @Nullable RequestBody config = request.object("config");
        if (config == null || !request.flag("pedantic")) {
            return;
        }
        requireAtLeast(config, CONSUMER_LIMITS, -1);
        requireAtLeast(config, CONSUMER_AMOUNTS, 0);
        List<Long> backoff = config.numbers("backoff");
        long ackWait = config.number("ack_wait", 0);
        refuseIf(
                !backoff.isEmpty() && backoff.getFirst() != (ackWait == 0 ? ConsumerDraft.ACK_WAIT_NANOS : ackWait),
                "the first backoff value must equal ack_wait");
        refuseIf(
                config.number("max_ack_pending", 0) == 0
                        && stream.consumerLimits().maxAckPending() > 0,
                "max_ack_pending must be set because the stream's consumer_limits set it");
        refuseIf(
                config.number("inactive_threshold", 0) == 0
                        && stream.consumerLimits().inactiveThresholdNanos() > 0,
                "inactive_threshold must be set because the stream's consumer_limits set it");
    }

    private static void requireAtLeast(RequestBody config, List<String> names, long minimum) {
        for (String name : names) {
            long value = config.number(name, 0);
            refuseIf(value < minimum, name + " is " + value + ", but must be at least " + minimum);
        }
    }

    private static void refuseIf(boolean condition, String text) {
        if (condition) {
            throw new ApiRefusal(JetStreamErrors.PEDANTIC_MODE.about(text));
        }
    }
}
