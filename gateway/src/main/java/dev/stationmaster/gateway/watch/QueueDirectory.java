package dev.stationmaster.gateway.watch;

import dev.stationmaster.engine.contract.DeclaredQueue;
import dev.stationmaster.engine.contract.QueueListing;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.BrokerLink;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// The AMQP queues by their stations. Immutable.
///
/// @param version changes when a queue does
public record QueueDirectory(String version, Map<String, DeclaredQueue> byStation) {
    public static final QueueDirectory NONE = new QueueDirectory(QueueListing.NONE.version(), Map.of());

    private static final Duration TIMEOUT = Duration.ofMillis(1500);

    public QueueDirectory {
        byStation = Map.copyOf(byStation);
    }

    public Optional<DeclaredQueue> of(String station) {
        return Optional.ofNullable(byStation.get(station));
    }

    /// The label of the station's queue, or else the station's name.
    public String label(String station) {
        return of(station).map(queue -> queue.queueName().label()).orElse(station);
    }

    /// The current queues, which costs one small response while none has changed. This directory if no node responds.
    QueueDirectory refreshed(BrokerLink link) {
        return read(link, version, "")
                .filter(listing -> !listing.version().equals(version))
                .map(listing -> {
                    Map<String, DeclaredQueue> queues = new HashMap<>();
                    listing.queues().forEach(queue -> queues.put(queue.station(), queue));
                    return new QueueDirectory(listing.version(), queues);
                })
                .orElse(this);
    }

    /// The queues that match a name. A node is asked first, because it also knows those of the last moment.
    public Collection<DeclaredQueue> find(BrokerLink link, String name) {
        return read(link, "", name)
                .map(QueueListing::queues)
                .orElseGet(() -> byStation.values().stream()
                        .filter(queue -> queue.queueName().matches(name))
                        .toList());
    }

    /// All pages, with the version of the first: a change between them is then read next time.
    private static Optional<QueueListing> read(BrokerLink link, String known, String name) {
        List<DeclaredQueue> queues = new ArrayList<>();
        String version = "";
        for (String after = ""; after != null; ) {
            Optional<QueueListing> page =
                    request(link, new QueueListing.Request(after.isEmpty() ? known : "", after, name));
            if (page.isEmpty()) {
                return page;
            }
            version = after.isEmpty() ? page.get().version() : version;
            queues.addAll(page.get().queues());
            after = page.get().next();
        }
        return Optional.of(new QueueListing(version, queues, null));
    }

    /// Empty if no node responds, or one of an earlier release.
    private static Optional<QueueListing> request(BrokerLink link, QueueListing.Request request) {
        try {
            JsonNode response =
                    Json.mapper().readTree(link.request(QueueListing.SUBJECT, Json.bytes(request), TIMEOUT));
            return response.has("queues")
                    ? Optional.of(Json.mapper().treeToValue(response, QueueListing.class))
                    : Optional.empty();
        } catch (BrokerException | JacksonException _) {
            return Optional.empty();
        }
    }
}
