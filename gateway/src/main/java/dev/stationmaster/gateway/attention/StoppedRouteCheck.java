package dev.stationmaster.gateway.attention;

import dev.stationmaster.engine.contract.StoppedRoutes;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.broker.OptionalRequests;
import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.AttentionView.Item;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.watch.Picture;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Finds the AMQP routes whose users were deleted or lost their rights.
public final class StoppedRouteCheck implements AttentionCheck {
    private final Cached<Optional<StoppedRoutes>> stopped;

    public StoppedRouteCheck(BrokerLink link) {
        this.stopped = new Cached<>(
                () -> new OptionalRequests(link).send(StoppedRoutes.CURRENT, Map.of(), StoppedRoutes.class));
    }

    @Override
    public String name() {
        return "routes";
    }

    @Override
    public List<String> kinds() {
        return List.of(AttentionView.STOPPED_ROUTE);
    }

    @Override
    public Result run(Picture picture, Rights rights) {
        if (!picture.isCurrent()) {
            return Result.UNKNOWN;
        }
        return stopped.get()
                .map(reply -> new Result(
                        items(reply, rights), reply.total() == reply.routes().size()))
                .orElse(Result.UNKNOWN);
    }

    /// One item for each queue, and one for all bindings to exchanges.
    private static List<Item> items(StoppedRoutes reply, Rights rights) {
        return reply.routes().stream()
                .filter(route -> rights.mayRead(route.station()))
                .collect(Collectors.groupingBy(StoppedRoutes.Route::station, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(StoppedRouteCheck::item)
                .toList();
    }

    private static Item item(List<StoppedRoutes.Route> routes) {
        StoppedRoutes.Route first = routes.getFirst();
        String text = first.describe() + " passes no messages: user " + String.join(", ", first.users())
                + " declared it, and was deleted or lost the right."
                + (routes.size() > 1
                        ? " The same applies to " + ItemText.count(routes.size() - 1, "other route") + "."
                        : "");
        return Item.builder(AttentionView.STOPPED_ROUTE, AttentionView.WARNING, text)
                .count(routes.size())
                .station(first.station())
                .remedy("Let the application declare and bind again with its current user.", "user", "ls")
                .build();
    }
}
