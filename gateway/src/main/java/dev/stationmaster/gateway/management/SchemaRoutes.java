package dev.stationmaster.gateway.management;

import static dev.stationmaster.gateway.management.ConsoleRoutes.json;

import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.DoneView;
import dev.stationmaster.gateway.contract.PayloadFields;
import dev.stationmaster.gateway.contract.SchemaActivation;
import dev.stationmaster.gateway.contract.SchemaHistoryView;
import dev.stationmaster.gateway.contract.SchemaRequest;
import dev.stationmaster.gateway.contract.SchemaTrial;
import dev.stationmaster.gateway.contract.SchemaView;
import dev.stationmaster.gateway.contract.SchemasView;
import dev.stationmaster.gateway.contract.StationSchema;
import dev.stationmaster.gateway.http.Request;
import dev.stationmaster.gateway.http.Response;
import dev.stationmaster.gateway.http.Route;
import dev.stationmaster.gateway.http.Router;
import dev.stationmaster.gateway.schema.SchemaAdmin;
import dev.stationmaster.gateway.schema.SchemaQuery;
import dev.stationmaster.gateway.schema.SchemaReadings;
import dev.stationmaster.gateway.schema.SchemaTrials;
import dev.stationmaster.gateway.schema.StationSchemas;

/// `/api/console/schemas`, and which schema a station has.
public final class SchemaRoutes {
    private final SchemaQuery schemas;
    private final SchemaAdmin admin;
    private final SchemaTrials trials;
    private final SchemaReadings readings;
    private final StationSchemas stations;

    public SchemaRoutes(
            SchemaQuery schemas,
            SchemaAdmin admin,
            SchemaTrials trials,
            SchemaReadings readings,
            StationSchemas stations) {
        this.schemas = schemas;
        this.admin = admin;
        this.trials = trials;
        this.readings = readings;
        this.stations = stations;
    }

    public void addTo(Router router) {
        router.add(Route.get("/api/console/schemas", _ -> json(schemas.all()))
                        .says("List schemas and the stations they are attached to")
                        .answers(SchemasView.class))
                .add(Route.post(
                                "/api/console/schemas",
                                request -> json(admin.put(Bodies.read(request, SchemaRequest.class), user(request))))
                        .says("Create a schema or a new version; a dry run reports errors and changes")
                        .takes(SchemaRequest.class)
                        .answers(SchemaRequest.Answer.class)
                        .refuses(400, 406, 409))
                .add(Route.get("/api/console/schemas/{name}", request -> json(schemas.view(request.pathValue("name"))))
                        .says("Get a schema with its versions and the changes in each")
                        .answers(SchemaView.class)
                        .refuses(404))
                .add(Route.delete("/api/console/schemas/{name}", this::remove)
                        .says("Delete a schema that is not attached to any station")
                        .answers(DoneView.class)
                        .refuses(404, 406))
                .add(Route.post("/api/console/schemas/{name}/activate", this::activate)
                        .says("Activate a schema version, including for connected clients")
                        .takes(SchemaActivation.class)
                        .answers(SchemaActivation.Done.class)
                        .refuses(400, 404, 406))
                .add(Route.post("/api/console/schemas/{name}/try", this::attempt)
                        .says("Validate messages against a schema version")
                        .takes(SchemaTrial.Request.class)
                        .answers(SchemaTrial.class)
                        .refuses(400, 404, 406))
                .add(Route.get(
                                "/api/console/stations/{name}/schema",
                                request -> json(readings.history(request.pathValue("name"))))
                        .says("Get the schema history of a station by sequence")
                        .answers(SchemaHistoryView.class)
                        .refuses(404))
                .add(Route.post("/api/console/stations/{name}/fields", this::fields)
                        .says("Decode a payload with a schema version or an inline schema definition")
                        .takes(PayloadFields.Request.class)
                        .answers(PayloadFields.class)
                        .refuses(400, 404, 406))
                .add(Route.post("/api/console/stations/{name}/schema", this::attach)
                        .says("Attach or detach the schema of a station, or set whether the brokers enforce it")
                        .takes(StationSchema.class)
                        .answers(DoneView.class)
                        .refuses(400, 404, 406));
    }

    private static String user(Request request) {
        return request.caller(Caller.class).username();
    }

    private Response remove(Request request) {
        admin.remove(request.pathValue("name"));
        return json(DoneView.OK);
    }

    private Response activate(Request request) {
        Integer version = Bodies.read(request, SchemaActivation.class).version();
        if (version == null) {
            throw Refusal.invalid("Field 'version' is required");
        }
        return json(admin.activate(request.pathValue("name"), version, user(request)));
    }

    private Response attempt(Request request) throws InterruptedException {
        return json(trials.run(request.pathValue("name"), Bodies.read(request, SchemaTrial.Request.class)));
    }

    private Response fields(Request request) {
        return json(readings.read(request.pathValue("name"), Bodies.read(request, PayloadFields.Request.class)));
    }

    private Response attach(Request request) {
        stations.set(request.pathValue("name"), Bodies.read(request, StationSchema.class), user(request));
        return json(DoneView.OK);
    }
}
