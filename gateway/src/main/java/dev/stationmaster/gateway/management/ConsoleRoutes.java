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
            .means("`brief` leaves `groups`, `partitions` and `events` empty");
    private static final Parameter.Text AFTER = Parameter.text("after").means("`next` of the page before");
    private static final Parameter.Whole STATIONS =
            Parameter.count("limit").or(StationsQuery.LIMIT_MAX).means("Rows at most; there may be fewer");
    private static final Parameter.Whole HISTORY =
            Parameter.seconds("history", 0, Integer.MAX_VALUE).or(900).means("Seconds of history, at most 900");
    private static final Parameter.Whole PARTITION =
            Parameter.count("partition").or(0).means("Number of a partition; 0 for all, where there can be several");
    private static final Parameter.Whole SEQUENCE = Parameter.whole("sequence", 0, Long.MAX_VALUE);
    private static final Parameter.Text FROM = Parameter.text("from")
            .or("newest")
            .means("`newest`, `oldest`, `seq:` with a sequence, `time:` with milliseconds since 1970, or `next` of the"
                    + " page before");
    private static final Parameter.Whole MESSAGES =
            Parameter.count("limit").or(100).means("Messages at most; there may be fewer");
    private static final Parameter.Text WHERE = Parameter.text("where")
            .or("")
            .means("Only those that match, such as `amount > 100 and headers.region = \"eu\"`; a page then ends after"
                    + " 0.1 s, whatever was found. Times without a zone are UTC");
    private static final Parameter.Whole WAIT = Parameter.seconds("wait", 0, 5)
            .or(0)
            .means("Seconds to wait for a message where there is none yet, upwards; `next` is then always there, so"
                    + " that a caller can follow");
    private static final Parameter.Text STATION = Parameter.text("station").means("Only those of this station");
    private static final Parameter.Text GROUP = Parameter.text("group").means("Only those that this group failed");
    private static final Parameter.Text CAUSE = Parameter.text("cause")
            .means(
                    "Only those of this cause, as the list of causes has it; empty for those that ran out of deliveries");
    private static final Parameter.Text TEXT =
            Parameter.text("text").means("Only those with this text in their reason or payload");
    private static final Parameter.Text PAGE = Parameter.text("after").or("").means("`next` of the page before");
    private static final Parameter.Whole LETTERS =
            Parameter.count("limit").or(1_000).means("Dead letters at most, up to 1,000");
    private static final Parameter.Whole CAUSE_IDS = Parameter.whole("causeIds", 0, DeadLettersView.CAUSE_IDS_MAX)
            .or(DeadLettersView.CAUSE_IDS_MAX)
            .means("How many ids each cause lists at most, newest first");
    private static final Parameter.Whole LETTER = Parameter.whole("id", 0, Long.MAX_VALUE);
    private static final Parameter.Whole JOB = Parameter.whole("job", 0, Long.MAX_VALUE);

    /// What a station has for life, and why.
    private static final Map<String, String> FIXED = Map.of(
            "name", "clients and the subjects of its messages have it",
            "partitions", "keys would lead elsewhere, and the order of their messages would be lost",
            "replicas", "its messages are with the nodes that were chosen for so many copies",
            "storage", "its messages would have to be stored anew");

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
                        .says("The cluster as one picture")
                        .with(DETAIL)
                        .answers(ClusterView.class))
                .add(Route.post("/api/console/nodes/{node}/{action}", this::node)
                        .says("Has the supervisor stop, kill or start a node, or replace its disk")
                        .with(NODE, NODE_ACTION)
                        .answers(DoneView.class)
                        .refuses(400, 404, 406, 501))
                .add(Route.get("/api/console/connect", request -> json(connect.apply(request.caller(Caller.class))))
                        .says("Where a client of the caller connects to")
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
                        .says("A page of stations, by name")
                        .with(AFTER, STATIONS)
                        .answers(StationsView.class)
                        .refuses(400))
                .add(Route.post("/api/console/stations", this::create)
                        .says("Makes a station")
                        .takes(StationRequest.class)
                        .answers(DoneView.class)
                        .refuses(400, 406, 409))
                .add(Route.get(
                                "/api/console/stations/{name}",
                                request -> json(station.view(request.pathValue("name"), HISTORY.countOf(request))))
                        .says("A station: settings, clients, partitions, and what went wrong")
                        .with(HISTORY)
                        .answers(StationView.class)
                        .refuses(400, 404))
                .add(Route.post("/api/console/stations/{name}", this::change)
                        .says("Changes what can be changed of a station, or says what that would remove")
                        .takes(StationChange.class)
                        .answers(StationChange.Done.class)
                        .refuses(400, 404, 406))
                .add(Route.delete("/api/console/stations/{name}", this::remove)
                        .says("Removes a station with all of its messages")
                        .answers(DoneView.class)
                        .refuses(404, 406))
                .add(Route.post("/api/console/stations/{name}/purge", this::purge)
                        .says("Deletes all messages of a station")
                        .answers(PurgedView.class)
                        .refuses(404, 406));
    }

    private void addMessages(Router router) {
        router.add(Route.get("/api/console/stations/{name}/messages", this::page)
                        .says("A page of stored messages; reading moves no cursor")
                        .with(PARTITION, FROM, MESSAGES, WHERE, WAIT)
                        .answers(MessagesView.class)
                        .refuses(400, 404))
                .add(Route.get("/api/console/stations/{name}/messages/{partition}/{sequence}", this::message)
                        .says("One stored message, whole")
                        .with(PARTITION, SEQUENCE)
                        .answers(MessagesView.Message.class)
                        .refuses(400, 404))
                .add(Route.post("/api/console/stations/{name}/messages", this::produce)
                        .says("Sends a message to a station")
                        .takes(ProduceRequest.class)
                        .answers(ProduceRequest.Produced.class)
                        .refuses(400, 404, 406, 413));
    }

    private void addDeadLetters(Router router) {
        router.add(Route.get("/api/console/deadletters", this::letters)
                        .says("A page of dead letters, newest first, and what they have in common")
                        .with(STATION, GROUP, CAUSE, TEXT, PAGE, LETTERS, CAUSE_IDS)
                        .answers(DeadLettersView.class)
                        .refuses(400))
                .add(Route.get(
                                "/api/console/deadletters/{id}",
                                request -> json(deadLetters.whole(LETTER.of(request), messages::fields)))
                        .says("One dead letter, whole")
                        .with(LETTER)
                        .answers(DeadLettersView.Whole.class)
                        .refuses(400, 404))
                .add(Route.post(
                                "/api/console/deadletters/resend",
                                request -> json(deadLetters.resend(selection(request), user(request))))
                        .says("Sends dead letters again to the groups that failed them")
                        .takes(LetterSelection.class)
                        .answers(DeadLettersView.Resent.class)
                        .refuses(400, 406))
                .add(Route.get(
                                "/api/console/deadletters/resend/{job}",
                                request -> json(deadLetters.resent(JOB.of(request))))
                        .says("How far such a resend is")
                        .with(JOB)
                        .answers(DeadLettersView.Resent.class)
                        .refuses(400, 404))
                .add(Route.post("/api/console/deadletters/retention", this::keepLetters)
                        .says("Sets how long dead letters are kept")
                        .takes(DeadLettersView.Keeping.class)
                        .answers(DoneView.class)
                        .refuses(400))
                .add(Route.post(
                                "/api/console/deadletters/drop",
                                request -> json(deadLetters.drop(selection(request), user(request))))
                        .says("Drops dead letters; for an hour that can be taken back")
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
                throw Refusal.invalid(field + " of a station can not be changed: " + why);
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
