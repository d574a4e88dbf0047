package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.http.Route;
import dev.stationmaster.gateway.http.Router;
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

    public static void addTo(Router router) {
        for (String call : CALLS) {
            int space = call.indexOf(' ');
            router.add(Route.notYet(call.substring(0, space), call.substring(space + 1)));
        }
    }
}
