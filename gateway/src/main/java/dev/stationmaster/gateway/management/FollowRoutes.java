package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.api.MessageEndpoints;
import dev.stationmaster.gateway.message.FollowQuery;

/// Serves [MessageEndpoints#FOLLOW].

public record FollowRoutes(FollowQuery follow) {
    public void addTo(ApiRouter router) {
        router.add(MessageEndpoints.FOLLOW, request -> follow.page(request.body(), request.rights()));
    }
}
