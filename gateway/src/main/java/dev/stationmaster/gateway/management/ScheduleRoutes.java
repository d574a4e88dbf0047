package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.api.ScheduleEndpoints;
import dev.stationmaster.gateway.contract.DoneView;
import dev.stationmaster.gateway.contract.MessagePlace;
import dev.stationmaster.gateway.message.ScheduleAdmin;
import dev.stationmaster.gateway.message.SchedulesQuery;

/// Serves [ScheduleEndpoints].
public final class ScheduleRoutes {
    private final SchedulesQuery schedules;
    private final ScheduleAdmin admin;

    public ScheduleRoutes(SchedulesQuery schedules, ScheduleAdmin admin) {
        this.schedules = schedules;
        this.admin = admin;
    }

    public void addTo(ApiRouter router) {
        router.add(
                ScheduleEndpoints.LIST,
                request -> schedules.page(
                        request.pathValue("name"),
                        ScheduleEndpoints.OFFSET.countOf(request),
                        ScheduleEndpoints.LIMIT.countOf(request)));
        router.add(ScheduleEndpoints.GET, request -> admin.message(request.pathValue("name"), place(request)));
        router.add(ScheduleEndpoints.SEND, request -> admin.sendNow(request.pathValue("name"), place(request)));
        router.add(ScheduleEndpoints.CANCEL, request -> {
            admin.cancel(request.pathValue("name"), place(request));
            return DoneView.OK;
        });
    }

    private static MessagePlace place(ApiRequest<Void> request) {
        return new MessagePlace(ScheduleEndpoints.PARTITION.countOf(request), ScheduleEndpoints.SEQUENCE.of(request));
    }
}
