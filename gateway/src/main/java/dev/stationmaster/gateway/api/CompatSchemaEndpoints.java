package dev.stationmaster.gateway.api;

import static dev.stationmaster.gateway.endpoint.Permission.Global.AUTHENTICATED;
import static dev.stationmaster.gateway.endpoint.RequestField.body;
import static dev.stationmaster.gateway.endpoint.RequestField.bodyArray;
import static dev.stationmaster.gateway.endpoint.RequestField.query;

import dev.stationmaster.gateway.compat.AnswerForms;
import dev.stationmaster.gateway.compat.RequestForms;
import dev.stationmaster.gateway.compat.SchemaForm;
import dev.stationmaster.gateway.endpoint.ApiEndpoint;
import dev.stationmaster.gateway.endpoint.AuditEvent;
import dev.stationmaster.gateway.endpoint.Parameter;
import dev.stationmaster.gateway.endpoint.Permission.DeleteSchemas;
import dev.stationmaster.gateway.endpoint.Permission.Read;
import dev.stationmaster.gateway.endpoint.Permission.Write;

/// Schemas in the Memphis.dev API.
public final class CompatSchemaEndpoints {
    /// The status of a schema definition that does not parse.
    public static final int INVALID_SCHEMA = 555;

    public static final Parameter.Text SCHEMA = Parameter.text("schema_name");
    public static final Parameter.Text STATION = Parameter.text("station_name");

    public static final ApiEndpoint<RequestForms.CreateSchema, SchemaForm.Created> CREATE = ApiEndpoint.post(
                    "/api/schemas/createNewSchema",
                    new Write(body("name")),
                    AuditEvent.of("schema-edit", "Saved schema {name}", "name"))
            .summary("Create a schema")
            .accepts(RequestForms.CreateSchema.class)
            .returns(SchemaForm.Created.class)
            .errors(400, 406, INVALID_SCHEMA);

    public static final ApiEndpoint<Void, SchemaForm.Row[]> LIST = ApiEndpoint.get(
                    "/api/schemas/getAllSchemas", AUTHENTICATED)
            .summary("List schemas, newest first")
            .returns(SchemaForm.Row[].class);

    public static final ApiEndpoint<Void, SchemaForm> GET = ApiEndpoint.get(
                    "/api/schemas/getSchemaDetails", AUTHENTICATED)
            .summary("Get a schema with its versions")
            .parameters(SCHEMA)
            .returns(SchemaForm.class)
            .errors(406);

    public static final ApiEndpoint<RequestForms.CreateSchemaVersion, SchemaForm> CREATE_VERSION = ApiEndpoint.post(
                    "/api/schemas/createNewVersion",
                    new Write(body("schema_name")),
                    AuditEvent.of("schema-edit", "Saved schema {schema_name}", "schema_name"))
            .summary("Create a schema version without activating it")
            .accepts(RequestForms.CreateSchemaVersion.class)
            .returns(SchemaForm.class)
            .errors(400, 406, INVALID_SCHEMA);

    public static final ApiEndpoint<RequestForms.RollBackSchema, SchemaForm> ACTIVATE = ApiEndpoint.put(
                    "/api/schemas/rollBackVersion",
                    new Write(body("schema_name")),
                    AuditEvent.of(
                            "schema-activate",
                            "Activated version {version_number} of schema {schema_name}",
                            "schema_name"))
            .summary("Activate a newer or older schema version")
            .accepts(RequestForms.RollBackSchema.class)
            .returns(SchemaForm.class)
            .errors(400, 406);

    public static final ApiEndpoint<RequestForms.ValidateSchema, SchemaForm.Valid> VALIDATE = ApiEndpoint.post(
                    "/api/schemas/validateSchema", AUTHENTICATED, AuditEvent.NONE)
            .summary("Validate a schema definition")
            .accepts(RequestForms.ValidateSchema.class)
            .returns(SchemaForm.Valid.class)
            .errors(400, INVALID_SCHEMA);

    public static final ApiEndpoint<RequestForms.RemoveSchemas, AnswerForms.Done> DELETE = ApiEndpoint.delete(
                    "/api/schemas/removeSchema",
                    new DeleteSchemas(bodyArray("schema_names")),
                    AuditEvent.of("schema-remove", "Deleted schema {schema_names}", "schema_names"))
            .summary("Detach schemas from their stations and delete them")
            .accepts(RequestForms.RemoveSchemas.class)
            .returns(AnswerForms.Done.class)
            .errors(400, 406);

    public static final ApiEndpoint<RequestForms.UseSchema, SchemaForm.Attached> ATTACH = ApiEndpoint.post(
                    "/api/stations/useSchema",
                    new Write(bodyArray("station_names")),
                    AuditEvent.ofStation(
                            "station-schema",
                            "Attached schema {schema_name} to station {station_names}",
                            "station_names"))
            .summary("Attach a schema to stations")
            .accepts(RequestForms.UseSchema.class)
            .returns(SchemaForm.Attached.class)
            .errors(400, 406);

    public static final ApiEndpoint<RequestForms.OfStation, AnswerForms.Done> DETACH = ApiEndpoint.delete(
                    "/api/stations/removeSchemaFromStation",
                    new Write(body("station_name")),
                    AuditEvent.ofStation(
                            "station-schema", "Detached the schema from station {station_name}", "station_name"))
            .summary("Detach the schema from a station")
            .accepts(RequestForms.OfStation.class)
            .returns(AnswerForms.Done.class)
            .errors(400, 406);

    public static final ApiEndpoint<Void, SchemaForm> GET_OF_STATION = ApiEndpoint.get(
                    "/api/stations/getUpdatesForSchemaByStation", new Read(query("station_name")))
            .summary("Get the schema of a station and its active version")
            .parameters(STATION)
            .returns(SchemaForm.class)
            .errors(406);

    private CompatSchemaEndpoints() {}
}
