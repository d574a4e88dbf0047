package dev.stationmaster.gateway.api;

import static dev.stationmaster.gateway.endpoint.Permission.Global.MANAGE;

import dev.stationmaster.gateway.compat.AnswerForms;
import dev.stationmaster.gateway.compat.IntegrationForm;
import dev.stationmaster.gateway.endpoint.ApiEndpoint;
import dev.stationmaster.gateway.endpoint.AuditEvent;
import dev.stationmaster.gateway.endpoint.Parameter;

/// Integrations in the Memphis.dev API. Only `slack` can be connected.
public final class IntegrationEndpoints {
    public static final Parameter.Text NAME = Parameter.text("name");

    public static final ApiEndpoint<IntegrationForm.Save, IntegrationForm> CREATE = ApiEndpoint.post(
                    "/api/integrations/createIntegration",
                    MANAGE,
                    AuditEvent.of("integration-set", "Connected integration {name}", "name"))
            .summary("Connect the Slack integration, which posts a test message")
            .accepts(IntegrationForm.Save.class)
            .returns(IntegrationForm.class)
            .errors(400, 406);

    public static final ApiEndpoint<IntegrationForm.Save, IntegrationForm> UPDATE = ApiEndpoint.post(
                    "/api/integrations/updateIntegration",
                    MANAGE,
                    AuditEvent.of("integration-set", "Updated integration {name}", "name"))
            .summary("Update the Slack integration; an empty token keeps the stored one")
            .accepts(IntegrationForm.Save.class)
            .returns(IntegrationForm.class)
            .errors(400, 406);

    public static final ApiEndpoint<IntegrationForm.Disconnect, AnswerForms.Done> DISCONNECT = ApiEndpoint.delete(
                    "/api/integrations/disconnectIntegration",
                    MANAGE,
                    AuditEvent.of("integration-remove", "Disconnected integration {name}", "name"))
            .summary("Disconnect an integration")
            .accepts(IntegrationForm.Disconnect.class)
            .returns(AnswerForms.Done.class)
            .errors(400, 406);

    public static final ApiEndpoint<Void, Object> GET = ApiEndpoint.get(
                    "/api/integrations/getIntegrationDetails", MANAGE)
            .summary("Get an integration as an IntegrationForm, or null if it is not connected")
            .parameters(NAME)
            .returns(Object.class)
            .errors(406);

    public static final ApiEndpoint<Void, IntegrationForm[]> LIST = ApiEndpoint.get(
                    "/api/integrations/getAllIntegrations", MANAGE)
            .summary("List connected integrations")
            .returns(IntegrationForm[].class);

    public static final ApiEndpoint<Void, IntegrationForm.LogEntry[]> GET_LOG = ApiEndpoint.get(
                    "/api/integrations/getAuditLogs", MANAGE)
            .summary("List the status messages of an integration, oldest first")
            .parameters(NAME)
            .returns(IntegrationForm.LogEntry[].class)
            .errors(406);

    public static final ApiEndpoint<IntegrationForm.Suggest, AnswerForms.Done> SUGGEST = ApiEndpoint.post(
                    "/api/integrations/requestIntegration",
                    MANAGE,
                    AuditEvent.of("integration-request", "Requested an integration: {request_content}", ""))
            .summary("Record a request for another integration in the audit log")
            .accepts(IntegrationForm.Suggest.class)
            .returns(AnswerForms.Done.class)
            .errors(400);

    private IntegrationEndpoints() {}
}
