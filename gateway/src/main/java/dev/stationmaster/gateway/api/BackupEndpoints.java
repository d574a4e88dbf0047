package dev.stationmaster.gateway.api;

import static dev.stationmaster.gateway.endpoint.Permission.Global.MANAGE;
import static dev.stationmaster.gateway.endpoint.Permission.Global.ROOT;

import dev.stationmaster.gateway.contract.BackupRequest;
import dev.stationmaster.gateway.contract.ClusterDefinitions;
import dev.stationmaster.gateway.contract.DefinitionsRequest;
import dev.stationmaster.gateway.contract.RestoreOptions;
import dev.stationmaster.gateway.contract.RestorePlan;
import dev.stationmaster.gateway.contract.RestoreRequest;
import dev.stationmaster.gateway.endpoint.ApiEndpoint;
import dev.stationmaster.gateway.endpoint.AuditEvent;
import dev.stationmaster.gateway.endpoint.Parameter;

/// Backup, restore and definitions.
public final class BackupEndpoints {

    public static final String ARCHIVE = "application/octet-stream";
    public static final String JSON_LINES = "application/x-ndjson";

    public static final Parameter.Text STATIONS =
            Parameter.text("stations").means("Space-separated stations to restore; the default is the whole backup");

    public static final Parameter.Whole REPLICAS = Parameter.whole("replicas", 0, 5)
            .or(0)
            .means("Replicas of every station and stream; 0 keeps their own, as far as the cluster has nodes");

    public static final Parameter.Text NAME =
            Parameter.text("as").means("A new name for the one selected station or stream");
    public static final Parameter.Whole RETENTION = Parameter.whole(
                    "retentionSeconds", 0, RestoreOptions.RETENTION_SECONDS_MAX)
            .or(0)
            .means("The least retention of the stations and streams that expire by age; 0 keeps their own");
    public static final Parameter.Text ONLY = Parameter.text("only")
            .means(
                    "Space-separated kinds to restore beside the existing stations: dead-letters, schemas, settings, users, webhooks");
    public static final Parameter.Text PARTIAL = Parameter.oneOf("partial", "true", "false")
            .means("Whether to leave out and name what cannot be copied, instead of failing");

    public static final ApiEndpoint<BackupRequest, Void> BACK_UP = ApiEndpoint.post(
                    "/api/console/backup",
                    ROOT,
                    AuditEvent.of("backup-start", "Started a backup{stations? of station %s}", "stations"))
            .summary("Download a backup of the cluster or of some stations")
            .parameters(PARTIAL)
            .accepts(BackupRequest.class)
            .produces(ARCHIVE)
            .errors(400, 404);

    public static final ApiEndpoint<RestoreRequest, RestorePlan> PLAN_RESTORE = ApiEndpoint.post(
                    "/api/console/restore/plan", ROOT, AuditEvent.NONE)
            .summary("Report the conflicts and adaptations of a restore, and change nothing")
            .parameters(NAME, RETENTION, ONLY)
            .accepts(RestoreRequest.class)
            .returns(RestorePlan.class)
            .errors(400, 404, 406);

    public static final ApiEndpoint<String, Void> RESTORE = ApiEndpoint.post(
                    "/api/console/restore", ROOT, AuditEvent.of("restore-start", "Started a restore", ""))
            .summary("Upload a backup, verify it and restore it; the response reports progress, one object per line")
            .parameters(STATIONS, REPLICAS, NAME, RETENTION, ONLY)
            .accepts(ARCHIVE, String.class)
            .produces(JSON_LINES)
            .errors(400, 404, 406, 409);

    public static final ApiEndpoint<Void, ClusterDefinitions> EXPORT_DEFINITIONS = ApiEndpoint.get(
                    "/api/console/definitions", MANAGE)
            .summary(
                    "Export the stations, streams, buckets, AMQP topology, schemas and users, without messages and secrets")
            .returns(ClusterDefinitions.class);

    public static final ApiEndpoint<DefinitionsRequest, DefinitionsRequest.Changes> APPLY_DEFINITIONS =
            ApiEndpoint.post(
                            "/api/console/definitions",
                            MANAGE,
                            AuditEvent.of(
                                            "definitions-apply",
                                            "Applied definitions{allowShortPasswords?, allowing short passwords}",
                                            "")
                                    .unless("dryRun"))
                    .summary("Create and update what the definitions, or those of RabbitMQ, list")
                    .accepts(DefinitionsRequest.class)
                    .returns(DefinitionsRequest.Changes.class)
                    .errors(400, 406);

    private BackupEndpoints() {}
}
