package dev.stationmaster.gateway.api;

import static dev.stationmaster.gateway.endpoint.Permission.Global.AUTHENTICATED;
import static dev.stationmaster.gateway.endpoint.Permission.Global.MANAGE;

import dev.stationmaster.engine.contract.MqttSessionDetails;
import dev.stationmaster.engine.contract.MqttSessionRequests;
import dev.stationmaster.gateway.contract.MqttSessionNamesView;
import dev.stationmaster.gateway.contract.MqttSessionsView;
import dev.stationmaster.gateway.endpoint.ApiEndpoint;
import dev.stationmaster.gateway.endpoint.AuditEvent;
import dev.stationmaster.gateway.endpoint.Parameter;
import java.util.stream.Stream;

/// The stored MQTT sessions. A client ID can be any text, so it is never a part of the path.
public final class MqttSessionEndpoints {
    public static final int LIMIT_MAX = 1_000;

    public static final Parameter.Text FILTER = Parameter.text("filter")
            .means(
                    "Words that must all occur in the client ID or the user, or be the group's name; `is:online` and `is:offline` select by state");
    public static final Parameter.Text SORT = Parameter.oneOf(
                    "sort",
                    Stream.of(MqttSessionsView.Order.values())
                            .map(MqttSessionsView.Order::id)
                            .toArray(String[]::new))
            .or(MqttSessionsView.Order.ID.id());
    public static final Parameter.Whole OFFSET =
            Parameter.count("offset").or(0).means("Number of sessions or filters to skip");
    public static final Parameter.Whole LIMIT =
            Parameter.whole("limit", 1, LIMIT_MAX).or(100).means("Maximum number of sessions or filters");
    public static final Parameter.Text CLIENT_ID =
            Parameter.text("clientId").required().means("Client ID, exactly as the client sent it");
    public static final Parameter.Text FILTER_TEXT =
            Parameter.text("filter").means("List only the topic filters that contain this text");
    public static final Parameter.Text KNOWN = Parameter.text("known").means("`version` of the previous response");

    public static final ApiEndpoint<Void, MqttSessionsView> LIST = ApiEndpoint.get("/api/console/mqtt/sessions", MANAGE)
            .summary("List the persistent MQTT sessions, and the clean ones that have a will")
            .parameters(FILTER, SORT, OFFSET, LIMIT)
            .returns(MqttSessionsView.class)
            .errors(400);

    public static final ApiEndpoint<Void, MqttSessionDetails> GET = ApiEndpoint.get("/api/console/mqtt/session", MANAGE)
            .summary("Get an MQTT session with its backlog, its will and a page of its topic filters")
            .parameters(CLIENT_ID, FILTER_TEXT, OFFSET, LIMIT)
            .returns(MqttSessionDetails.class)
            .errors(400, 404);

    public static final ApiEndpoint<MqttSessionRequests.Target, MqttSessionRequests.Deleted> DELETE = ApiEndpoint.post(
                    "/api/console/mqtt/sessions/delete",
                    MANAGE,
                    AuditEvent.of("session-delete", "Deleted MQTT session '{clientId}'", "clientId"))
            .summary("Delete an MQTT session with its backlog, and disconnect its client")
            .accepts(MqttSessionRequests.Target.class)
            .returns(MqttSessionRequests.Deleted.class)
            .errors(400, 404, 406);

    public static final ApiEndpoint<Void, MqttSessionNamesView> NAMES = ApiEndpoint.get(
                    "/api/console/mqtt/session-names", AUTHENTICATED)
            .summary("List the client IDs of MQTT sessions by the names of their consumer groups")
            .parameters(KNOWN)
            .returns(MqttSessionNamesView.class);

    private MqttSessionEndpoints() {}
}
