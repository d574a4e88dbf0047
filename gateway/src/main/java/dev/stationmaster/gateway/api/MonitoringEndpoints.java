package dev.stationmaster.gateway.api;

import static dev.stationmaster.gateway.endpoint.Permission.Global.AUTHENTICATED;
import static dev.stationmaster.gateway.endpoint.Permission.Global.MANAGE;
import static dev.stationmaster.gateway.endpoint.Permission.Global.PUBLIC;
import static dev.stationmaster.gateway.endpoint.Permission.Global.READ_ALL;
import static dev.stationmaster.gateway.endpoint.RequestField.query;

import dev.stationmaster.gateway.compat.AnswerForms;
import dev.stationmaster.gateway.compat.LogsForm;
import dev.stationmaster.gateway.compat.MainOverview;
import dev.stationmaster.gateway.compat.OverviewForm;
import dev.stationmaster.gateway.compat.TaskForm;
import dev.stationmaster.gateway.endpoint.ApiEndpoint;
import dev.stationmaster.gateway.endpoint.Parameter;
import dev.stationmaster.gateway.endpoint.Permission.Read;

/// Monitoring in the Memphis.dev API.
public final class MonitoringEndpoints {
    public static final Parameter.Text LOG_TYPE = Parameter.text("log_type")
            .means(
                    "`err`, `warn`, `info`, `external` (all three) or `sys` (debug output); any other value disables both filters");
    public static final Parameter.Text LOG_SOURCE =
            Parameter.text("log_source").or("empty").means("A node name, `rest-gateway`, or `empty` for all");
    public static final Parameter.Text LOG_START = Parameter.text("start_index")
            .or("-1")
            .means("Highest `message_seq` to return; -1 or a non-numeric value selects the latest entries");
    public static final Parameter.Text STATION = Parameter.text("station_name").required();
    public static final Parameter.Text PARTITION = Parameter.text("partition_number")
            .or("-1")
            .means("Partition number; -1 or a non-numeric value selects all partitions");

    public static final ApiEndpoint<Void, TaskForm.All> LIST_TASKS = ApiEndpoint.get(
                    "/api/asyncTasks/getAsyncTasks", READ_ALL)
            .summary("List running and recently finished jobs")
            .returns(TaskForm.All.class);

    public static final ApiEndpoint<Void, AnswerForms.Message> GET_STATUS = ApiEndpoint.get("/api/status", PUBLIC)
            .summary("Check that the gateway is running")
            .returns(AnswerForms.Message.class);

    public static final ApiEndpoint<Void, AnswerForms.ClusterInfo> GET_CLUSTER_INFO = ApiEndpoint.get(
                    "/api/monitoring/getClusterInfo", PUBLIC)
            .summary("Get the API level and the product version")
            .returns(AnswerForms.ClusterInfo.class);

    public static final ApiEndpoint<Void, MainOverview> GET_OVERVIEW = ApiEndpoint.get(
                    "/api/monitoring/getMainOverviewData", READ_ALL)
            .summary("Get the cluster overview")
            .returns(MainOverview.class);

    public static final ApiEndpoint<Void, OverviewForm> GET_STATION_OVERVIEW = ApiEndpoint.get(
                    "/api/monitoring/getStationOverviewData", new Read(query("station_name")))
            .summary("Get the clients, messages and dead letters of a station")
            .parameters(STATION, PARTITION)
            .returns(OverviewForm.class)
            .errors(400, 406);

    public static final ApiEndpoint<Void, AnswerForms.AvailableReplicas> GET_AVAILABLE_REPLICAS = ApiEndpoint.get(
                    "/api/monitoring/getAvailableReplicas", AUTHENTICATED)
            .summary("Get the maximum number of replicas for a station")
            .returns(AnswerForms.AvailableReplicas.class);

    public static final ApiEndpoint<Void, LogsForm> LIST_LOGS = ApiEndpoint.get("/api/monitoring/getSystemLogs", MANAGE)
            .summary("List up to 100 log entries of the nodes and the gateway, newest first")
            .parameters(LOG_TYPE, LOG_SOURCE, LOG_START)
            .returns(LogsForm.class);

    public static final ApiEndpoint<Void, Void> DOWNLOAD_LOGS = ApiEndpoint.get(
                    "/api/monitoring/downloadSystemLogs", MANAGE)
            .summary("Download the logs of the nodes and the gateway, oldest first")
            .produces("text/plain");

    private MonitoringEndpoints() {}
}
