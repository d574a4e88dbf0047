package dev.stationmaster.gateway.api;

import static dev.stationmaster.gateway.endpoint.Permission.Global.AUTHENTICATED;
import static dev.stationmaster.gateway.endpoint.Permission.Global.MANAGE;
import static dev.stationmaster.gateway.endpoint.RequestField.body;
import static dev.stationmaster.gateway.endpoint.RequestField.path;

import dev.stationmaster.gateway.contract.DoneView;
import dev.stationmaster.gateway.contract.MessageLoss;
import dev.stationmaster.gateway.contract.PurgedView;
import dev.stationmaster.gateway.contract.QueueNamesView;
import dev.stationmaster.gateway.contract.StationChange;
import dev.stationmaster.gateway.contract.StationDefaultsView;
import dev.stationmaster.gateway.contract.StationRequest;
import dev.stationmaster.gateway.contract.StationView;
import dev.stationmaster.gateway.contract.StationsView;
import dev.stationmaster.gateway.contract.StreamChange;
import dev.stationmaster.gateway.contract.StreamLimits;
import dev.stationmaster.gateway.endpoint.ApiEndpoint;
import dev.stationmaster.gateway.endpoint.AuditEvent;
import dev.stationmaster.gateway.endpoint.Parameter;
import dev.stationmaster.gateway.endpoint.Permission.ConfigureStations;
import dev.stationmaster.gateway.endpoint.Permission.Read;
import dev.stationmaster.gateway.endpoint.Permission.Write;
import dev.stationmaster.gateway.station.StationsQuery;

/// Stations.
public final class StationEndpoints {
    public static final Parameter.Text AFTER =
            Parameter.text("after").means("Pagination cursor: `next` from the previous page");
    public static final Parameter.Whole LIMIT =
            Parameter.count("limit").or(StationsQuery.LIMIT_MAX).means("Maximum number of results");
    public static final Parameter.Whole HISTORY = Parameter.seconds("history", 0, Integer.MAX_VALUE)
            .or(900)
            .means("Length of the history in seconds, or a duration such as `5m`; at most 900 seconds are returned");

    public static final Parameter.Text QUEUE_NAME =
            Parameter.text("name").means("Only the queues with this name, `NAME@VHOST` or station");
    public static final Parameter.Text KNOWN_VERSION =
            Parameter.text("known").means("`version` from the previous response, to omit an unchanged list");
    public static final Parameter.Text ACTION =
            Parameter.oneOf("action", "purge", "delete").or("delete").means("The action to preview");

    public static final ApiEndpoint<Void, StationsView> LIST = ApiEndpoint.get("/api/console/stations", AUTHENTICATED)
            .summary("List stations, sorted by name")
            .parameters(AFTER, LIMIT)
            .returns(StationsView.class)
            .errors(400);

    public static final ApiEndpoint<Void, QueueNamesView> QUEUE_NAMES = ApiEndpoint.get(
                    "/api/console/queue-names", AUTHENTICATED)
            .summary("List the names of AMQP queues with their stations")
            .parameters(QUEUE_NAME, KNOWN_VERSION)
            .returns(QueueNamesView.class);

    public static final ApiEndpoint<StationRequest, DoneView> CREATE = ApiEndpoint.post(
                    "/api/console/stations",
                    new ConfigureStations(body("name"), body("dlsStation")),
                    AuditEvent.ofStation("station-create", "Created station {name}", "name"))
            .summary("Create a station")
            .accepts(StationRequest.class)
            .returns(DoneView.class)
            .errors(400, 406, 409);

    public static final ApiEndpoint<Void, StationDefaultsView> DEFAULTS = ApiEndpoint.get(
                    "/api/console/station-defaults", AUTHENTICATED)
            .summary("Get the default retention and replicas of new stations")
            .returns(StationDefaultsView.class);

    public static final ApiEndpoint<StationDefaultsView.Update, StationDefaultsView> SET_DEFAULTS = ApiEndpoint.post(
                    "/api/console/station-defaults",
                    MANAGE,
                    AuditEvent.of(
                            "station-defaults",
                            "Changed the defaults of new stations{=retentionType,retentionValue,replicas}",
                            ""))
            .summary("Set the default retention and replicas of new stations")
            .accepts(StationDefaultsView.Update.class)
            .returns(StationDefaultsView.class)
            .errors(400);

    public static final ApiEndpoint<Void, StationView> GET = ApiEndpoint.get(
                    "/api/console/stations/{name}", new Read(path("name")))
            .summary("Get a station with its settings, clients, partitions and problems")
            .parameters(HISTORY)
            .returns(StationView.class)
            .errors(400, 404);

    public static final ApiEndpoint<StationChange, StationChange.Done> UPDATE = ApiEndpoint.post(
                    "/api/console/stations/{name}",
                    new ConfigureStations(path("name"), body("dlsStation")),
                    AuditEvent.ofStation(
                                    "station-edit",
                                    "Updated station {name}{=retentionType,retentionValue,idempotencyWindowMillis,"
                                            + "dlsPoison,dlsSchemaverse,dlsStation,addTags,removeTags,recording,replicas}",
                                    "name")
                            .unless("dryRun"))
            .summary("Update a station, or preview which messages the update would delete")
            .accepts(StationChange.class)
            .returns(StationChange.Done.class)
            .errors(400, 404, 406);

    public static final ApiEndpoint<Void, DoneView> DELETE = ApiEndpoint.delete(
                    "/api/console/stations/{name}",
                    new Write(path("name")),
                    AuditEvent.of("station-remove", "Deleted station {name}", "name"))
            .summary("Delete a station and all its messages")
            .returns(DoneView.class)
            .errors(404, 406);

    public static final ApiEndpoint<Void, PurgedView> PURGE = ApiEndpoint.post(
                    "/api/console/stations/{name}/purge",
                    new Write(path("name")),
                    AuditEvent.ofStation(
                            "station-purge", "Purged station {name}: {response.purged:message} deleted", "name"))
            .summary("Purge all messages from a station")
            .returns(PurgedView.class)
            .errors(404, 406);

    public static final ApiEndpoint<Void, MessageLoss> PREVIEW_LOSS = ApiEndpoint.get(
                    "/api/console/stations/{name}/loss", new Read(path("name")))
            .summary("Preview which messages would be lost by purging or deleting a station")
            .parameters(ACTION)
            .returns(MessageLoss.class)
            .errors(400, 404, 406);

    public static final ApiEndpoint<Void, StreamLimits> GET_LIMITS = ApiEndpoint.get(
                    "/api/console/stations/{name}/limits", new Read(path("name")))
            .summary("Get the limits and replicas of a NATS stream, bucket or object store, named `stream:NAME`")
            .returns(StreamLimits.class)
            .errors(400, 404);

    public static final ApiEndpoint<StreamChange, StreamChange.Done> UPDATE_LIMITS = ApiEndpoint.post(
                    "/api/console/stations/{name}/limits",
                    new Write(path("name")),
                    AuditEvent.ofStation(
                                    "stream-edit",
                                    "Updated the limits or replicas of {name}{=maxAgeMillis,maxBytes,maxMessages,"
                                            + "maxMessagesPerSubject,maxMessageBytes,replicas}",
                                    "name")
                            .unless("dryRun"))
            .summary("Update the limits and replicas of a NATS stream, or preview which messages that would delete")
            .accepts(StreamChange.class)
            .returns(StreamChange.Done.class)
            .errors(400, 404, 406);

    private StationEndpoints() {}
}
