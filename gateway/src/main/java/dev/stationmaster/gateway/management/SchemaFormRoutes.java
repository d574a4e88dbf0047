package dev.stationmaster.gateway.management;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.compat.AnswerForms;
import dev.stationmaster.gateway.compat.RequestForms;
import dev.stationmaster.gateway.compat.SchemaForm;
import dev.stationmaster.gateway.compat.SchemaForms;
import dev.stationmaster.gateway.contract.SchemaRequest;
import dev.stationmaster.gateway.contract.StationSchema;
import dev.stationmaster.gateway.http.Handler;
import dev.stationmaster.gateway.http.Parameter;
import dev.stationmaster.gateway.http.Request;
import dev.stationmaster.gateway.http.Response;
import dev.stationmaster.gateway.http.Route;
import dev.stationmaster.gateway.http.Router;
import dev.stationmaster.gateway.schema.SchemaAdmin;
import dev.stationmaster.gateway.schema.StationSchemas;
import dev.stationmaster.gateway.station.StationAdmin;
import dev.stationmaster.gateway.station.StationEditor;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.Schema;
import dev.stationmaster.metadata.Tag;
import dev.stationmaster.metadata.TagStore;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/// `/api/schemas/*`, and the schemas of stations as older clients set them.
public final class SchemaFormRoutes {
    /// What clients know as "the text is no schema".
    private static final int NO_SCHEMA = 555;

    private static final Response DONE = Response.json(200, Json.bytes(new AnswerForms.Done()));
    private static final Parameter.Text SCHEMA = Parameter.text("schema_name");
    private static final Parameter.Text STATION = Parameter.text("station_name");

    private final MetadataStores metadata;
    private final SchemaAdmin admin;
    private final SchemaForms forms;
    private final StationAdmin stations;
    private final StationSchemas attached;

    public SchemaFormRoutes(
            MetadataStores metadata,
            SchemaAdmin admin,
            SchemaForms forms,
            StationAdmin stations,
            StationSchemas attached) {
        this.metadata = metadata;
        this.admin = admin;
        this.forms = forms;
        this.stations = stations;
        this.attached = attached;
    }

    public void addTo(Router router) {
        router.add(Route.post("/api/schemas/createNewSchema", judged(this::create))
                        .says("Create a schema")
                        .takes(RequestForms.CreateSchema.class)
                        .answers(SchemaForm.Created.class)
                        .refuses(400, 406, NO_SCHEMA))
                .add(Route.get("/api/schemas/getAllSchemas", _ -> json(forms.all()))
                        .says("List schemas, newest first")
                        .answers(SchemaForm.Row[].class))
                .add(Route.get(
                                "/api/schemas/getSchemaDetails",
                                request -> json(forms.details(admin.get(SCHEMA.of(request)))))
                        .says("Get a schema with its versions")
                        .with(SCHEMA)
                        .answers(SchemaForm.class)
                        .refuses(406))
                .add(Route.post("/api/schemas/createNewVersion", judged(this::addVersion))
                        .says("Create a schema version without activating it")
                        .takes(RequestForms.CreateSchemaVersion.class)
                        .answers(SchemaForm.class)
                        .refuses(400, 406, NO_SCHEMA))
                .add(Route.put("/api/schemas/rollBackVersion", this::activate)
                        .says("Activate a newer or older schema version")
                        .takes(RequestForms.RollBackSchema.class)
                        .answers(SchemaForm.class)
                        .refuses(400, 406))
                .add(Route.post("/api/schemas/validateSchema", judged(this::validate))
                        .says("Validate a schema definition")
                        .takes(RequestForms.ValidateSchema.class)
                        .answers(SchemaForm.Valid.class)
                        .refuses(400, NO_SCHEMA))
                .add(Route.delete("/api/schemas/removeSchema", this::remove)
                        .says("Detach schemas from their stations and delete them")
                        .takes(RequestForms.RemoveSchemas.class)
                        .answers(AnswerForms.Done.class)
                        .refuses(400, 406))
                .add(Route.post("/api/stations/useSchema", this::attach)
                        .says("Attach a schema to stations")
                        .takes(RequestForms.UseSchema.class)
                        .answers(SchemaForm.Attached.class)
                        .refuses(400, 406))
                .add(Route.delete("/api/stations/removeSchemaFromStation", this::detach)
                        .says("Detach the schema from a station")
                        .takes(RequestForms.OfStation.class)
                        .answers(AnswerForms.Done.class)
                        .refuses(400, 406))
                .add(Route.get("/api/stations/getUpdatesForSchemaByStation", this::ofStation)
                        .says("Get the schema of a station and its active version")
                        .with(STATION)
                        .answers(SchemaForm.class)
                        .refuses(406));
    }

    /// Faults of a text have a status of their own here.
    private static Handler judged(Handler handler) {
        return request -> {
            try {
                return handler.handle(request);
            } catch (Refusal refusal) {
                if (refusal.code().equals(SchemaAdmin.FAULT)) {
                    return Response.json(
                            NO_SCHEMA, Json.bytes(new AnswerForms.Refused(refusal.text(), refusal.code())));
                }
                throw refusal;
            }
        };
    }

    private static String user(Request request) {
        return request.caller(Caller.class).username();
    }

    private Response create(Request request) {
        ObjectNode body = Bodies.object(request);
        String name = Bodies.text(body, "name");
        if (admin.find(name).isPresent()) {
            throw new Refusal(Refusal.Kind.EXISTS, "SM-SCHEMA-EXISTS", "Schema " + name + " already exists");
        }
        List<Tag> tags = Bodies.objects(body, "tags").stream()
                .map(tag -> new Tag(
                        0,
                        StationEditor.tag("tags", Bodies.text(tag, "name")),
                        Bodies.text(tag, "color").isEmpty() ? Tag.DEFAULT_COLOR : Bodies.text(tag, "color")))
                .toList();
        put(name, Bodies.text(body, "type"), body, request);
        Schema schema = admin.get(name);
        tags.forEach(tag -> metadata.tags().attach(TagStore.Kind.SCHEMA, schema.name(), tag.name(), tag.color()));
        return json(SchemaForms.created(schema));
    }

    private Response addVersion(Request request) {
        ObjectNode body = Bodies.object(request);
        Schema schema = admin.get(Bodies.text(body, "schema_name"));
        put(schema.name(), schema.type(), body, request);
        return json(forms.details(admin.get(schema.name())));
    }

    private void put(String name, String kind, ObjectNode body, Request request) {
        admin.put(
                new SchemaRequest(
                        name,
                        kind,
                        Bodies.text(body, "schema_content"),
                        Bodies.text(body, "message_struct_name"),
                        null,
                        null),
                user(request));
    }

    private Response activate(Request request) {
        ObjectNode body = Bodies.object(request);
        Schema schema = admin.get(Bodies.text(body, "schema_name"));
        admin.activate(schema.name(), Bodies.count(body, "version_number", 0), user(request));
        return json(forms.details(admin.get(schema.name())));
    }

    private Response validate(Request request) {
        ObjectNode body = Bodies.object(request);
        admin.check(Bodies.text(body, "schema_type"), Bodies.text(body, "schema_content"));
        return json(new SchemaForm.Valid(true));
    }

    private Response remove(Request request) {
        List<Schema> known = Bodies.texts(Bodies.object(request), "schema_names").stream()
                .map(admin::get)
                .toList();
        admin.removeAll(
                known,
                schema -> attached.having(schema.name())
                        .forEach(station -> stations.detachSchema(station, user(request))));
        return DONE;
    }

    /// All are looked up before one is changed.
    private Response attach(Request request) {
        ObjectNode body = Bodies.object(request);
        Schema schema = admin.get(Bodies.text(body, "schema_name"));
        List<StationsReply.Station> known =
                Bodies.texts(body, "station_names").stream().map(stations::get).toList();
        known.forEach(station -> attached.set(station.name(), new StationSchema(schema.name(), null), user(request)));
        return json(SchemaForms.attached(schema));
    }

    private Response detach(Request request) {
        attached.set(Bodies.text(Bodies.object(request), "station_name"), new StationSchema("", null), user(request));
        return DONE;
    }

    private Response ofStation(Request request) {
        StationsReply.Station station = stations.get(STATION.of(request));
        if (station.schema().isEmpty()) {
            throw new Refusal(
                    Refusal.Kind.UNKNOWN, "SM-SCHEMA-UNKNOWN", "Station " + station.name() + " has no schema");
        }
        return json(forms.ofStation(admin.get(station.schema())));
    }

    private static Response json(Object value) {
        return Response.json(200, Json.bytes(value));
    }
}
