package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.api.StationEndpoints;
import dev.stationmaster.gateway.station.LossPreviews;
import dev.stationmaster.metadata.DeadLetterStore;

/// Serves the preview of purging or deleting a station.
public record LossRoutes(LossPreviews losses, DeadLetterStore deadLetters) {
    public void addTo(ApiRouter router) {
        router.add(
                StationEndpoints.PREVIEW_LOSS,
                request -> StationEndpoints.ACTION.of(request).equals("purge")
                        ? losses.ofPurge(request.pathValue("name"))
                        : losses.ofDeletion(request.pathValue("name"), deadLetters));
    }
}
