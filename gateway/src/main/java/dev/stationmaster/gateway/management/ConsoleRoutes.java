package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.SupervisorClient;
import dev.stationmaster.gateway.cluster.ClusterQuery;
import dev.stationmaster.gateway.contract.ClusterView;
import dev.stationmaster.gateway.contract.ConnectView;
import dev.stationmaster.gateway.contract.DeadLettersView;
import dev.stationmaster.gateway.contract.DoneView;
import dev.stationmaster.gateway.contract.LetterSelection;
import dev.stationmaster.gateway.contract.MessagesView;
import dev.stationmaster.gateway.contract.ProduceRequest;
import dev.stationmaster.gateway.contract.PurgedView;
import dev.stationmaster.gateway.contract.StationChange;
import dev.stationmaster.gateway.contract.StationRequest;
import dev.stationmaster.gateway.contract.StationView;
import dev.stationmaster.gateway.contract.StationsView;
import dev.stationmaster.gateway.deadletter.DeadLetterAdmin;
import dev.stationmaster.gateway.http.Parameter;
import dev.stationmaster.gateway.http.Request;
import dev.stationmaster.gateway.http.Response;
import dev.stationmaster.gateway.http.Route;
import dev.stationmaster.gateway.http.Router;
import dev.stationmaster.gateway.message.MessagesQuery;
import dev.stationmaster.gateway.station.StationAdmin;
import dev.stationmaster.gateway.station.StationEditor;
import dev.stationmaster.gateway.station.StationQuery;
import dev.stationmaster.gateway.station.StationsQuery;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import tools.jackson.databind.node.ObjectNode;

/// `/api/console/*`.
public final class ConsoleRoutes {
    private static final Parameter.Whole NODE = Parameter.count("node");
    private static final Parameter.Text NODE_ACTION = Parameter.oneOf("action", "kill", "stop", "start", "replace");
    private static final Parameter.Text DETAIL = Parameter.oneOf("detail", "whole", "brief")
            .or("whole")
            .means("With `brief`, `groups`, `partitions` and `events` are empty");
    private static final Parameter.Text AFTER =
            Parameter.text("after").means("Pagination cursor: `next` from the previous page");
    private static final Parameter.Whole STATIONS =
            Parameter.count("limit").or(StationsQuery.LIMIT_MAX).means("Maximum number of results");
    private static final Parameter.Whole HISTORY = Parameter.seconds("history", 0, Integer.MAX_VALUE)
            .or(900)
            .means("Length of the history in seconds, or a duration such as `5m`; at most 900 seconds are returned");
    private static final Parameter.Whole PARTITION =
            Parameter.count("partition").or(0).means("Partition number; when listing, 0 selects all partitions");
    private static final Parameter.Whole SEQUENCE = Parameter.whole("sequence", 0, Long.MAX_VALUE);
    private static final Parameter.Text FROM = Parameter.text("from")
            .or("newest")
            .means(
                    "Start position: `newest`, `oldest`, `seq:N`, `time:T` (epoch milliseconds, an ISO 8601 time, or an age such as `15m`; UTC by default), or `next` from the previous page");
    private static final Parameter.Whole MESSAGES =
            Parameter.count("limit").or(100).means("Maximum number of messages");
    private static final Parameter.Text WHERE = Parameter.text("where")
            .or("")
            .means(
                    "Filter expression, such as `amount > 100 and headers.region = \"eu\"`. Each page scans for at most 0.1 s and may be empty. Times without an offset are UTC");
    private static final Parameter.Whole WAIT = Parameter.seconds("wait", 0, 5)
            .or(0)
            .means(
                    "Long polling: seconds to wait for a new message when reading forward. The response then always includes `next`");
    private static final Parameter.Text STATION = Parameter.text("station").means("Filter by station");
    private static final Parameter.Text GROUP =
            Parameter.text("group").means("Filter by the consumer group that failed to process the message");
    private static final Parameter.Text CAUSE = Parameter.text("cause")
            .means(
                    "Filter by cause, as listed in `causes`; an empty value selects dead letters that reached max deliveries");
    private static final Parameter.Text TEXT = Parameter.text("text").means("Filter by text in the reason or payload");
    private static final Parameter.Text PAGE =
            Parameter.text("after").or("").means("Pagination cursor: `next` from the previous page");
    private static final Parameter.Whole LETTERS =
            Parameter.count("limit").or(1_000).means("Maximum number of dead letters, up to 1,000");
    private static final Parameter.Whole CAUSE_IDS = Parameter.whole("causeIds", 0, DeadLettersView.CAUSE_IDS_MAX)
            .or(DeadLettersView.CAUSE_IDS_MAX)
            .means("Maximum number of IDs listed for each cause, newest first");
    private static final Parameter.Whole LETTER = Parameter.whole("id", 0, Long.MAX_VALUE);
    private static final Parameter.Whole JOB = Parameter.whole("job", 0, Long.MAX_VALUE);

    /// What a station has for life, and why.
    private static final Map<String, String> FIXED = Map.of(
            "name", "clients and message subjects refer to it",
            "partitions", "partition keys would map to different partitions, which breaks message order",
            "replicas", "replicas are assigned to nodes when the station is created",
            "storage", "all stored messages would have to be rewritten");

    private final ClusterQuery cluster;
    private final StationsQuery stations;
    private final StationQuery station;
    private final MessagesQuery messages;
    private final StationAdmin stationAdmin;
    private final StationEditor editor;
    private final DeadLetterAdmin deadLetters;
    private final SupervisorClient supervisor;
    private final Function<Caller, ConnectView> connect;

    /// @param connect what a client of the caller needs
    public ConsoleRoutes(
            ClusterQuery cluster,
            StationsQuery stations,
            StationQuery station,
            MessagesQuery messages,
            StationAdmin stationAdmin,
            StationEditor editor,
            DeadLetterAdmin deadLetters,
            SupervisorClient supervisor,
            Function<Caller, ConnectView> connect) {
        this.cluster = cluster;
        this.stations = stations;
        this.station = station;
        this.messages = messages;
        this.stationAdmin = stationAdmin;
        this.editor = editor;
        this.deadLetters = deadLetters;
        this.supervisor = supervisor;
        this.connect = connect;
    }

    public void addTo(Router router) {
        router.add(Route.get(
                                "/api/console/cluster",
                                request -> json(
                                        DETAIL.of(request).equals("brief")
                                                ? cluster.view().brief()
                                                : cluster.view()))
                        .says("Get the cluster status")
                        .with(DETAIL)
                        .answers(ClusterView.class))
                .add(Route.post("/api/console/nodes/{node}/{action}", this::node)
                        .says("Stop, kill or start a node, or replace its disk")
                        .with(NODE, NODE_ACTION)
                        .answers(DoneView.class)
                        .refuses(400, 404, 406, 501))
                .add(Route.get("/api/console/connect", request -> json(connect.apply(request.caller(Caller.class))))
                        .says("Get the connection details for clients")
                        .answers(ConnectView.class));
        addStations(router);
        addMessages(router);
        addDeadLetters(router);
    }

    private void addStations(Router router) {
        router.add(Route.get(
                                "/api/console/stations",
                                request -> json(stations.view(
                                        AFTER.of(request), STATIONS.countOf(request), Caller.rights(request))))
                        .says("List stations, sorted by name")
                        .with(AFTER, STATIONS)
                        .answers(StationsView.class)
                        .refuses(400))
                .add(Route.post("/api/console/stations", this::create)
                        .says("Create a station")
                        .takes(StationRequest.class)
                        .answers(DoneView.class)
                        .refuses(400, 406, 409))
                .add(Route.get(
                                "/api/console/stations/{name}",
                                request -> json(station.view(request.pathValue("name"), HISTORY.countOf(request))))
                        .says("Get a station with its settings, clients, partitions and problems")
                        .with(HISTORY)
                        .answers(StationView.class)
                        .refuses(400, 404))
                .add(Route.post("/api/console/stations/{name}", this::change)
                        .says("Update a station, or preview which messages the update would delete")
                        .takes(StationChange.class)
                        .answers(StationChange.Done.class)
                        .refuses(400, 404, 406))
                .add(Route.delete("/api/console/stations/{name}", this::remove)
                        .says("Delete a station and all its messages")
                        .answers(DoneView.class)
                        .refuses(404, 406))
                .add(Route.post("/api/console/stations/{name}/purge", this::purge)
                        .says("Purge all messages from a station")
                        .answers(PurgedView.class)
                        .refuses(404, 406));
    }

    private void addMessages(Router router) {
        router.add(Route.get("/api/console/stations/{name}/messages", this::page)
                        .says("List stored messages without consuming them")
                        .with(PARTITION, FROM, MESSAGES, WHERE, WAIT)
                        .answers(MessagesView.class)
                        .refuses(400, 404))
                .add(Route.get("/api/console/stations/{name}/messages/{partition}/{sequence}", this::message)
                        .says("Get a stored message with its full payload")
                        .with(PARTITION, SEQUENCE)
                        .answers(MessagesView.Message.class)
                        .refuses(400, 404))
                .add(Route.post("/api/console/stations/{name}/messages", this::produce)
                        .says("Produce a message to a station")
                        .takes(ProduceRequest.class)
                        .answers(ProduceRequest.Produced.class)
                        .refuses(400, 404, 406, 413));
    }

    private void addDeadLetters(Router router) {
        router.add(Route.get("/api/console/deadletters", this::letters)
                        .says("List dead letters, newest first, and their causes")
                        .with(STATION, GROUP, CAUSE, TEXT, PAGE, LETTERS, CAUSE_IDS)
                        .answers(DeadLettersView.class)
                        .refuses(400))
                .add(Route.get(
                                "/api/console/deadletters/{id}",
                                request -> json(deadLetters.whole(LETTER.of(request), messages::fields)))
                        .says("Get a dead letter with its full payload")
                        .with(LETTER)
                        .answers(DeadLettersView.Whole.class)
                        .refuses(400, 404))
                .add(Route.post(
                                "/api/console/deadletters/resend",
                                request -> json(deadLetters.resend(selection(request), user(request))))
                        .says("Resend dead letters to the consumer groups that failed to process them")
                        .takes(LetterSelection.class)
                        .answers(DeadLettersView.Resent.class)
                        .refuses(400, 406))
                .add(Route.get(
                                "/api/console/deadletters/resend/{job}",
                                request -> json(deadLetters.resent(JOB.of(request))))
                        .says("Get the progress of a resend")
                        .with(JOB)
                        .answers(DeadLettersView.Resent.class)
                        .refuses(400, 404))
                .add(Route.post("/api/console/deadletters/retention", this::keepLetters)
                        .says("Set the retention of dead letters")
                        .takes(DeadLettersView.Keeping.class)
                        .answers(DoneView.class)
                        .refuses(400))
                .add(Route.post(
                                "/api/console/deadletters/drop",
                                request -> json(deadLetters.drop(selection(request), user(request))))
                        .says("Drop dead letters; can be undone for one hour")
                        .takes(LetterSelection.class)
                        .answers(DeadLettersView.Dropped.class)
                        .refuses(400));
    }

    private Response letters(Request request) {
        LetterSelection which = new LetterSelection(
                null,
                STATION.of(request),
                GROUP.of(request),
                CAUSE.maybeOf(request).orElse(null),
                TEXT.of(request));
        return json(deadLetters.list(which, PAGE.of(request), LETTERS.countOf(request), CAUSE_IDS.countOf(request)));
    }

    private Response keepLetters(Request request) {
        deadLetters.keep(Bodies.read(request, DeadLettersView.Keeping.class));
        return json(DoneView.OK);
    }

    private static LetterSelection selection(Request request) {
        return Bodies.read(request, LetterSelection.class);
    }

    private static String user(Request request) {
        return request.caller(Caller.class).username();
    }

    private Response node(Request request) {
        supervisor.node("node-" + NODE_ACTION.of(request), NODE.countOf(request));
        return json(DoneView.OK);
    }

    private Response create(Request request) {
        stationAdmin.create(
                Bodies.read(request, StationRequest.class),
                request.caller(Caller.class).username());
        return json(DoneView.OK);
    }

    private Response change(Request request) {
        ObjectNode body = Bodies.object(request);
        FIXED.forEach((field, why) -> {
            if (body.hasNonNull(field)) {
                throw Refusal.invalid("The " + field + " setting of a station cannot be changed: " + why);
            }
        });
        return json(editor.change(request.pathValue("name"), Bodies.read(request, StationChange.class)));
    }

    private Response remove(Request request) {
        stationAdmin.remove(request.pathValue("name"));
        return json(DoneView.OK);
    }

    private Response purge(Request request) {
        return json(new PurgedView(stationAdmin.purge(request.pathValue("name"), List.of())));
    }

    private Response page(Request request) throws InterruptedException {
        return json(messages.page(
                request.pathValue("name"),
                PARTITION.countOf(request),
                FROM.of(request),
                MESSAGES.countOf(request),
                WHERE.of(request),
                Duration.ofSeconds(WAIT.of(request))));
    }

    private Response message(Request request) throws InterruptedException {
        MessagesView.Message whole =
                messages.whole(request.pathValue("name"), PARTITION.countOf(request), SEQUENCE.of(request));
        // To make all of the answer first would take two more copies of the payload.
        return Response.stream(200, Response.JSON, out -> Json.mapper().writeValue(out, whole));
    }

    private Response produce(Request request) {
        return json(messages.produce(request.pathValue("name"), Bodies.read(request, ProduceRequest.class)));
    }

    static Response json(Object value) {
        return Response.json(200, Json.bytes(value));
    }
}
