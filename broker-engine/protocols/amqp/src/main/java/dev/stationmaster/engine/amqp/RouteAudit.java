package dev.stationmaster.engine.amqp;

import static java.util.function.BinaryOperator.maxBy;

import dev.stationmaster.engine.contract.StoppedRoutes;
import dev.stationmaster.engine.stationclient.RouteRights;
import dev.stationmaster.engine.stationclient.RouteRights.Extent;
import dev.stationmaster.engine.stationclient.Station;
import dev.stationmaster.engine.stationclient.TopicAddress;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the [StoppedRoutes]. Confined to one request.
final class RouteAudit {
    private final AmqpServices services;
    private final Map<String, RouteRights> rights = new HashMap<>();
    private final List<String> topicStations;

    /// @param name qualified
    /// @param extent what one user's rights allow
    private record Route(
            String name, String station, @Nullable String key, RouteUsers users, Function<RouteRights, Extent> extent) {
        Extent allowedBy(Function<String, RouteRights> rightsOf) {
            return users.stream().map(rightsOf).map(extent).reduce(Extent.NONE, maxBy(Comparator.naturalOrder()));
        }
    }

    RouteAudit(AmqpServices services) {
        this.services = services;
        this.topicStations = Stream.concat(
                        Stream.of(TopicAddress.DEFAULT_STATION),
                        services.node().readableStations().stream().map(Station::name))
                .toList();
    }

    StoppedRoutes current() {
        return report(route -> route.allowedBy(this::rightsOf) == Extent.NONE);
    }

    StoppedRoutes preview(StoppedRoutes.Change change) {
        RouteRights planned = RouteRights.planned(services.node(), change);
        RouteRights present = rightsOf(change.user());
        return report(route -> {
            if (!route.users().anyMatch(change.user()::equals) || route.extent().apply(present) == Extent.NONE) {
                return false;
            }
            Extent after = route.allowedBy(user -> user.equals(change.user()) ? planned : rightsOf(user));
            return after == Extent.NONE || (after == Extent.SOME && !planned.includes(present, route.key() != null));
        });
    }

    private RouteRights rightsOf(String user) {
        return rights.computeIfAbsent(
                user, _ -> RouteRights.of(services.router().rightsOf(user)));
    }

    private StoppedRoutes report(Predicate<Route> isStopped) {
        List<Route> stopped = Stream.concat(
                        services.topology().bindings().stream()
                                .filter(binding -> binding.source().equals(Exchange.TOPICS))
                                .map(this::ofBinding),
                        services.topology().queues().stream().flatMap(queue -> ofDeadLetters(queue).stream()))
                .filter(isStopped)
                .sorted(Comparator.comparing(Route::name).thenComparing(route -> String.valueOf(route.key())))
                .toList();
        return new StoppedRoutes(
                stopped.stream()
                        .limit(StoppedRoutes.ROUTES_MAX)
                        .map(route -> new StoppedRoutes.Route(
                                route.station(),
                                VirtualHost.localName(route.name()),
                                route.key(),
                                route.users().stream().toList()))
                        .toList(),
                stopped.size());
    }

    private Route ofBinding(Binding binding) {
        String station = binding.isToExchange()
                ? ""
                : services.router().addressOf(binding.destination()).station();
        return new Route(binding.destination(), station, binding.key(), binding.users(), user -> {
            String filter = filterOf(binding.key());
            return user.toRead(stationsOf(filter), filter);
        });
    }

    /// An MQTT filter ends at its `#`, so it may match more than the key.
    private static String filterOf(String bindingKey) {
        List<String> words = Arrays.asList(bindingKey.split("\\.", -1));
        return words.stream()
                .limit(words.contains("#") ? words.indexOf("#") + 1 : words.size())
                .map(word -> word.equals("*") ? "+" : word)
                .collect(Collectors.joining("/"));
    }

    private List<String> stationsOf(String filter) {
        String first = filter.split("/", 2)[0];
        if (first.equals("+") || first.equals("#")) {
            return topicStations;
        }
        return List.of(services.node().topicStation(first).isPresent() ? first : TopicAddress.DEFAULT_STATION);
    }

    private Optional<Route> ofDeadLetters(Queue queue) {
        QueueArguments arguments = queue.settings().arguments();
        VirtualHost host = VirtualHost.of(queue.name());
        return arguments.deadLetterExchange().map(exchange -> {
            Optional<String> target = exchange.isEmpty()
                    ? arguments
                            .deadLetterRoutingKey()
                            .map(key -> services.router()
                                    .addressOf(host.qualify(key))
                                    .station())
                    : Optional.of(VirtualHost.nameInRoles(host.qualify(VirtualHost.localName(exchange))));
            return new Route(
                    queue.name(),
                    queue.station(),
                    null,
                    queue.declarer().users(),
                    user -> user.toPublish(target, host.qualify(exchange).equals(Exchange.TOPICS)));
        });
    }
}
