package dev.stationmaster.gateway.api;

import static dev.stationmaster.gateway.endpoint.Permission.Global.AUTHENTICATED;
import static dev.stationmaster.gateway.endpoint.Permission.Global.MANAGE;

import dev.stationmaster.gateway.compat.AnswerForms;
import dev.stationmaster.gateway.compat.ClusterConfigForm;
import dev.stationmaster.gateway.compat.RequestForms;
import dev.stationmaster.gateway.endpoint.ApiEndpoint;
import dev.stationmaster.gateway.endpoint.AuditEvent;

/// Cluster-wide settings in the Memphis.dev API.
public final class SettingsEndpoints {
    public static final ApiEndpoint<Void, ClusterConfigForm> GET_CONFIG = ApiEndpoint.get(
                    "/api/configurations/getClusterConfig", MANAGE)
            .summary("Get the cluster configuration")
            .returns(ClusterConfigForm.class);

    public static final ApiEndpoint<ClusterConfigForm, ClusterConfigForm> SET_CONFIG = ApiEndpoint.put(
                    "/api/configurations/editClusterConfig",
                    MANAGE,
                    AuditEvent.of(
                            "cluster-config",
                            "Updated the cluster configuration: dead letters {dls_retention} h, logs {logs_retention} d,"
                                    + " disconnected clients {gc_producer_consumer_retention_hours} h",
                            ""))
            .summary("Replace the cluster configuration; `max_msg_size_mb` cannot be changed")
            .accepts(ClusterConfigForm.class)
            .returns(ClusterConfigForm.class)
            .errors(400, 406);

    public static final ApiEndpoint<RequestForms.Analytics, AnswerForms.Done> SET_ANALYTICS = ApiEndpoint.put(
                    "/api/usermgmt/editAnalytics",
                    MANAGE,
                    AuditEvent.of("cluster-analytics", "Set send_analytics to {send_analytics}", ""))
            .summary("Set `send_analytics` in login responses; the server itself sends no analytics")
            .accepts(RequestForms.Analytics.class)
            .returns(AnswerForms.Done.class)
            .errors(400);

    public static final ApiEndpoint<Void, AnswerForms.Logo> GET_LOGO = ApiEndpoint.get(
                    "/api/usermgmt/getCompanyLogo", AUTHENTICATED)
            .summary("Get the company logo")
            .returns(AnswerForms.Logo.class);

    public static final ApiEndpoint<RequestForms.LogoUpload, AnswerForms.Logo> SET_LOGO = ApiEndpoint.put(
                    "/api/usermgmt/editCompanyLogo", MANAGE, AuditEvent.of("logo-set", "Uploaded the company logo", ""))
            .summary("Upload the company logo")
            .accepts("multipart/form-data", RequestForms.LogoUpload.class)
            .returns(AnswerForms.Logo.class)
            .errors(406);

    public static final ApiEndpoint<Void, AnswerForms.Done> DELETE_LOGO = ApiEndpoint.delete(
                    "/api/usermgmt/removeCompanyLogo",
                    MANAGE,
                    AuditEvent.of("logo-remove", "Deleted the company logo", ""))
            .summary("Delete the company logo")
            .returns(AnswerForms.Done.class);

    private SettingsEndpoints() {}
}
