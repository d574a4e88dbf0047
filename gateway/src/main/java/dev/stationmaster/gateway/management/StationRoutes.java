package dev.stationmaster.gateway.management;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.compat.AnswerForms;
import dev.stationmaster.gateway.compat.LetterForm;
import dev.stationmaster.gateway.compat.LetterForms;
import dev.stationmaster.gateway.compat.RequestForms;
import dev.stationmaster.gateway.compat.StationForm;
import dev.stationmaster.gateway.compat.StationForms;
import dev.stationmaster.gateway.contract.LetterSelection;
import dev.stationmaster.gateway.contract.StationChange;
import dev.stationmaster.gateway.contract.StationRequest;
import dev.stationmaster.gateway.contract.StationSchema;
import dev.stationmaster.gateway.deadletter.DeadLetterAdmin;
import dev.stationmaster.gateway.http.Parameter;
import dev.stationmaster.gateway.http.Request;
import dev.stationmaster.gateway.http.Response;
import dev.stationmaster.gateway.http.Route;
import dev.stationmaster.gateway.http.Router;
import dev.stationmaster.gateway.message.MessageBrowser;
import dev.stationmaster.gateway.message.StoredMessage;
import dev.stationmaster.gateway.schema.StationSchemas;
import dev.stationmaster.gateway.station.StationAdmin;
import dev.stationmaster.metadata.DeadLetter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/// `/api/stations/*`.
public final class StationRoutes {
    private static final Response DONE = Response.json(200, Json.bytes(new AnswerForms.Done()));
    private static final Parameter.Text LETTER = Parameter.text("message_id").means("ID of the dead letter");
    private static final Parameter.Text STATION = Parameter.text("station_name");
    private static final Parameter.Text IS_DLS =
            Parameter.text("is_dls").means("`true` to get a dead letter instead of a stored message");
    private static final Parameter.Text PARTITION =
            Parameter.text("partition_number").or("-1").means("Partition number; defaults to the first partition");
    private static final Parameter.Text SEQUENCE =
            Parameter.text("message_seq").or("-1").means("Sequence of the message");

    private final StationAdmin stations;
    private final StationSchemas schemas;
    private final StationForms forms;
    private final DeadLetterAdmin deadLetters;
    private final MessageBrowser browser;
    private final LetterForms letters;

    public StationRoutes(
            StationAdmin stations,
            StationSchemas schemas,
            StationForms forms,
            DeadLetterAdmin deadLetters,
            MessageBrowser browser,
            LetterForms letters) {
        this.stations = stations;
        this.schemas = schemas;
        this.forms = forms;
        this.deadLetters = deadLetters;
        this.browser = browser;
        this.letters = letters;
    }

    public void addTo(Router router) {
        router.add(Route.get(
                                "/api/stations/getStation",
                                request -> json(forms.details(stations.get(STATION.of(request)))))
                        .says("Get a station and its settings")
                        .with(STATION)
                        .answers(StationForm.Details.class)
                        .refuses(406))
                .add(Route.get("/api/stations/getStations", _ -> json(forms.withCounts()))
                        .says("List stations with their message and dead-letter counts")
                        .answers(StationForm.All.class))
                .add(Route.get("/api/stations/getAllStations", _ -> json(forms.light()))
                        .says("List stations")
                        .answers(StationForm.Light[].class))
                .add(Route.post("/api/stations/createStation", this::create)
                        .says("Create a station")
                        .takes(RequestForms.CreateStation.class)
                        .answers(StationForm.Created.class)
                        .refuses(400, 406, 501))
                .add(Route.delete("/api/stations/removeStation", this::remove)
                        .says("Delete stations and all their messages")
                        .takes(RequestForms.RemoveStations.class)
                        .answers(AnswerForms.Done.class)
                        .refuses(400, 406))
                .add(Route.delete("/api/stations/purgeStation", this::purge)
                        .says("Purge the messages or dead letters of a station")
                        .takes(RequestForms.Purge.class)
                        .answers(AnswerForms.Done.class)
                        .refuses(400, 406))
                .add(Route.put("/api/stations/updateDlsConfig", this::updateDls)
                        .says("Set which kinds of dead letters a station stores")
                        .takes(RequestForms.UpdateDls.class)
                        .answers(AnswerForms.DlsSwitches.class)
                        .refuses(400, 406))
                .add(Route.post("/api/stations/attachDlsStation", this::attachDls)
                        .says(
                                "Attach a dead-letter station, which receives copies of dead letters and is created if missing")
                        .takes(RequestForms.DlsStation.class)
                        .answers(StationForm.Created.class)
                        .refuses(400, 406))
                .add(Route.delete("/api/stations/detachDlsStation", this::detachDls)
                        .says("Detach the dead-letter station")
                        .takes(RequestForms.DlsStation.class)
                        .answers(AnswerForms.Done.class)
                        .refuses(400, 406))
                .add(Route.get("/api/stations/getMessageDetails", this::message)
                        .says("Get a stored message with its full payload")
                        .with(STATION, IS_DLS, PARTITION, SEQUENCE, LETTER)
                        .answers(LetterForm.class)
                        .refuses(406))
                .add(Route.get(
                                "/api/stations/getPoisonMessageJourney",
                                request -> json(letters.letter(number(LETTER.of(request)))))
                        .says("Get a dead letter and the consumer groups that failed to process it")
                        .with(LETTER)
                        .answers(LetterForm.class)
                        .refuses(406))
                .add(Route.post("/api/stations/resendPoisonMessages", this::resend)
                        .says("Resend dead letters to the consumer groups that failed to process them")
                        .takes(RequestForms.Resend.class)
                        .answers(AnswerForms.Done.class)
                        .refuses(400, 406))
                .add(Route.post("/api/stations/dropDlsMessages", this::drop)
                        .says("Drop dead letters")
                        .takes(RequestForms.Drop.class)
                        .answers(AnswerForms.Done.class)
                        .refuses(400));
    }

    private Response create(Request request) {
        ObjectNode body = Bodies.object(request);
        String name = Bodies.text(body, "name");
        if (name.isEmpty()) {
            return missing("name");
        }
        String schema = Bodies.text(body, "schema_name");
        if (!schema.isEmpty()) {
            schemas.check(schema);
        }
        if (Bodies.flag(body, "tiered_storage_enabled").orElse(false)) {
            throw Refusal.notYet("Tiered storage");
        }
        String user = request.caller(Caller.class).username();
        stations.create(wanted(name, body), user);
        if (!schema.isEmpty()) {
            schemas.set(name, new StationSchema(schema, null), user);
        }
        return json(forms.created(stations.get(name)));
    }

    private static StationRequest wanted(String name, ObjectNode body) {
        String retention = Bodies.text(body, "retention_type");
        long value = Bodies.number(body, "retention_value", 0);
        ObjectNode dls = Bodies.object(body, "dls_configuration");
        return new StationRequest(
                name,
                retention,
                // A value without its type says nothing.
                retention.isEmpty() ? null : (Long) value,
                Bodies.count(body, "partitions_number", 1),
                Bodies.count(body, "replicas", 1),
                Bodies.text(body, "storage_type").isEmpty() ? "file" : Bodies.text(body, "storage_type"),
                Bodies.number(body, "idempotency_window_in_ms", 0),
                Bodies.flag(dls, "poison").orElse(true),
                Bodies.flag(dls, "schemaverse").orElse(true),
                Bodies.text(body, "dls_station"));
    }

    private Response remove(Request request) {
        ObjectNode body = Bodies.object(request);
        if (!body.hasNonNull("station_names")) {
            return missing("station_names");
        }
        List<String> known = Bodies.texts(body, "station_names").stream()
                .map(name -> stations.get(name).name())
                .toList();
        known.forEach(stations::remove);
        return DONE;
    }

    private Response purge(Request request) {
        ObjectNode body = Bodies.object(request);
        StationsReply.Station station = stations.get(Bodies.text(body, "station_name"));
        List<Integer> partitions = partitions(station, Bodies.numbers(body, "partitions_list"));
        if (Bodies.flag(body, "purge_station").orElse(false)) {
            stations.purge(station.name(), partitions);
        }
        if (Bodies.flag(body, "purge_dls").orElse(false)) {
            List<Integer> chosen = partitions.isEmpty() ? List.of(0) : partitions;
            chosen.forEach(partition -> deadLetters.purge(station.name(), partition));
        }
        return DONE;
    }

    /// Empty for all, which clients say with nothing, an empty list or -1.
    private static List<Integer> partitions(StationsReply.Station station, List<Long> asked) {
        if (asked.equals(List.of(-1L))) {
            return List.of();
        }
        List<Integer> known = station.partitionList().stream()
                .map(StationsReply.Partition::partition)
                .toList();
        for (long partition : asked) {
            if (known.stream().noneMatch(one -> one == partition)) {
                throw Refusal.invalid("partitions_list contains the unknown partition " + partition
                        + " (expected: [-1] for all, or any of " + known + ")");
            }
        }
        return asked.stream().map(Long::intValue).toList();
    }

    /// A switch that is not named stays as it is.
    private Response updateDls(Request request) {
        ObjectNode body = Bodies.object(request);
        StationsReply.Station before = stations.get(Bodies.text(body, "station_name"));
        boolean poison = Bodies.flag(body, "poison").orElse(before.dlsPoison());
        boolean schemaverse = Bodies.flag(body, "schemaverse").orElse(before.dlsSchemaverse());
        stations.update(
                before,
                StationChange.ofDeadLetters(
                        Bodies.flag(body, "poison").orElse(null),
                        Bodies.flag(body, "schemaverse").orElse(null)));
        return json(new AnswerForms.DlsSwitches(poison, schemaverse));
    }

    private Response attachDls(Request request) {
        ObjectNode body = Bodies.object(request);
        String name = Bodies.text(body, "name");
        List<StationsReply.Station> known = named(body);
        if (stations.find(name).isEmpty()) {
            stations.create(
                    StationRequest.named(name), request.caller(Caller.class).username());
        }
        StationsReply.Station target = stations.get(name);
        known.forEach(station -> stations.update(station, StationChange.ofDlsStation(target.name())));
        return json(forms.created(target));
    }

    private Response detachDls(Request request) {
        ObjectNode body = Bodies.object(request);
        String name = Bodies.text(body, "name").toLowerCase(Locale.ROOT);
        named(body).stream()
                .filter(station -> name.equals(station.dlsStation()))
                .forEach(station -> stations.update(station, StationChange.ofDlsStation("")));
        return DONE;
    }

    /// All are looked up before one is changed.
    private List<StationsReply.Station> named(ObjectNode body) {
        return Bodies.texts(body, "station_names").stream().map(stations::get).toList();
    }

    private Response message(Request request) throws InterruptedException {
        if (IS_DLS.of(request).equals("true")) {
            return json(letters.letter(number(LETTER.of(request))));
        }
        StoredMessage message = browser.message(
                stations.get(STATION.of(request)),
                Math.clamp(number(PARTITION.of(request)), 1, Integer.MAX_VALUE),
                number(SEQUENCE.of(request)));
        return json(LetterForm.of(
                message.sequence(), message.producer(), StationForms.messageForm(message, Integer.MAX_VALUE)));
    }

    /// Without ids all of the station are meant, and nobody waits for the end of that.
    private Response resend(Request request) throws InterruptedException {
        ObjectNode body = Bodies.object(request);
        String user = request.caller(Caller.class).username();
        List<Long> ids = Bodies.numbers(body, "poison_message_ids");
        if (ids.isEmpty()) {
            deadLetters.resendAll(
                    stations.get(Bodies.text(body, "station_name")).name(), user);
        } else {
            deadLetters.resend(LetterSelection.ofIds(ids), user);
        }
        return DONE;
    }

    private Response drop(Request request) {
        ObjectNode body = Bodies.object(request);
        String station = StationsReply.nameOf(Bodies.text(body, "station_name"));
        List<Long> ids = Bodies.numbers(body, "dls_message_ids");
        String type = Bodies.text(body, "dls_type");
        String user = request.caller(Caller.class).username();
        switch (type) {
            case "poison" -> deadLetters.drop(station, DeadLetter.Kind.POISON, ids, user);
            case "schema" -> deadLetters.drop(station, DeadLetter.Kind.SCHEMA, ids, user);
            case "functions" -> {
                // There are none.
            }
            default -> throw Refusal.invalid("dls_type is \"" + type + "\" (expected: poison, schema or functions)");
        }
        return DONE;
    }

    /// Numbers of a query may be anything here; what is none counts as absent.
    private static long number(String text) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException _) {
            return -1;
        }
    }

    private static Response missing(String field) {
        return Response.json(400, Json.bytes(Map.of("message", List.of(Map.of("field", field, "reason", "required")))));
    }

    private static Response json(Object value) {
        return Response.json(200, Json.bytes(value));
    }
}
