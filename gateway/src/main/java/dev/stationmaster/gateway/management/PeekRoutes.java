package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.api.MessageEndpoints;
import dev.stationmaster.gateway.message.PeekQuery;

/// Serves [MessageEndpoints#PEEK].
public record PeekRoutes(PeekQuery peek) {
    public void addTo(ApiRouter router) {
        router.add(
                MessageEndpoints.PEEK,
                request -> peek.page(
                        request.pathValue("station"),
                        request.pathValue("group"),
                        MessageEndpoints.PARTITION.countOf(request),
                        MessageEndpoints.PEEK_FROM.of(request),
                        MessageEndpoints.LIMIT.countOf(request)));
    }
}
