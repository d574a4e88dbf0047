package dev.stationmaster.engine.jsapi;

import dev.stationmaster.engine.error.JetStreamErrors;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/// The JSON objects that requests consist of, with the members that each may have. A client relies on what it asks for:
/// a misspelt member, and one of nats-server that is not here, are refused and never left out in silence. What only
/// says
/// a default is taken, since clients send much that they do not mean.
/// Source: the request types of nats-server 2.15 and its strict reading of them.
public enum RequestShape {
    PAGE("offset"),
    STREAMS_PAGE("offset subject"),
    TRANSFORM("src dest"),
    EXTERNAL("api deliver"),
    SOURCE(
            "name opt_start_seq opt_start_time filter_subject subject_transforms external",
            "consumer",
            Map.of("subject_transforms", TRANSFORM, "external", EXTERNAL)),
    REPUBLISH("src dest headers_only"),
    PLACEMENT("cluster tags", "preferred", Map.of()),
    HEIR("preferred", "cluster tags", Map.of()),
    STEP_DOWN("placement", "", Map.of("placement", HEIR)),
    CONSUMER_LIMITS("inactive_threshold max_ack_pending"),
    STREAM(
            "name description subjects retention max_consumers max_msgs max_bytes max_age max_msgs_per_subject"
                    + " max_msg_size discard discard_new_per_subject storage num_replicas no_ack duplicate_window"
                    + " placement mirror sources compression first_seq subject_transform republish allow_direct"
                    + " mirror_direct sealed deny_delete deny_purge allow_rollup_hdrs consumer_limits metadata"
                    + " allow_msg_ttl subject_delete_marker_ttl allow_msg_counter allow_atomic allow_msg_schedules"
                    + " pedantic",
            "persist_mode allow_batched template_owner",
            Map.of(
                    "placement", PLACEMENT,
                    "mirror", SOURCE,
                    "sources", SOURCE,
                    "subject_transform", TRANSFORM,
                    "republish", REPUBLISH,
                    "consumer_limits", CONSUMER_LIMITS)),
    STREAM_INFO("offset deleted_details subjects_filter"),
    STREAM_PURGE("seq filter keep"),
    STREAM_SNAPSHOT("deliver_subject no_consumers chunk_size window_size jsck format"),
    STREAM_RESTORE("config state", "", Map.of("config", STREAM)),
    MESSAGE_GET(
            "seq last_by_subj next_by_subj start_time no_hdr",
            "batch max_bytes multi_last up_to_seq up_to_time",
            Map.of()),
    DIRECT_GET("seq last_by_subj next_by_subj start_time no_hdr batch max_bytes multi_last up_to_seq up_to_time"),
    CONSUMER_PAUSE("pause_until"),
    CONSUMER_RESET("seq"),
    CONSUMER_UNPIN("group"),
    MESSAGE_DELETE("seq no_erase"),
    CONSUMER(
            "durable_name name description deliver_policy opt_start_seq opt_start_time ack_policy ack_wait max_deliver"
                    + " backoff filter_subject filter_subjects replay_policy rate_limit_bps sample_freq max_waiting"
                    + " max_ack_pending flow_control headers_only max_batch max_expires max_bytes deliver_subject"
                    + " deliver_group idle_heartbeat inactive_threshold num_replicas mem_storage direct metadata"
                    + " pause_until priority_groups priority_policy priority_timeout",
            "sourcing",
            Map.of()),
    CONSUMER_CREATE("stream_name config action pedantic", "", Map.of("config", CONSUMER));

    private final Set<String> known;
    private final Set<String> notHere;
    private final Map<String, RequestShape> inside;

    RequestShape(String known) {
        this(known, "", Map.of());
    }

    /// @param notHere what nats-server knows and this broker cannot do
    /// @param inside members that are objects, or lists of them
    RequestShape(String known, String notHere, Map<String, RequestShape> inside) {
        this.known = Set.of(known.split(" "));
        this.notHere = Set.of(notHere.split(" "));
        this.inside = inside;
    }

    /// @throws ApiRefusal `invalid JSON` with the member that cannot be taken
    public void check(RequestBody json) {
        for (String name : json.names()) {
            String word = name.toLowerCase(Locale.ROOT);
            RequestShape shape = inside.get(word);
            if (shape != null) {
                json.inside(name).forEach(shape::check);
            } else if (notHere.contains(word)) {
                refuseIf(json.asksFor(name), word + " is not supported by this broker");
            } else {
                refuseIf(!known.contains(word), "json: unknown field \"" + name + "\"");
            }
        }
    }

    private static void refuseIf(boolean condition, String text) {
        if (condition) {
            throw new ApiRefusal(JetStreamErrors.INVALID_JSON.about(text));
        }
    }
}
