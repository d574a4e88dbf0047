package dev.stationmaster.gateway.api;

import static dev.stationmaster.gateway.endpoint.Permission.Global.AUTHENTICATED;
import static dev.stationmaster.gateway.endpoint.Permission.Global.MANAGE;

import dev.stationmaster.gateway.contract.MovesView;
import dev.stationmaster.gateway.contract.RebalanceOptions;
import dev.stationmaster.gateway.contract.ScaleChange;
import dev.stationmaster.gateway.contract.ScalePlan;
import dev.stationmaster.gateway.contract.ScaleView;
import dev.stationmaster.gateway.endpoint.ApiEndpoint;
import dev.stationmaster.gateway.endpoint.AuditEvent;
import dev.stationmaster.gateway.endpoint.Parameter;

/// The number of nodes, and moves of partitions between them.
public final class ScaleEndpoints {
    public static final ApiEndpoint<Void, ScaleView> GET = ApiEndpoint.get("/api/console/scale", AUTHENTICATED)
            .summary("Get the number of nodes and the progress of scaling")
            .returns(ScaleView.class);

    public static final ApiEndpoint<ScaleChange, ScalePlan> SCALE = ApiEndpoint.post(
                    "/api/console/scale",
                    MANAGE,
                    AuditEvent.of("cluster-scale", "Started scaling the cluster to {nodes} nodes", "")
                            .unless("dryRun"))
            .summary("Start changing the number of nodes, or preview what would move")
            .accepts(ScaleChange.class)
            .returns(ScalePlan.class)
            .errors(400, 406, 501);

    public static final Parameter.Text FAILED = Parameter.oneOf("failed", "true", "false")
            .means("Whether to list abandoned moves too, with their problems");

    public static final ApiEndpoint<Void, MovesView> LIST_MOVES = ApiEndpoint.get("/api/console/moves", AUTHENTICATED)
            .summary("List the partitions and streams that are moving")
            .parameters(FAILED)
            .returns(MovesView.class);

    public static final ApiEndpoint<RebalanceOptions, MovesView> REBALANCE = ApiEndpoint.post(
                    "/api/console/rebalance",
                    MANAGE,
                    AuditEvent.of("cluster-rebalance", "Started rebalancing the cluster", "")
                            .unless("dryRun"))
            .summary("Start moving partitions to even out the load, or preview the moves")
            .accepts(RebalanceOptions.class)
            .returns(MovesView.class)
            .errors(400, 406);

    private ScaleEndpoints() {}
}
