package dev.stationmaster.gateway.compat;

import java.util.List;
import tools.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import tools.jackson.databind.annotation.JsonNaming;

/// `getGraphOverview`: stations and their connected clients, with one row for each name and application.
public record GraphForm(List<StationNode> stations, List<ProducerNode> producers, List<ConsumerNode> consumers) {

    @JsonNaming(SnakeCaseStrategy.class)
    public record StationNode(
            long id,
            String name,
            long dlsMessages,
            String schemaName,
            long totalMessages,
            List<StationForm.TagForm> tags) {}

    /// @param count connections
    @JsonNaming(SnakeCaseStrategy.class)
    public record ProducerNode(String name, long stationId, String appId, String type, int count) {}

    /// @param count connections
    @JsonNaming(SnakeCaseStrategy.class)
    public record ConsumerNode(String name, String cgName, long stationId, String appId, String type, int count) {}
}
