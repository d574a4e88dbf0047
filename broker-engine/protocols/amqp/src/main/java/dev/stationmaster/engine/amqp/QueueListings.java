package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.contract.DeclaredQueue;
import dev.stationmaster.engine.contract.QueueListing;
import dev.stationmaster.engine.contract.QueueName;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Tells the gateway which stations are queues.
final class QueueListings {
    private static final int PAGE_QUEUES_MAX = 1000;

    private QueueListings() {}

    static QueueListing page(Collection<Queue> declared, QueueListing.Request request) {
        List<Queue> all = declared.stream()
                .filter(queue -> !queue.address().isGroupOnly())
                .toList();
        // Each write has a higher revision than all before it, and a deletion alone lowers the count.
        String version =
                all.size() + "-" + all.stream().mapToLong(Queue::revision).max().orElse(0);
        if (version.equals(request.version())) {
            return new QueueListing(version, List.of(), null);
        }
        List<DeclaredQueue> page = all.stream()
                .filter(queue -> queue.station().compareTo(request.after()) > 0)
                .filter(queue -> request.name().isEmpty() || nameOf(queue).matches(request.name()))
                .sorted(Comparator.comparing(Queue::station))
                .limit(PAGE_QUEUES_MAX)
                .map(QueueListings::describe)
                .toList();
        return new QueueListing(
                version, page, page.size() == PAGE_QUEUES_MAX ? page.getLast().station() : null);
    }

    private static QueueName nameOf(Queue queue) {
        return new QueueName(queue.station(), VirtualHost.of(queue.name()).name(), VirtualHost.localName(queue.name()));
    }

    private static DeclaredQueue describe(Queue queue) {
        QueueName name = nameOf(queue);
        QueueSettings settings = queue.settings();
        return new DeclaredQueue(
                name.station(),
                name.vhost(),
                name.name(),
                settings.isDurable(),
                settings.isExclusive(),
                settings.isAutoDelete(),
                Objects.requireNonNullElse(
                        JsonArguments.toJson(settings.arguments().toTable()), Map.of()));
    }
}
