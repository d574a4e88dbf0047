package dev.stationmaster.gateway.management;

import dev.stationmaster.engine.contract.DeclaredQueue;
import dev.stationmaster.engine.contract.QueueName;
import dev.stationmaster.gateway.api.StationEndpoints;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.contract.QueueNamesView;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.watch.QueueDirectory;
import dev.stationmaster.gateway.watch.Watch;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/// Serves [StationEndpoints#QUEUE_NAMES].
public record QueueNameRoutes(Watch watch, BrokerLink link) {
    public void addTo(ApiRouter router) {
        router.add(StationEndpoints.QUEUE_NAMES, this::list);
    }

    private QueueNamesView list(ApiRequest<Void> request) {
        QueueDirectory directory = watch.look().queues();
        Rights rights = request.rights();
        String name = StationEndpoints.QUEUE_NAME.of(request);
        if (!name.isEmpty()) {
            return new QueueNamesView("", false, readable(directory.find(link, name), rights));
        }
        // Another role sees other queues.
        String version = directory.version() + "-" + Integer.toHexString(Objects.hashCode(rights.role()));
        return version.equals(StationEndpoints.KNOWN_VERSION.of(request))
                ? new QueueNamesView(version, true, List.of())
                : new QueueNamesView(
                        version, false, readable(directory.byStation().values(), rights));
    }

    private static List<QueueName> readable(Collection<DeclaredQueue> queues, Rights rights) {
        return queues.stream()
                .filter(queue -> rights.mayRead(queue.station()))
                .map(DeclaredQueue::queueName)
                .sorted(Comparator.comparing(QueueName::station))
                .toList();
    }
}
