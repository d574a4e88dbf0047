package dev.stationmaster.gateway.management;

import static dev.stationmaster.gateway.management.ConsoleRoutes.json;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.contract.DoneView;
import dev.stationmaster.gateway.contract.GroupChange;
import dev.stationmaster.gateway.contract.GroupReset;
import dev.stationmaster.gateway.contract.GroupView;
import dev.stationmaster.gateway.contract.GroupsView;
import dev.stationmaster.gateway.contract.JourneyView;
import dev.stationmaster.gateway.contract.OrderView;
import dev.stationmaster.gateway.contract.RecordingRequest;
import dev.stationmaster.gateway.contract.UndoneView;
import dev.stationmaster.gateway.group.GroupAdmin;
import dev.stationmaster.gateway.group.GroupQuery;
import dev.stationmaster.gateway.group.GroupsQuery;
import dev.stationmaster.gateway.group.JourneyQuery;
import dev.stationmaster.gateway.group.OrderQuery;
import dev.stationmaster.gateway.group.Recordings;
import dev.stationmaster.gateway.http.Parameter;
import dev.stationmaster.gateway.http.Request;
import dev.stationmaster.gateway.http.Response;
import dev.stationmaster.gateway.http.Route;
import dev.stationmaster.gateway.http.Router;
import dev.stationmaster.gateway.undo.Undos;

/// `/api/console/groups` and what takes changes back.
public final class GroupRoutes {
    private static final Parameter.Text STATION = Parameter.text("station").means("Filter by station");
    private static final Parameter.Whole LIMIT =
            Parameter.count("limit").or(1_000).means("Maximum number of groups; `total` reports the full count");
    private static final Parameter.Whole PARTITION =
            Parameter.count("partition").means("Partition number");
    private static final Parameter.Whole SEQUENCE = Parameter.whole("sequence", 0, Long.MAX_VALUE);
    private static final Parameter.Whole ID = Parameter.whole("id", 0, Long.MAX_VALUE);

    private final GroupsQuery groups;
    private final GroupQuery group;
    private final GroupAdmin admin;
    private final OrderQuery order;
    private final JourneyQuery journey;
    private final Recordings recordings;
    private final Undos undos;

    public GroupRoutes(
            GroupsQuery groups,
            GroupQuery group,
            GroupAdmin admin,
            OrderQuery order,
            JourneyQuery journey,
            Recordings recordings,
            Undos undos) {
        this.groups = groups;
        this.group = group;
        this.admin = admin;
        this.order = order;
        this.journey = journey;
        this.recordings = recordings;
        this.undos = undos;
    }

    public void addTo(Router router) {
        router.add(Route.get(
                                "/api/console/groups",
                                request -> json(groups.view(
                                        STATION.maybeOf(request), LIMIT.countOf(request), Caller.rights(request))))
                        .says("List consumer groups and their lag, worst first")
                        .with(STATION, LIMIT)
                        .answers(GroupsView.class)
                        .refuses(400))
                .add(Route.post("/api/console/groups/reset", this::reset)
                        .says("Reset the position of consumer groups, or preview the reset")
                        .takes(GroupReset.class)
                        .answers(GroupReset.Done.class)
                        .refuses(400, 404, 406))
                .add(Route.get(
                                "/api/console/groups/{station}/{group}",
                                request -> json(group.view(request.pathValue("station"), request.pathValue("group"))))
                        .says("Get a consumer group with its partitions, members and unacknowledged messages")
                        .answers(GroupView.class)
                        .refuses(404))
                .add(Route.post("/api/console/groups/{station}/{group}", this::change)
                        .says("Pause or resume a consumer group, or enable strict ordering")
                        .takes(GroupChange.class)
                        .answers(DoneView.class)
                        .refuses(400, 404, 406))
                .add(Route.delete("/api/console/groups/{station}/{group}", this::remove)
                        .says("Delete a consumer group and its position")
                        .answers(DoneView.class)
                        .refuses(404, 406))
                .add(Route.get(
                                "/api/console/groups/{station}/{group}/order",
                                request -> json(order.view(request.pathValue("station"), request.pathValue("group"))))
                        .says("Get the recorded deliveries of a consumer group and an analysis of their order")
                        .answers(OrderView.class)
                        .refuses(404))
                .add(Route.get(
                                "/api/console/stations/{name}/messages/{partition}/{sequence}/journey",
                                request -> json(journey.view(
                                        request.pathValue("name"), PARTITION.countOf(request), SEQUENCE.of(request))))
                        .says("Get the delivery history of a message in each consumer group")
                        .with(PARTITION, SEQUENCE)
                        .answers(JourneyView.class)
                        .refuses(400, 404))
                .add(Route.post("/api/console/stations/{name}/recording", this::record)
                        .says("Set when the deliveries of a station are recorded")
                        .takes(RecordingRequest.class)
                        .answers(DoneView.class)
                        .refuses(400))
                .add(Route.post("/api/console/undo/{id}", request -> json(undos.undo(ID.of(request))))
                        .says("Undo a group reset, a dead-letter drop or a schema version activation")
                        .with(ID)
                        .answers(UndoneView.class)
                        .refuses(400, 404));
    }

    private Response reset(Request request) throws InterruptedException {
        return json(admin.reset(
                Bodies.read(request, GroupReset.class),
                request.caller(Caller.class).username()));
    }

    private Response change(Request request) throws InterruptedException {
        admin.change(request.pathValue("station"), request.pathValue("group"), Bodies.read(request, GroupChange.class));
        return json(DoneView.OK);
    }

    private Response record(Request request) {
        RecordingRequest wish = Bodies.read(request, RecordingRequest.class);
        recordings.set(
                StationsReply.nameOf(request.pathValue("name")), wish.recording() == null ? "" : wish.recording());
        return json(DoneView.OK);
    }

    private Response remove(Request request) {
        admin.remove(request.pathValue("station"), request.pathValue("group"));
        return json(DoneView.OK);
    }
}
