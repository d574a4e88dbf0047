package dev.stationmaster.gateway.api;

import static dev.stationmaster.gateway.endpoint.RequestField.path;

import dev.stationmaster.gateway.contract.DoneView;
import dev.stationmaster.gateway.contract.MessagesView;
import dev.stationmaster.gateway.contract.SchedulesView;
import dev.stationmaster.gateway.endpoint.ApiEndpoint;
import dev.stationmaster.gateway.endpoint.AuditEvent;
import dev.stationmaster.gateway.endpoint.Parameter;
import dev.stationmaster.gateway.endpoint.Permission.Read;
import dev.stationmaster.gateway.endpoint.Permission.Write;

/// The pending schedules of a station.
public final class ScheduleEndpoints {
    public static final Parameter.Whole OFFSET = Parameter.whole("offset", 0, SchedulesView.DEPTH_MAX - 1)
            .or(0)
            .means("Number of schedules to skip. Only the first 10,000 can be listed");
    public static final Parameter.Whole LIMIT =
            Parameter.whole("limit", 1, SchedulesView.LIMIT_MAX).or(100).means("Maximum number of schedules");
    public static final Parameter.Whole PARTITION = Parameter.whole("partition", 1, Integer.MAX_VALUE);
    public static final Parameter.Whole SEQUENCE = Parameter.whole("sequence", 1, Long.MAX_VALUE);

    private static final String ONE = "/api/console/stations/{name}/schedules/{partition}/{sequence}";

    public static final ApiEndpoint<Void, SchedulesView> LIST = ApiEndpoint.get(
                    "/api/console/stations/{name}/schedules", new Read(path("name")))
            .summary("List the pending schedules of all partitions by their next time")
            .parameters(OFFSET, LIMIT)
            .returns(SchedulesView.class)
            .errors(400, 404);

    public static final ApiEndpoint<Void, MessagesView.Message> GET = ApiEndpoint.get(ONE, new Read(path("name")))
            .summary("Get the message of a pending schedule")
            .parameters(PARTITION, SEQUENCE)
            .returns(MessagesView.Message.class)
            .errors(400, 404, 406);

    public static final ApiEndpoint<Void, DoneView> CANCEL = ApiEndpoint.delete(
                    ONE,
                    new Write(path("name")),
                    AuditEvent.ofStation(
                            "schedule-cancel", "Canceled schedule {partition}/{sequence} of station {name}", "name"))
            .summary("Cancel a pending schedule")
            .parameters(PARTITION, SEQUENCE)
            .returns(DoneView.class)
            .errors(400, 404, 406);

    public static final ApiEndpoint<Void, SchedulesView.Sent> SEND = ApiEndpoint.post(
                    ONE + "/send",
                    new Write(path("name")),
                    AuditEvent.ofStation(
                            "schedule-send",
                            "Sent schedule {partition}/{sequence} of station {name} ahead of time",
                            "name"))
            .summary("Publish the message of a pending schedule now; a repeating schedule keeps its next time")
            .parameters(PARTITION, SEQUENCE)
            .returns(SchedulesView.Sent.class)
            .errors(400, 404, 406);

    private ScheduleEndpoints() {}
}
