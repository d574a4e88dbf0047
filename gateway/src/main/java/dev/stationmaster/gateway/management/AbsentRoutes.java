package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.endpoint.ApiEndpoint;
import dev.stationmaster.gateway.endpoint.AuditEvent;
import dev.stationmaster.gateway.endpoint.Permission;
import java.util.List;

/// Calls of the management API that clients know and this version does not have yet. Who brings one takes it out here.
public final class AbsentRoutes {
    private static final List<String> CALLS = List.of(
            "POST /api/usermgmt/addUserSignUp",
            "PUT /api/usermgmt/editAvatar",
            "PUT /api/usermgmt/editCompanyLogo",
            "DELETE /api/usermgmt/removeCompanyLogo",
            "GET /api/usermgmt/getCompanyLogo",
            "PUT /api/usermgmt/editAnalytics",
            "POST /api/usermgmt/doneNextSteps",
            "POST /api/usermgmt/skipGetStarted",
            "GET /api/usermgmt/getFilterDetails",
            "DELETE /api/stations/removeMessages",
            "POST /api/stations/produce",
            "GET /api/monitoring/getSystemLogs",
            "GET /api/monitoring/downloadSystemLogs",
            "GET /api/monitoring/getSystemGeneralInfo",
            "GET /api/monitoring/getGraphOverview",
            "POST /api/integrations/createIntegration",
            "POST /api/integrations/updateIntegration",
            "DELETE /api/integrations/disconnectIntegration",
            "GET /api/integrations/getIntegrationDetails",
            "GET /api/integrations/getAllIntegrations",
            "GET /api/integrations/getAuditLogs",
            "POST /api/integrations/requestIntegration",
            "GET /api/configurations/getClusterConfig",
            "PUT /api/configurations/editClusterConfig",
            "GET /api/functions/getAllFunctions",
            "GET /api/producers/getAllProducers",
            "GET /api/producers/getAllProducersByStation",
            "GET /api/consumers/getAllConsumers",
            "GET /api/consumers/getAllConsumersByStation");

    private AbsentRoutes() {}

    public static void addTo(ApiRouter router) {
        for (String call : CALLS) {
            int space = call.indexOf(' ');
            String path = call.substring(space + 1);
            ApiEndpoint<Void, Void> endpoint = switch (call.substring(0, space)) {
                case "GET" -> ApiEndpoint.get(path, Permission.Global.MANAGE);
                case "POST" -> ApiEndpoint.post(path, Permission.Global.MANAGE, AuditEvent.NONE);
                case "PUT" -> ApiEndpoint.put(path, Permission.Global.MANAGE, AuditEvent.NONE);
                default -> ApiEndpoint.delete(path, Permission.Global.MANAGE, AuditEvent.NONE);
            };
            router.addRaw(endpoint.summary("Not implemented").errors(501), _ -> {
                throw Refusal.notYet(path);
            });
        }
    }
}
