package dev.stationmaster.gateway.station;

import dev.stationmaster.engine.contract.Inventory;
import dev.stationmaster.engine.contract.StationError;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.contract.StationsRequest;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.broker.JetStreamApi;
import dev.stationmaster.gateway.contract.StationChange;
import dev.stationmaster.gateway.contract.StationRequest;
import dev.stationmaster.gateway.sdk.Name;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// Makes, removes and empties stations, through the brokers.
public final class StationAdmin {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final BrokerLink link;

    public StationAdmin(BrokerLink link) {
        this.link = link;
    }

    public BrokerLink link() {
        return link;
    }

    /// All stations as the meta group has them now, by name.
    public List<StationsReply.Station> all() {
        return list(false);
    }

    /// The same, followed by the plain streams.
    public List<StationsReply.Station> allWithStreams() {
        return list(true);
    }

    /// The stations and streams with their kinds.
    public Inventory inventory() {
        return Inventory.read(this::request);
    }

    private <T> T request(String subject, Object body, Class<T> type) {
        return Json.read(link.request(subject, Json.bytes(body), Duration.ofSeconds(5)), type);
    }

    private List<StationsReply.Station> list(boolean withStreams) {
        List<StationsReply.Station> all = new ArrayList<>();
        @Nullable String after = null;
        do {
            byte[] request = Json.bytes(new StationsRequest(null, after, null, withStreams));
            StationsReply page = Json.read(
                    link.request(StationsRequest.SUBJECT, request, Duration.ofSeconds(5)), StationsReply.class);
            all.addAll(page.stations());
            after = page.next();
        } while (after != null);
        return all;
    }

    /// The station as the meta group has it now.
    public Optional<StationsReply.Station> find(String name) {
        byte[] request = Json.bytes(StationsRequest.one(name));
        byte[] reply = link.request(StationsRequest.SUBJECT, request, Duration.ofSeconds(5));
        return Json.read(reply, StationsReply.class).stations().stream().findFirst();
    }

    /// @throws Refusal `UNKNOWN`
    public StationsReply.Station get(String name) {
        return find(name).orElseThrow(() -> Refusal.unknownStation(name));
    }

    /// @throws Refusal `EXISTS`, or `REFUSED` with the brokers' text
    public void create(StationRequest request, String user) {
        Name name = Name.ofStation(request.name() == null ? "" : request.name());
        if (find(name.external()).isPresent()) {
            throw new Refusal(
                    Refusal.Kind.EXISTS, "SM-STATION-EXISTS", "Station " + name.external() + " already exists");
        }
        ask("$SM.API.STATION.CREATE", creation(request, name, user));
    }

    /// Checks the name and settings as [#create] does, and creates nothing.
    public void validate(StationRequest request) {
        ask("$SM.API.STATION.VALIDATE", creation(request, Name.ofStation(or(request.name(), "")), ""));
    }

    private static Map<String, Object> creation(StationRequest request, Name name, String user) {
        boolean typed =
                request.retentionType() != null && !request.retentionType().isEmpty();
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("name", name.external());
        // The node replaces a retention value or a number of replicas of 0 by the cluster's default.
        body.put("retention_type", typed ? request.retentionType() : "message_age_sec");
        body.put("retention_value", or(request.retentionValue(), 0L));
        body.put("storage_type", storage(request.storage()));
        body.put("replicas", or(request.replicas(), 0));
        body.put("idempotency_window_in_ms", or(request.idempotencyWindowMillis(), 120_000L));
        body.put("schema_name", "");
        boolean poison = or(request.dlsPoison(), true);
        boolean schemaverse = or(request.dlsSchemaverse(), true);
        body.put("dls_configuration", Map.of("poison", poison, "Schemaverse", schemaverse));
        body.put("username", user);
        body.put("tiered_storage_enabled", false);
        int partitions = or(request.partitions(), 1);
        body.put("partitions_number", partitions == 0 ? 1 : partitions);
        body.put("dls_station", or(request.dlsStation(), "").toLowerCase(Locale.ROOT));
        return body;
    }

    private static String storage(@Nullable String storage) {
        String given = or(storage, "file").toLowerCase(Locale.ROOT);
        return given.equals("disk") ? "file" : given;
    }

    private static <T> T or(@Nullable T value, T otherwise) {
        return value == null ? otherwise : value;
    }

    /// @throws Refusal `UNKNOWN`
    public void remove(String name) {
        StationsReply.Station station = get(name);
        if (StationsReply.isStream(station.name())) {
            ofStream("DELETE", station, station.partitionList().getFirst());
        } else {
            ask("$SM.API.STATION.REMOVE", Map.of("name", station.name()));
        }
    }

    /// Removes all messages; sequences go on.
    ///
    /// @param partitions empty for all
    /// @return how many were removed
    public long purge(String name, List<Integer> partitions) {
        StationsReply.Station station = get(name);
        long purged = 0;
        for (StationsReply.Partition partition : station.partitionList()) {
            if (partitions.isEmpty() || partitions.contains(partition.partition())) {
                purged += ofStream("PURGE", station, partition).path("purged").asLong(0);
            }
        }
        return purged;
    }

    /// The subjects that a NATS stream is configured to store; none for a mirror.
    public List<String> subjects(StationsReply.Station stream) {
        return ofStream("INFO", stream, stream.partitionList().getFirst())
                .path("config")
                .path("subjects")
                .valueStream()
                .map(JsonNode::asString)
                .toList();
    }

    /// JetStream's information on the stream of a partition.
    public JsonNode info(StationsReply.Station station, StationsReply.Partition partition) {
        return ofStream("INFO", station, partition);
    }

    /// A call of JetStream for the stream of a partition.
    JsonNode ofStream(String call, StationsReply.Station station, StationsReply.Partition partition) {
        return requireSuccess(
                station, new JetStreamApi(link, TIMEOUT).request("STREAM." + call + "." + partition.stream()));
    }

    static JsonNode requireSuccess(StationsReply.Station station, JetStreamApi.Response response) {
        return response.orElseThrow(() -> Refusal.unknownStation(station.name()), StationError.REFUSED.code());
    }

    /// Changes the settings that are named, or with `dryRun` only looks whether they can be.
    ///
    /// @throws Refusal `REFUSED` with the field, its value and what is expected
    public void update(StationsReply.Station station, StationChange change) {
        if (StationsReply.isStream(station.name())) {
            throw Refusal.invalid(station.internalName()
                    + " is a JetStream stream, not a station; only its limits and replicas can be changed here");
        }
        Map<String, @Nullable Object> body = new LinkedHashMap<>();
        body.put("name", station.name());
        boolean isKeptOtherwise = change.retentionType() != null || change.retentionValue() != null;
        body.put("retentionType", isKeptOtherwise ? or(change.retentionType(), station.retentionType()) : null);
        body.put("retentionValue", change.retentionValue());
        body.put("idempotencyWindowMillis", change.idempotencyWindowMillis());
        body.put("dlsPoison", change.dlsPoison());
        body.put("dlsSchemaverse", change.dlsSchemaverse());
        body.put("dlsStation", change.dlsStation());
        body.put("dryRun", change.dryRun());
        body.values().removeIf(Objects::isNull);
        ask("$SM.API.STATION.UPDATE", body);
    }

    /// Has the station's messages fit a schema, and tells its clients of the version in force, also when it is attached
    /// already.
    ///
    /// @param enforced whether the brokers check too; null leaves that
    public void attachSchema(String station, String schema, @Nullable Boolean enforced, String user) {
        Map<String, Object> body = ofClients(station, user);
        body.put("name", schema);
        if (enforced != null) {
            body.put("enforced", enforced);
        }
        ask("$memphis_schema_attachments", body);
    }

    public void detachSchema(String station, String user) {
        ask("$memphis_schema_detachments", ofClients(station, user));
    }

    private static Map<String, Object> ofClients(String station, String user) {
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("station_name", station);
        body.put("username", user);
        body.put(StationError.ASKED_BY, true);
        return body;
    }

    private void ask(String subject, Map<String, ? extends @Nullable Object> body) {
        JsonNode reply = Json.mapper().readTree(link.request(subject, Json.bytes(body), TIMEOUT));
        String text = reply.path("error").asString("");
        if (!text.isEmpty()) {
            StationError error = StationError.of(reply.path("code").asString(""));
            throw new Refusal(kind(error), error.code(), text);
        }
    }

    static Refusal.Kind kind(StationError error) {
        return switch (error) {
            case STATION_UNKNOWN -> Refusal.Kind.UNKNOWN;
            case STATION_EXISTS -> Refusal.Kind.EXISTS;
            case UNAVAILABLE -> Refusal.Kind.UNAVAILABLE;
            case NONE, NOT_ALLOWED, REFUSED -> Refusal.Kind.REFUSED;
        };
    }
}
