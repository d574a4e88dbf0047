package dev.stationmaster.gateway.station;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.contract.StoredKind;
import dev.stationmaster.engine.contract.StreamMove;
import dev.stationmaster.engine.contract.StreamValidationRequest;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.JetStreamApi;
import dev.stationmaster.gateway.contract.BucketRequest;
import dev.stationmaster.gateway.contract.StreamChange;
import dev.stationmaster.gateway.contract.StreamLimits;
import dev.stationmaster.gateway.contract.StreamLimits.Limit;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Changes the limits and replicas of a NATS stream, key-value bucket or object store. It sends back the broker's own
/// configuration with only those fields replaced, so settings that it does not know are kept. Thread-safe.
public final class StreamEditor {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long AGE_MILLIS_MIN = 100;
    private static final String DUPLICATE_WINDOW = "duplicate_window";
    private static final TypeReference<Map<String, Object>> MAP = new TypeReference<>() {};

    private final StationAdmin stations;
    private final Moves moves;
    private final LossPreviews losses;

    public StreamEditor(StationAdmin stations) {
        this.stations = stations;
        this.moves = new Moves(stations.link());
        this.losses = new LossPreviews(stations);
    }

    /// @throws Refusal `UNKNOWN`; `INVALID` for a station
    public StreamLimits limits(String name) {
        StationsReply.Station stream = stream(name);
        return view(stream, config(stream));
    }

    /// @throws Refusal `UNKNOWN`; `INVALID` or `REFUSED` with the field, its value and what is expected
    public StreamChange.Done change(String name, StreamChange change) {
        StationsReply.Station stream = stream(name);
        if (change.changesNothing()) {
            throw Refusal.invalid(
                    "No changes specified (expected at least one of: maxAgeMillis, maxBytes, maxMessages, maxMessagesPerSubject, maxMessageBytes or replicas)");
        }
        ObjectNode current = config(stream);
        ObjectNode wanted = withLimits(stream, current, change.limits());
        // Validates the replicas before anything else changes.
        List<StreamMove> planned = changeReplicas(stream, change, true);
        if (Boolean.TRUE.equals(change.dryRun())) {
            validate(stream, wanted, current);
            boolean hasOwnTtls = current.path("allow_msg_ttl").asBoolean(false);
            return new StreamChange.Done(
                    view(stream, wanted), losses.ofLimits(stream, change.limits(), hasOwnTtls), planned);
        }
        if (!change.limits().isEmpty()) {
            String operation = "STREAM.UPDATE." + stream.partitionList().getFirst().stream();
            StationAdmin.requireSuccess(stream, new JetStreamApi(stations.link(), TIMEOUT).request(operation, wanted));
        }
        return new StreamChange.Done(view(stream, wanted), null, changeReplicas(stream, change, false));
    }

    private StationsReply.Station stream(String name) {
        StationsReply.Station stream = stations.get(name);
        StoredKind kind = StoredKind.ofName(stream.name());
        if (kind == StoredKind.STATION || kind == StoredKind.INTERNAL_STREAM) {
            throw Refusal.invalid("These limits apply to NATS streams, buckets and object stores, not to "
                    + kind.label() + " " + stream.name());
        }
        return stream;
    }

    private ObjectNode config(StationsReply.Station stream) {
        return stations.info(stream, stream.partitionList().getFirst())
                .path("config")
                .asObject();
    }

    private static ObjectNode withLimits(StationsReply.Station stream, ObjectNode current, Map<Limit, Long> limits) {
        if (!limits.isEmpty() && current.path("sealed").asBoolean(false)) {
            throw Refusal.invalid("The limits of " + stream.name() + " cannot be changed: it is sealed");
        }
        ObjectNode wanted = current.deepCopy();
        limits.forEach((limit, value) -> {
            validate(StoredKind.ofName(stream.name()), limit, value);
            wanted.put(configField(limit), limit == Limit.MAX_AGE ? value * NANOS_PER_MILLI : value);
        });
        // JetStream refuses a duplicate window above the maximum age.
        long age = wanted.path(configField(Limit.MAX_AGE)).asLong(0);
        if (age > 0 && wanted.path(DUPLICATE_WINDOW).asLong(0) > age) {
            wanted.put(DUPLICATE_WINDOW, age);
        }
        return wanted;
    }

    private static void validate(StoredKind kind, Limit limit, long value) {
        if (!limit.appliesTo(kind)) {
            throw Refusal.invalid("The limit " + limit.field() + " does not apply to " + kind.plural());
        }
        if (kind == StoredKind.BUCKET
                && limit == Limit.MAX_MESSAGES_PER_SUBJECT
                && (value < 1 || value > BucketRequest.HISTORY_MAX)) {
            throw Refusal.invalid("History must be between 1 and " + BucketRequest.HISTORY_MAX + ", but is " + value);
        }
        long min = limit == Limit.MAX_AGE ? AGE_MILLIS_MIN : 1;
        long max = switch (limit) {
            case MAX_AGE -> Long.MAX_VALUE / NANOS_PER_MILLI;
            case MAX_MESSAGE_BYTES -> Integer.MAX_VALUE;
            case MAX_BYTES, MAX_MESSAGES, MAX_MESSAGES_PER_SUBJECT -> Long.MAX_VALUE;
        };
        if (value != 0 && (value < min || value > max)) {
            throw Refusal.invalid(
                    limit.field() + " must be 0 for no limit, or between " + min + " and " + max + ", but is " + value);
        }
    }

    private static String configField(Limit limit) {
        return switch (limit) {
            case MAX_AGE -> "max_age";
            case MAX_BYTES -> "max_bytes";
            case MAX_MESSAGES -> "max_msgs";
            case MAX_MESSAGES_PER_SUBJECT -> "max_msgs_per_subject";
            case MAX_MESSAGE_BYTES -> "max_msg_size";
        };
    }

    private static StreamLimits view(StationsReply.Station stream, JsonNode config) {
        ToLongFunction<Limit> value =
                limit -> Math.max(0, config.path(configField(limit)).asLong(0));
        return new StreamLimits(
                stream.name(),
                value.applyAsLong(Limit.MAX_AGE) / NANOS_PER_MILLI,
                value.applyAsLong(Limit.MAX_BYTES),
                value.applyAsLong(Limit.MAX_MESSAGES),
                value.applyAsLong(Limit.MAX_MESSAGES_PER_SUBJECT),
                value.applyAsLong(Limit.MAX_MESSAGE_BYTES),
                config.path("num_replicas").asInt(1),
                config.path(DUPLICATE_WINDOW).asLong(0) / NANOS_PER_MILLI,
                config.path("discard").asString("").equals("new"),
                config.path("sealed").asBoolean(false));
    }

    private List<StreamMove> changeReplicas(StationsReply.Station stream, StreamChange change, boolean dryRun) {
        Integer replicas = change.replicas();
        return replicas == null ? List.of() : moves.changeReplicas(stream.name(), replicas, dryRun);
    }

    private void validate(StationsReply.Station stream, ObjectNode wanted, ObjectNode current) {
        byte[] request = Json.bytes(new StreamValidationRequest(
                Json.mapper().treeToValue(wanted, MAP), Json.mapper().treeToValue(current, MAP)));
        JetStreamApi.Response response =
                JetStreamApi.Response.of(stations.link().request(StreamValidationRequest.SUBJECT, request, TIMEOUT));
        if (response.json().path("error").isString()) {
            throw Refusal.invalid(response.description());
        }
        StationAdmin.requireSuccess(stream, response);
    }
}
