package dev.stationmaster.gateway.api;

import static dev.stationmaster.gateway.endpoint.Permission.Global.AUTHENTICATED;

import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.DoneView;
import dev.stationmaster.gateway.endpoint.ApiEndpoint;
import dev.stationmaster.gateway.endpoint.AuditEvent;
import dev.stationmaster.gateway.endpoint.Parameter;
import dev.stationmaster.gateway.endpoint.Permission;
import dev.stationmaster.gateway.endpoint.RequestField;

/// The problems that need attention.
public final class AttentionEndpoints {
    public static final int LIMIT_MAX = 10_000;
    public static final Parameter.Whole LIMIT =
            Parameter.whole("limit", 1, LIMIT_MAX).or(3).means("Maximum number of items of each kind");

    public static final ApiEndpoint<Void, AttentionView> LIST = ApiEndpoint.get("/api/console/attention", AUTHENTICATED)
            .summary("List the problems that need attention, the worst first")
            .parameters(LIMIT)
            .returns(AttentionView.class)
            .errors(400);

    public static final ApiEndpoint<AttentionView.Dismissal, DoneView> DISMISS = ApiEndpoint.post(
                    "/api/console/attention/dismiss",
                    new Permission.Write(RequestField.body("station")),
                    AuditEvent.of(
                            "attention-dismiss",
                            "Dismissed the {kind} warning{station? of station %s}{exchange? of exchange %s}"
                                    + "{subject? for '%s'}",
                            "station"))
            .summary("Hide a problem from all users until it occurs again; does nothing if it is not listed")
            .accepts(AttentionView.Dismissal.class)
            .returns(DoneView.class)
            .errors(400);

    public static final ApiEndpoint<AttentionView.Expected, DoneView> EXPECT = ApiEndpoint.post(
                    "/api/console/attention/expected",
                    new Permission.Write(RequestField.body("station")),
                    AuditEvent.of("attention-expect", "Marked {kind} as expected for '{subject}'", "station"))
            .summary("Keep one kind of problem of one subject off the list and out of notifications")
            .accepts(AttentionView.Expected.class)
            .returns(DoneView.class)
            .errors(400);

    public static final ApiEndpoint<AttentionView.Expected, DoneView> REMOVE_MARK = ApiEndpoint.post(
                    "/api/console/attention/expected/remove",
                    new Permission.Write(RequestField.body("station")),
                    AuditEvent.of(
                            "attention-unmark", "Removed the mark of {kind} as expected for '{subject}'", "station"))
            .summary("List a problem that was marked as expected again; does nothing if it has no mark")
            .accepts(AttentionView.Expected.class)
            .returns(DoneView.class)
            .errors(400);

    private AttentionEndpoints() {}
}
