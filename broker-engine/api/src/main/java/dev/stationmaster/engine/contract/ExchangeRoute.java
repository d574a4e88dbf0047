package dev.stationmaster.engine.contract;

import java.util.List;

/// Where a message to an AMQP exchange goes, or went.
///
/// @param graph the exchanges and queues on its way, with only the bindings that match
/// @param queueCount all queues that get it, including those that `graph` omits or the user may not see
/// @param topicStation the station that stores it as an MQTT topic; `""` for none
/// @param failures why copies of a sent message were not stored, or may not be; the first few
public record ExchangeRoute(ExchangeGraph graph, int queueCount, String topicStation, List<String> failures) {
    public ExchangeRoute {
        failures = List.copyOf(failures);
    }

    public boolean reachesNothing() {
        return queueCount == 0 && topicStation.isEmpty();
    }

    public ExchangeRoute withGraph(ExchangeGraph changed) {
        return new ExchangeRoute(changed, queueCount, topicStation, failures);
    }
}
