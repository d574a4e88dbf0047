package dev.stationmaster.gateway.api;

import static dev.stationmaster.gateway.endpoint.Permission.Global.AUTHENTICATED;
import static dev.stationmaster.gateway.endpoint.RequestField.body;
import static dev.stationmaster.gateway.endpoint.RequestField.path;

import dev.stationmaster.gateway.contract.DoneView;
import dev.stationmaster.gateway.contract.PayloadFields;
import dev.stationmaster.gateway.contract.SchemaActivation;
import dev.stationmaster.gateway.contract.SchemaHistoryView;
import dev.stationmaster.gateway.contract.SchemaRequest;
import dev.stationmaster.gateway.contract.SchemaTrial;
import dev.stationmaster.gateway.contract.SchemaView;
import dev.stationmaster.gateway.contract.SchemasView;
import dev.stationmaster.gateway.contract.StationSchema;
import dev.stationmaster.gateway.endpoint.ApiEndpoint;
import dev.stationmaster.gateway.endpoint.AuditEvent;
import dev.stationmaster.gateway.endpoint.Permission.DeleteSchemas;
import dev.stationmaster.gateway.endpoint.Permission.Read;
import dev.stationmaster.gateway.endpoint.Permission.ReadIfNamed;
import dev.stationmaster.gateway.endpoint.Permission.Write;

/// Schemas, and their use by stations.
public final class SchemaEndpoints {

    public static final ApiEndpoint<Void, SchemasView> LIST = ApiEndpoint.get("/api/console/schemas", AUTHENTICATED)
            .summary("List schemas and the stations they are attached to")
            .returns(SchemasView.class);

    public static final ApiEndpoint<SchemaRequest, SchemaRequest.Answer> SAVE = ApiEndpoint.post(
                    "/api/console/schemas",
                    new Write(body("name")),
                    AuditEvent.of("schema-edit", "Saved schema {name}", "name").unless("dryRun"))
            .summary("Create a schema or a new version; a dry run reports errors and changes")
            .accepts(SchemaRequest.class)
            .returns(SchemaRequest.Answer.class)
            .errors(400, 406, 409);

    public static final ApiEndpoint<Void, SchemaView> GET = ApiEndpoint.get(
                    "/api/console/schemas/{name}", AUTHENTICATED)
            .summary("Get a schema with its versions and the changes in each")
            .returns(SchemaView.class)
            .errors(404);

    public static final ApiEndpoint<Void, DoneView> DELETE = ApiEndpoint.delete(
                    "/api/console/schemas/{name}",
                    new DeleteSchemas(path("name")),
                    AuditEvent.of("schema-remove", "Deleted schema {name}", "name"))
            .summary("Delete a schema that is not attached to any station")
            .returns(DoneView.class)
            .errors(404, 406);

    public static final ApiEndpoint<SchemaActivation, SchemaActivation.Done> ACTIVATE = ApiEndpoint.post(
                    "/api/console/schemas/{name}/activate",
                    new Write(path("name")),
                    AuditEvent.of("schema-activate", "Activated version {version} of schema {name}", "name"))
            .summary("Activate a schema version, including for connected clients")
            .accepts(SchemaActivation.class)
            .returns(SchemaActivation.Done.class)
            .errors(400, 404, 406);

    public static final ApiEndpoint<SchemaTrial.Request, SchemaTrial> VALIDATE_MESSAGES = ApiEndpoint.post(
                    "/api/console/schemas/{name}/try", new ReadIfNamed(body("station")), AuditEvent.NONE)
            .summary("Validate messages against a schema version")
            .accepts(SchemaTrial.Request.class)
            .returns(SchemaTrial.class)
            .errors(400, 404, 406);

    public static final ApiEndpoint<Void, SchemaHistoryView> GET_HISTORY = ApiEndpoint.get(
                    "/api/console/stations/{name}/schema", new Read(path("name")))
            .summary("Get the schema history of a station by sequence")
            .returns(SchemaHistoryView.class)
            .errors(404);

    public static final ApiEndpoint<PayloadFields.Request, PayloadFields> DECODE = ApiEndpoint.post(
                    "/api/console/stations/{name}/fields", new Read(path("name")), AuditEvent.NONE)
            .summary("Decode a payload with a schema version or an inline schema definition")
            .accepts(PayloadFields.Request.class)
            .returns(PayloadFields.class)
            .errors(400, 404, 406);

    public static final ApiEndpoint<StationSchema, DoneView> ATTACH = ApiEndpoint.post(
                    "/api/console/stations/{name}/schema",
                    new Write(path("name")),
                    AuditEvent.ofStation("station-schema", "Set the schema of station {name} to '{schema}'", "name"))
            .summary("Attach or detach the schema of a station, or set whether the brokers enforce it")
            .accepts(StationSchema.class)
            .returns(DoneView.class)
            .errors(400, 404, 406);

    private SchemaEndpoints() {}
}
