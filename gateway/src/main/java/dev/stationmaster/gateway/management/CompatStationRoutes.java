package dev.stationmaster.gateway.management;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.StepwiseChange;
import dev.stationmaster.gateway.api.CompatStationEndpoints;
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
import dev.stationmaster.gateway.message.MessageBrowser;
import dev.stationmaster.gateway.message.StoredMessage;
import dev.stationmaster.gateway.schema.StationSchemas;
import dev.stationmaster.gateway.station.StationAdmin;
import dev.stationmaster.metadata.DeadLetter;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.node.ObjectNode;

/// `/api/stations/*`.
public final class CompatStationRoutes {
    private final StationAdmin stations;
    private final StationSchemas schemas;
    private final StationForms forms;
    private final DeadLetterAdmin deadLetters;
    private final MessageBrowser browser;
    private final LetterForms letters;

    public CompatStationRoutes(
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

    public void addTo(ApiRouter router) {
        router.add(
                CompatStationEndpoints.GET,
                request -> forms.details(stations.get(CompatStationEndpoints.STATION.of(request))));
        router.add(CompatStationEndpoints.LIST_WITH_COUNTS, request -> forms.withCounts(request.rights()));
        router.add(
                CompatStationEndpoints.LIST,
                request -> forms.light(request.rights()).toArray(StationForm.Light[]::new));
        router.add(CompatStationEndpoints.CREATE, this::create);
        router.add(CompatStationEndpoints.DELETE, this::remove);
        router.add(CompatStationEndpoints.PURGE, this::purge);
        router.add(CompatStationEndpoints.UPDATE_DLS, this::updateDls);
        router.add(CompatStationEndpoints.ATTACH_DLS, this::attachDls);
        router.add(CompatStationEndpoints.DETACH_DLS, this::detachDls);
        router.add(CompatStationEndpoints.GET_MESSAGE, this::message);
        router.add(
                CompatStationEndpoints.GET_DEAD_LETTER,
                request -> letters.letter(number(CompatStationEndpoints.DEAD_LETTER.of(request))));
        router.add(CompatStationEndpoints.RESEND, this::resend);
        router.add(CompatStationEndpoints.DROP, this::drop);
    }

    private StationForm.Created create(ApiRequest<RequestForms.CreateStation> request) {
        ObjectNode body = request.json("name");
        String name = Bodies.text(body, "name");
        String schema = Bodies.text(body, "schema_name");
        if (!schema.isEmpty()) {
            schemas.check(schema);
        }
        if (Bodies.flag(body, "tiered_storage_enabled").orElse(false)) {
            throw Refusal.notYet("Tiered storage");
        }
        String user = request.user();
        stations.create(wanted(name, body), user);
        if (!schema.isEmpty()) {
            schemas.set(name, new StationSchema(schema, null), user);
        }
        return forms.created(stations.get(name));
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
                Bodies.count(body, "replicas", 0),
                Bodies.text(body, "storage_type").isEmpty() ? "file" : Bodies.text(body, "storage_type"),
                Bodies.number(body, "idempotency_window_in_ms", 0),
                Bodies.flag(dls, "poison").orElse(true),
                Bodies.flag(dls, "schemaverse").orElse(true),
                Bodies.text(body, "dls_station"));
    }

    private AnswerForms.Done remove(ApiRequest<RequestForms.RemoveStations> request) {
        ObjectNode body = request.json("station_names");
        List<String> known = Bodies.texts(body, "station_names").stream()
                .map(name -> stations.get(name).name())
                .toList();
        StepwiseChange steps = new StepwiseChange();
        known.forEach(station -> steps.run("deleted station " + station, () -> stations.remove(station)));
        return new AnswerForms.Done();
    }

    private AnswerForms.Done purge(ApiRequest<RequestForms.Purge> request) {
        ObjectNode body = request.json();
        StationsReply.Station station = stations.get(Bodies.text(body, "station_name"));
        List<Integer> partitions = partitions(station, Bodies.numbers(body, "partitions_list"));
        StepwiseChange steps = new StepwiseChange();
        if (Bodies.flag(body, "purge_station").orElse(false)) {
            steps.run("purged the messages", () -> stations.purge(station.name(), partitions));
        }
        if (Bodies.flag(body, "purge_dls").orElse(false)) {
            List<Integer> chosen = partitions.isEmpty() ? List.of(0) : partitions;
            chosen.forEach(partition -> steps.run(
                    "dropped the dead letters of partition " + partition,
                    () -> deadLetters.purge(station.name(), partition)));
        }
        return new AnswerForms.Done();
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
    private AnswerForms.DlsSwitches updateDls(ApiRequest<RequestForms.UpdateDls> request) {
        ObjectNode body = request.json();
        StationsReply.Station before = stations.get(Bodies.text(body, "station_name"));
        boolean poison = Bodies.flag(body, "poison").orElse(before.dlsPoison());
        boolean schemaverse = Bodies.flag(body, "schemaverse").orElse(before.dlsSchemaverse());
        stations.update(
                before,
                StationChange.ofDeadLetters(
                        Bodies.flag(body, "poison").orElse(null),
                        Bodies.flag(body, "schemaverse").orElse(null)));
        return new AnswerForms.DlsSwitches(poison, schemaverse);
    }

    private StationForm.Created attachDls(ApiRequest<RequestForms.DlsStation> request) {
        ObjectNode body = request.json();
        String name = Bodies.text(body, "name");
        List<StationsReply.Station> known = named(body);
        if (stations.find(name).isEmpty()) {
            stations.create(StationRequest.named(name), request.user());
        }
        StationsReply.Station target = stations.get(name);
        StepwiseChange steps = new StepwiseChange();
        known.forEach(station -> steps.run(
                "updated station " + station.name(),
                () -> stations.update(station, StationChange.ofDlsStation(target.name()))));
        return forms.created(target);
    }

    private AnswerForms.Done detachDls(ApiRequest<RequestForms.DlsStation> request) {
        ObjectNode body = request.json();
        String name = Bodies.text(body, "name").toLowerCase(Locale.ROOT);
        StepwiseChange steps = new StepwiseChange();
        named(body).stream()
                .filter(station -> name.equals(station.dlsStation()))
                .forEach(station -> steps.run(
                        "updated station " + station.name(),
                        () -> stations.update(station, StationChange.ofDlsStation(""))));
        return new AnswerForms.Done();
    }

    /// All are looked up before one is changed.
    private List<StationsReply.Station> named(ObjectNode body) {
        return Bodies.texts(body, "station_names").stream().map(stations::get).toList();
    }

    private LetterForm message(ApiRequest<Void> request) throws InterruptedException {
        if (CompatStationEndpoints.IS_DLS.of(request).equals("true")) {
            return letters.letter(number(CompatStationEndpoints.DEAD_LETTER.of(request)));
        }
        StoredMessage message = browser.message(
                stations.get(CompatStationEndpoints.STATION.of(request)),
                Math.clamp(number(CompatStationEndpoints.PARTITION.of(request)), 1, Integer.MAX_VALUE),
                number(CompatStationEndpoints.SEQUENCE.of(request)));
        return LetterForm.of(
                message.sequence(), message.producer(), StationForms.messageForm(message, Integer.MAX_VALUE));
    }

    /// Without ids all of the station are meant, and nobody waits for the end of that.
    private AnswerForms.Done resend(ApiRequest<RequestForms.Resend> request) throws InterruptedException {
        ObjectNode body = request.json();
        String user = request.user();
        List<Long> ids = Bodies.numbers(body, "poison_message_ids");
        if (ids.isEmpty()) {
            deadLetters.resendAll(
                    stations.get(Bodies.text(body, "station_name")).name(), user);
        } else {
            deadLetters.resend(LetterSelection.ofIds(ids), user);
        }
        return new AnswerForms.Done();
    }

    private AnswerForms.Done drop(ApiRequest<RequestForms.Drop> request) {
        ObjectNode body = request.json();
        String station = StationsReply.nameOf(Bodies.text(body, "station_name"));
        List<Long> ids = Bodies.numbers(body, "dls_message_ids");
        String type = Bodies.text(body, "dls_type");
        String user = request.user();
        long dropped = switch (type) {
            case "poison" -> deadLetters.drop(station, DeadLetter.Kind.POISON, ids, user);
            case "schema" -> deadLetters.drop(station, DeadLetter.Kind.SCHEMA, ids, user);
            // There are none.
            case "functions" -> 0;
            default -> throw Refusal.invalid("dls_type is \"" + type + "\" (expected: poison, schema or functions)");
        };
        request.audit("dropped", List.of(dropped));
        return new AnswerForms.Done();
    }

    /// Numbers of a query may be anything here; what is none counts as absent.
    private static long number(String text) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException _) {
            return -1;
        }
    }
}
