package dev.stationmaster.gateway.station;

import dev.stationmaster.engine.contract.AmqpDefinitions;
import dev.stationmaster.engine.contract.AmqpRequests;
import dev.stationmaster.engine.contract.StationError;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerLink;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/// Reads and changes the AMQP topology through the brokers. Thread-safe.
public record AmqpAdmin(BrokerLink link) {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    public AmqpDefinitions export() {
        return request(AmqpRequests.EXPORT, Map.of(), AmqpDefinitions.class, Refusal.Kind.UNAVAILABLE);
    }

    public AmqpRequests.Declared declare(AmqpDefinitions.ExchangeDefinition exchange, boolean dryRun) {
        return declare(new AmqpRequests.Declaration(exchange, null, null, false, dryRun));
    }

    public AmqpRequests.Declared declare(AmqpDefinitions.QueueDefinition queue, boolean dryRun) {
        return declare(new AmqpRequests.Declaration(null, queue, null, false, dryRun));
    }

    public AmqpRequests.Declared declare(AmqpDefinitions.BindingDefinition binding, boolean dryRun) {
        return declare(new AmqpRequests.Declaration(null, null, binding, false, dryRun));
    }

    public AmqpRequests.RolePrefix rolePrefix(String vhost) {
        return request(
                AmqpRequests.ROLE_PREFIX,
                new AmqpRequests.RolePrefixRequest(vhost),
                AmqpRequests.RolePrefix.class,
                Refusal.Kind.REFUSED);
    }

    /// Declares a queue as the owner of its restored station.
    public void declareAsOwner(AmqpDefinitions.QueueDefinition queue) {
        declare(new AmqpRequests.Declaration(null, queue, null, true, false));
    }

    /// Returns restored stations to the restored queues that had created them.
    public void adopt(List<String> stations) {
        request(AmqpRequests.ADOPT, new AmqpRequests.Stations(stations), JsonNode.class, Refusal.Kind.UNAVAILABLE);
    }

    private AmqpRequests.Declared declare(AmqpRequests.Declaration declaration) {
        return request(AmqpRequests.DECLARE, declaration, AmqpRequests.Declared.class, Refusal.Kind.REFUSED);
    }

    private <T> T request(String subject, Object body, Class<T> type, Refusal.Kind failure) {
        JsonNode response = Json.mapper().readTree(link.request(subject, Json.bytes(body), TIMEOUT));
        if (response.has("error")) {
            StationError error = failure == Refusal.Kind.REFUSED ? StationError.REFUSED : StationError.UNAVAILABLE;
            throw new Refusal(failure, error.code(), response.path("error").asString());
        }
        return Json.mapper().treeToValue(response, type);
    }
}
