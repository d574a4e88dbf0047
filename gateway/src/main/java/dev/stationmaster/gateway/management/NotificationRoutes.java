package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.api.NotificationEndpoints;
import dev.stationmaster.gateway.contract.DoneView;
import dev.stationmaster.gateway.contract.NotificationRequest;
import dev.stationmaster.gateway.contract.NotificationsView;
import dev.stationmaster.gateway.notify.Notifier;

/// `/api/console/notifications`: who is told elsewhere of what needs somebody.
public final class NotificationRoutes {
    private final Notifier notifier;

    public NotificationRoutes(Notifier notifier) {
        this.notifier = notifier;
    }

    public void addTo(ApiRouter router) {
        router.add(NotificationEndpoints.LIST, _ -> notifier.list());
        router.add(NotificationEndpoints.SAVE, this::put);
        router.add(NotificationEndpoints.DELETE, this::remove);
        router.add(NotificationEndpoints.TEST, request -> notifier.test(request.pathValue("name")));
    }

    private NotificationsView.Target put(ApiRequest<NotificationRequest> request) {
        return notifier.put(request.body());
    }

    private DoneView remove(ApiRequest<Void> request) {
        notifier.remove(request.pathValue("name"));
        return DoneView.OK;
    }
}
