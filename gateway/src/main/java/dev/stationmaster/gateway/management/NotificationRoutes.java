package dev.stationmaster.gateway.management;

import static dev.stationmaster.gateway.management.ConsoleRoutes.json;

import dev.stationmaster.gateway.contract.DoneView;
import dev.stationmaster.gateway.contract.NotificationRequest;
import dev.stationmaster.gateway.contract.NotificationsView;
import dev.stationmaster.gateway.http.Request;
import dev.stationmaster.gateway.http.Response;
import dev.stationmaster.gateway.http.Route;
import dev.stationmaster.gateway.http.Router;
import dev.stationmaster.gateway.notify.Notifier;

/// `/api/console/notifications`: who is told elsewhere of what needs somebody.
public final class NotificationRoutes {
    private final Notifier notifier;

    public NotificationRoutes(Notifier notifier) {
        this.notifier = notifier;
    }

    public void addTo(Router router) {
        router.add(Route.get("/api/console/notifications", _ -> json(notifier.list()))
                        .says("List webhooks and their delivery status")
                        .answers(NotificationsView.class))
                .add(Route.post("/api/console/notifications", this::put)
                        .says("Create a webhook, or update the one with this name")
                        .takes(NotificationRequest.class)
                        .answers(NotificationsView.Target.class)
                        .refuses(400, 406))
                .add(Route.delete("/api/console/notifications/{name}", this::remove)
                        .says("Delete a webhook")
                        .answers(DoneView.class)
                        .refuses(404))
                .add(Route.post(
                                "/api/console/notifications/{name}/test",
                                request -> json(notifier.test(request.pathValue("name"))))
                        .says("Send a test notification to a webhook and return its response")
                        .answers(NotificationsView.Tried.class)
                        .refuses(404));
    }

    private Response put(Request request) {
        return json(notifier.put(Bodies.read(request, NotificationRequest.class)));
    }

    private Response remove(Request request) {
        notifier.remove(request.pathValue("name"));
        return json(DoneView.OK);
    }
}
