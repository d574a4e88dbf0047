package dev.stationmaster.gateway.contract;

import dev.stationmaster.engine.contract.QueueName;
import java.util.List;

/// `GET /api/console/queue-names`: the names of the AMQP queues whose stations the caller may read. All other
/// responses name a queue by its station.
///
/// @param version pass it as `known` in the next request
/// @param unchanged true if the request had this version; `queues` is empty then
/// @param queues ascending by station
public record QueueNamesView(String version, boolean unchanged, List<QueueName> queues) {
    public static final QueueNamesView NONE = new QueueNamesView("", false, List.of());

    public QueueNamesView {
        queues = List.copyOf(queues);
    }
}
