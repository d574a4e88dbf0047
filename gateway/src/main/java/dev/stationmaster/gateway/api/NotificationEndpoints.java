package dev.stationmaster.gateway.api;

import static dev.stationmaster.gateway.endpoint.Permission.Global.MANAGE;

import dev.stationmaster.gateway.contract.DoneView;
import dev.stationmaster.gateway.contract.NotificationRequest;
import dev.stationmaster.gateway.contract.NotificationsView;
import dev.stationmaster.gateway.endpoint.ApiEndpoint;
import dev.stationmaster.gateway.endpoint.AuditEvent;

/// Webhooks.
public final class NotificationEndpoints {

    public static final ApiEndpoint<Void, NotificationsView> LIST = ApiEndpoint.get(
                    "/api/console/notifications", MANAGE)
            .summary("List webhooks and their delivery status")
            .returns(NotificationsView.class);

    public static final ApiEndpoint<NotificationRequest, NotificationsView.Target> SAVE = ApiEndpoint.post(
                    "/api/console/notifications",
                    MANAGE,
                    AuditEvent.of("notification-set", "Saved webhook {name}", "name"))
            .summary("Create a webhook, or update the one with this name")
            .accepts(NotificationRequest.class)
            .returns(NotificationsView.Target.class)
            .errors(400, 406);

    public static final ApiEndpoint<Void, DoneView> DELETE = ApiEndpoint.delete(
                    "/api/console/notifications/{name}",
                    MANAGE,
                    AuditEvent.of("notification-remove", "Deleted webhook {name}", "name"))
            .summary("Delete a webhook")
            .returns(DoneView.class)
            .errors(404);

    public static final ApiEndpoint<Void, NotificationsView.Tried> TEST = ApiEndpoint.post(
                    "/api/console/notifications/{name}/test",
                    MANAGE,
                    AuditEvent.of("notification-test", "Sent a test notification to {name}", "name"))
            .summary("Send a test notification to a webhook and return its response")
            .returns(NotificationsView.Tried.class)
            .errors(404);

    private NotificationEndpoints() {}
}
