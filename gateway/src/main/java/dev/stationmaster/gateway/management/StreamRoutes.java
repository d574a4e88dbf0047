package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.api.StationEndpoints;
import dev.stationmaster.gateway.contract.MessageLoss;
import dev.stationmaster.gateway.contract.StreamChange;
import dev.stationmaster.gateway.station.StreamEditor;

/// Serves the limits of NATS streams, buckets and object stores.
public record StreamRoutes(StreamEditor editor) {
    public void addTo(ApiRouter router) {
        router.add(StationEndpoints.GET_LIMITS, request -> editor.limits(request.pathValue("name")));
        router.add(StationEndpoints.UPDATE_LIMITS, this::update);
    }

    private StreamChange.Done update(ApiRequest<StreamChange> request) {
        StreamChange.Done done = editor.change(request.pathValue("name"), request.body());
        MessageLoss loss = done.loss();
        return loss == null || request.rights().mayRead(loss.station())
                ? done
                : new StreamChange.Done(done.limits(), loss.withoutGroupNames(), done.moves());
    }
}
