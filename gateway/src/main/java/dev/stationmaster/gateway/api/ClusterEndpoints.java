package dev.stationmaster.gateway.api;

import static dev.stationmaster.gateway.endpoint.Permission.Global.AUTHENTICATED;
import static dev.stationmaster.gateway.endpoint.Permission.Global.MANAGE;
import static dev.stationmaster.gateway.endpoint.Permission.Global.PUBLIC;

import dev.stationmaster.gateway.contract.ClusterView;
import dev.stationmaster.gateway.contract.ConnectView;
import dev.stationmaster.gateway.contract.DoneView;
import dev.stationmaster.gateway.contract.ReplacementPreview;
import dev.stationmaster.gateway.endpoint.ApiEndpoint;
import dev.stationmaster.gateway.endpoint.AuditEvent;
import dev.stationmaster.gateway.endpoint.Parameter;

/// The cluster, its nodes and its events, and the description of this API.
public final class ClusterEndpoints {
    public static final Parameter.Text DETAIL = Parameter.oneOf("detail", "whole", "brief")
            .or("whole")
            .means("With `brief`, `groups`, `partitions` and `events` are empty");
    public static final Parameter.Whole NODE = Parameter.count("node");
    public static final Parameter.Text NODE_ACTION =
            Parameter.oneOf("action", "kill", "stop", "start", "replace", "restart", "step-down");
    public static final Parameter.Text AFTER =
            Parameter.text("after").means("Alternative to Last-Event-ID for clients that cannot set headers");

    public static final ApiEndpoint<Void, ClusterView> GET = ApiEndpoint.get("/api/console/cluster", AUTHENTICATED)
            .summary("Get the cluster status")
            .parameters(DETAIL)
            .returns(ClusterView.class);

    public static final ApiEndpoint<Void, DoneView> CHANGE_NODE = ApiEndpoint.post(
                    "/api/console/nodes/{node}/{action}",
                    MANAGE,
                    AuditEvent.of("node-{action}", "Node {node}: {action}", "node"))
            .summary("Stop, kill, start or restart a node, replace its disk, or transfer its leaderships")
            .parameters(NODE, NODE_ACTION)
            .returns(DoneView.class)
            .errors(400, 404, 406, 501);

    public static final ApiEndpoint<Void, ReplacementPreview> PREVIEW_REPLACEMENT = ApiEndpoint.get(
                    "/api/console/nodes/{node}/replacement", MANAGE)
            .summary("Preview what would be lost by replacing the disk of a node")
            .parameters(NODE)
            .returns(ReplacementPreview.class)
            .errors(400, 406, 501);

    public static final ApiEndpoint<Void, ConnectView> GET_CONNECTION = ApiEndpoint.get(
                    "/api/console/connect", AUTHENTICATED)
            .summary("Get the connection details for clients")
            .returns(ConnectView.class);

    public static final ApiEndpoint<Void, Void> STREAM_EVENTS = ApiEndpoint.get("/api/console/events", AUTHENTICATED)
            .summary("Stream cluster events as server-sent events")
            .parameters(Parameter.header("Last-Event-ID", "ID of the last event received"), AFTER)
            .produces("text/event-stream")
            .errors(400);

    public static final ApiEndpoint<Void, Object> GET_OPENAPI = ApiEndpoint.get("/openapi.json", PUBLIC)
            .summary("Get this OpenAPI 3.1 document")
            .returns(Object.class);

    private ClusterEndpoints() {}
}
