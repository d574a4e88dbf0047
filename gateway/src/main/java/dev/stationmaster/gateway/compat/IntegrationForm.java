package dev.stationmaster.gateway.compat;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import tools.jackson.databind.annotation.JsonNaming;

/// An integration with its secrets masked.
@JsonNaming(SnakeCaseStrategy.class)
public record IntegrationForm(
        int id,
        String name,
        Map<String, String> keys,
        Map<String, Boolean> properties,
        String tenantName,
        boolean isValid) {

    /// Body of `createIntegration` and `updateIntegration`.
    ///
    /// @param keys `auth_token` and `channel_id`, and optionally `url`, the base URL of the Slack Web API
    /// @param uiUrl the base URL of links in alerts
    @JsonNaming(SnakeCaseStrategy.class)
    public record Save(
            String name,
            @Nullable Map<String, String> keys,
            @Nullable Map<String, Boolean> properties,
            @Nullable String uiUrl) {}

    public record Disconnect(String name) {}

    @JsonNaming(SnakeCaseStrategy.class)
    public record Suggest(String requestContent) {}

    @JsonNaming(SnakeCaseStrategy.class)
    public record LogEntry(long id, String message, String createdAt, String tenantName) {}
}
