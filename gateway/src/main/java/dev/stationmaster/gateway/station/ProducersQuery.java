package dev.stationmaster.gateway.station;

import dev.stationmaster.engine.contract.ProducersReply;
import dev.stationmaster.engine.contract.ProducersRequest;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.contract.StationView;
import dev.stationmaster.metadata.Client;
import dev.stationmaster.metadata.Producer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/// Who publishes to a station: what the database knows of connections, and what the nodes count. Thread-safe.
record ProducersQuery(BrokerLink link) {
    private static final Duration TIMEOUT = Duration.ofMillis(1500);

    /// @param rows of the station
    /// @return one for each name, first those that publish now
    List<StationView.Producer> of(String station, List<Producer> rows) {
        Optional<ProducersReply> reply = ask(station);
        Map<String, ProducersReply.Producer> counted = new LinkedHashMap<>();
        reply.ifPresent(known -> known.producers()
                .forEach(one -> counted.merge(one.name().toLowerCase(Locale.ROOT), one, ProducersReply.Producer::and)));
        boolean isWhole = reply.isPresent() && reply.get().missing().isEmpty();
        List<StationView.Producer> producers = new ArrayList<>();
        rows.stream()
                .map(Producer::client)
                .collect(Collectors.groupingBy(Client::name, LinkedHashMap::new, Collectors.toList()))
                .forEach((name, clients) -> producers.add(connected(name, clients, counted.remove(name), isWhole)));
        counted.values().forEach(one -> producers.add(seen(one)));
        producers.sort(Comparator.comparing(ProducersQuery::isStill).thenComparing(StationView.Producer::name));
        return producers;
    }

    private Optional<ProducersReply> ask(String station) {
        try {
            byte[] reply = link.request(ProducersRequest.SUBJECT, Json.bytes(new ProducersRequest(station)), TIMEOUT);
            return Optional.of(Json.read(reply, ProducersReply.class));
        } catch (BrokerException | JacksonException _) {
            return Optional.empty();
        }
    }

    /// @param counted null where no node counted anything of it
    /// @param isWhole whether all nodes were asked
    private static StationView.Producer connected(
            String name, List<Client> clients, ProducersReply.@Nullable Producer counted, boolean isWhole) {
        int active = (int) clients.stream().filter(Client::active).count();
        Client newest = clients.getFirst();
        long changed = clients.stream()
                .mapToLong(client -> client.updatedAt().toEpochMilli())
                .max()
                .orElse(0);
        return new StationView.Producer(
                name,
                active,
                newest.sdk(),
                Integer.toString(newest.requestVersion()),
                counted != null ? (Double) sum(counted) : isWhole ? (Double) 0.0 : null,
                counted == null ? Map.of() : counted.perSecond(),
                active > 0,
                counted == null ? changed : counted.lastMillis(),
                counted != null ? counted.rejectedPerSecond() : isWhole ? (Double) 0.0 : null,
                counted == null ? null : counted.lastRejectedMillis());
    }

    /// A client that is no producer by name, such as one that speaks NATS.
    private static StationView.Producer seen(ProducersReply.Producer counted) {
        return new StationView.Producer(
                counted.name(),
                counted.connections(),
                counted.lang(),
                "",
                sum(counted),
                counted.perSecond(),
                counted.connections() > 0,
                counted.lastMillis(),
                counted.rejectedPerSecond(),
                counted.lastRejectedMillis());
    }

    private static double sum(ProducersReply.Producer counted) {
        return counted.perSecond().values().stream()
                .mapToDouble(Double::doubleValue)
                .sum();
    }

    private static boolean isStill(StationView.Producer producer) {
        return (producer.perSecond() == null || producer.perSecond() == 0)
                && (producer.rejectedPerSecond() == null || producer.rejectedPerSecond() == 0);
    }
}
