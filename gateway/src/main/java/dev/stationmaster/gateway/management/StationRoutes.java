package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.api.StationEndpoints;
import dev.stationmaster.gateway.contract.DoneView;
import dev.stationmaster.gateway.contract.MessageLoss;
import dev.stationmaster.gateway.contract.PurgedView;
import dev.stationmaster.gateway.contract.StationChange;
import dev.stationmaster.gateway.contract.StationRequest;
import dev.stationmaster.gateway.contract.StationView;
import dev.stationmaster.gateway.contract.StationsView;
import dev.stationmaster.gateway.station.StationAdmin;
import dev.stationmaster.gateway.station.StationEditor;
import dev.stationmaster.gateway.station.StationQuery;
import dev.stationmaster.gateway.station.StationsQuery;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/// Serves [StationEndpoints].
public final class StationRoutes {
    /// Settings that cannot be changed after creation, with the reason.
    private static final Map<String, String> FIXED = Map.of(
            "name", "clients and message subjects refer to it",
            "partitions", "partition keys would map to different partitions, which breaks message order",
            "storage", "all stored messages would have to be rewritten");

    private final StationsQuery stations;
    private final StationQuery station;
    private final StationAdmin admin;
    private final StationEditor editor;

    public StationRoutes(StationsQuery stations, StationQuery station, StationAdmin admin, StationEditor editor) {
        this.stations = stations;
        this.station = station;
        this.admin = admin;
        this.editor = editor;
    }

    public void addTo(ApiRouter router) {
        router.add(StationEndpoints.LIST, this::list);
        router.add(StationEndpoints.CREATE, this::create);
        router.add(StationEndpoints.GET, this::get);
        router.add(StationEndpoints.UPDATE, this::update);
        router.add(StationEndpoints.DELETE, this::delete);
        router.add(
                StationEndpoints.PURGE, request -> new PurgedView(admin.purge(request.pathValue("name"), List.of())));
    }

    private StationsView list(ApiRequest<Void> request) {
        return stations.view(
                StationEndpoints.AFTER.of(request), StationEndpoints.LIMIT.countOf(request), request.rights());
    }

    private DoneView create(ApiRequest<StationRequest> request) {
        admin.create(request.body(), request.user());
        return DoneView.OK;
    }

    private StationView get(ApiRequest<Void> request) {
        return station.view(request.pathValue("name"), StationEndpoints.HISTORY.countOf(request));
    }

    private StationChange.Done update(ApiRequest<StationChange> request) {
        ObjectNode body = request.json();
        FIXED.forEach((field, why) -> {
            if (body.hasNonNull(field)) {
                throw Refusal.invalid("The " + field + " setting of a station cannot be changed: " + why);
            }
        });
        StationChange.Done done = editor.change(request.pathValue("name"), request.body());
        MessageLoss loss = done.loss();
        return loss == null || request.rights().mayRead(loss.station())
                ? done
                : StationChange.Done.builder(done.settings())
                        .removal(done.removal())
                        .moves(done.moves())
                        .loss(loss.withoutGroupNames())
                        .build();
    }

    private DoneView delete(ApiRequest<Void> request) {
        admin.remove(request.pathValue("name"));
        return DoneView.OK;
    }
}
