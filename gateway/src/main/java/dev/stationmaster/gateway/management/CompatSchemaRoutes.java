package dev.stationmaster.gateway.management;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.StepwiseChange;
import dev.stationmaster.gateway.api.CompatSchemaEndpoints;
import dev.stationmaster.gateway.compat.AnswerForms;
import dev.stationmaster.gateway.compat.RequestForms;
import dev.stationmaster.gateway.compat.SchemaForm;
import dev.stationmaster.gateway.compat.SchemaForms;
import dev.stationmaster.gateway.contract.SchemaRequest;
import dev.stationmaster.gateway.contract.StationSchema;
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
public final class CompatSchemaRoutes {

    private final MetadataStores metadata;
    private final SchemaAdmin admin;
    private final SchemaForms forms;
    private final StationAdmin stations;
    private final StationSchemas attached;

    public CompatSchemaRoutes(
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

    public void addTo(ApiRouter router) {
        router.add(CompatSchemaEndpoints.CREATE, this::create);
        router.add(CompatSchemaEndpoints.LIST, _ -> forms.all().toArray(SchemaForm.Row[]::new));
        router.add(
                CompatSchemaEndpoints.GET,
                request -> forms.details(admin.get(CompatSchemaEndpoints.SCHEMA.of(request)), request.rights()));
        router.add(CompatSchemaEndpoints.CREATE_VERSION, this::addVersion);
        router.add(CompatSchemaEndpoints.ACTIVATE, this::activate);
        router.add(CompatSchemaEndpoints.VALIDATE, this::validate);
        router.add(CompatSchemaEndpoints.DELETE, this::remove);
        router.add(CompatSchemaEndpoints.ATTACH, this::attach);
        router.add(CompatSchemaEndpoints.DETACH, this::detach);
        router.add(CompatSchemaEndpoints.GET_OF_STATION, this::ofStation);
    }

    private SchemaForm.Created create(ApiRequest<RequestForms.CreateSchema> request) {
        ObjectNode body = request.json();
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
        return SchemaForms.created(schema);
    }

    private SchemaForm addVersion(ApiRequest<RequestForms.CreateSchemaVersion> request) {
        ObjectNode body = request.json();
        Schema schema = admin.get(Bodies.text(body, "schema_name"));
        put(schema.name(), schema.type(), body, request);
        return forms.details(admin.get(schema.name()), request.rights());
    }

    private void put(String name, String kind, ObjectNode body, ApiRequest<?> request) {
        admin.put(
                new SchemaRequest(
                        name,
                        kind,
                        Bodies.text(body, "schema_content"),
                        Bodies.text(body, "message_struct_name"),
                        null,
                        null),
                request.user());
    }

    private SchemaForm activate(ApiRequest<RequestForms.RollBackSchema> request) {
        ObjectNode body = request.json();
        Schema schema = admin.get(Bodies.text(body, "schema_name"));
        admin.activate(schema.name(), Bodies.count(body, "version_number", 0), request.rights());
        return forms.details(admin.get(schema.name()), request.rights());
    }

    private SchemaForm.Valid validate(ApiRequest<RequestForms.ValidateSchema> request) {
        ObjectNode body = request.json();
        admin.check(Bodies.text(body, "schema_type"), Bodies.text(body, "schema_content"));
        return new SchemaForm.Valid(true);
    }

    private AnswerForms.Done remove(ApiRequest<RequestForms.RemoveSchemas> request) {
        List<Schema> known = Bodies.texts(request.json(), "schema_names").stream()
                .map(admin::get)
                .toList();
        admin.removeAll(
                known,
                schema -> attached.having(schema.name())
                        .forEach(station -> stations.detachSchema(station, request.user())));
        return new AnswerForms.Done();
    }

    /// All are looked up before one is changed.
    private SchemaForm.Attached attach(ApiRequest<RequestForms.UseSchema> request) {
        ObjectNode body = request.json();
        Schema schema = admin.get(Bodies.text(body, "schema_name"));
        List<StationsReply.Station> known =
                Bodies.texts(body, "station_names").stream().map(stations::get).toList();
        StepwiseChange steps = new StepwiseChange();
        known.forEach(station -> steps.run(
                "updated station " + station.name(),
                () -> attached.set(station.name(), new StationSchema(schema.name(), null), request.user())));
        return SchemaForms.attached(schema);
    }

    private AnswerForms.Done detach(ApiRequest<RequestForms.OfStation> request) {
        attached.set(Bodies.text(request.json(), "station_name"), new StationSchema("", null), request.user());
        return new AnswerForms.Done();
    }

    private SchemaForm ofStation(ApiRequest<Void> request) {
        StationsReply.Station station = stations.get(CompatSchemaEndpoints.STATION.of(request));
        if (station.schema().isEmpty()) {
            throw new Refusal(
                    Refusal.Kind.UNKNOWN, "SM-SCHEMA-UNKNOWN", "Station " + station.name() + " has no schema");
        }
        return forms.ofStation(admin.get(station.schema()), request.rights());
    }
}
