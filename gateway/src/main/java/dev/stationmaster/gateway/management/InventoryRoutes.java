package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.api.InventoryEndpoints;
import dev.stationmaster.gateway.compat.AnswerForms;
import dev.stationmaster.gateway.compat.ClientsQuery;
import dev.stationmaster.gateway.compat.FilterDetails;
import dev.stationmaster.gateway.compat.SchemaForms;
import dev.stationmaster.gateway.compat.StationForms;
import dev.stationmaster.gateway.logs.SystemLogs;
import dev.stationmaster.gateway.station.StationAdmin;
import dev.stationmaster.gateway.user.UserAdmin;
import dev.stationmaster.gateway.watch.Picture;
import dev.stationmaster.gateway.watch.Watch;
import java.util.List;

/// Serves [InventoryEndpoints].
public final class InventoryRoutes {
    private final Watch watch;
    private final StationAdmin stations;
    private final StationForms stationForms;
    private final SchemaForms schemaForms;
    private final ClientsQuery clients;
    private final UserAdmin users;
    private final SystemLogs logs;

    public InventoryRoutes(
            Watch watch,
            StationAdmin stations,
            StationForms stationForms,
            SchemaForms schemaForms,
            ClientsQuery clients,
            UserAdmin users,
            SystemLogs logs) {
        this.watch = watch;
        this.stations = stations;
        this.stationForms = stationForms;
        this.schemaForms = schemaForms;
        this.clients = clients;
        this.users = users;
        this.logs = logs;
    }

    public void addTo(ApiRouter router) {
        router.add(InventoryEndpoints.LIST_PRODUCERS, request -> clients.producers(request.rights()));
        router.add(InventoryEndpoints.LIST_STATION_PRODUCERS, request -> clients.producersOf(station(request)));
        router.add(InventoryEndpoints.LIST_CONSUMERS, request -> clients.consumers(request.rights()));
        router.add(InventoryEndpoints.LIST_STATION_CONSUMERS, request -> clients.consumersOf(station(request)));
        router.add(InventoryEndpoints.GET_GRAPH, request -> clients.graph(request.rights()));
        router.add(InventoryEndpoints.GET_COUNTS, _ -> counts());
        router.add(InventoryEndpoints.GET_FILTERS, this::filters);
        router.add(
                InventoryEndpoints.LIST_FUNCTIONS,
                _ -> new AnswerForms.Functions(false, List.of(), List.of(), List.of()));
    }

    private String station(ApiRequest<Void> request) {
        return stations.get(InventoryEndpoints.STATION.of(request)).name();
    }

    private AnswerForms.GeneralInfo counts() {
        Picture picture = watch.look();
        int nodes = picture.cluster().map(cluster -> cluster.nodeList().size()).orElse(0);
        return new AnswerForms.GeneralInfo(
                nodes,
                picture.stations().size(),
                users.all().size(),
                schemaForms.all().size());
    }

    private FilterDetails filters(ApiRequest<Void> request) {
        return switch (InventoryEndpoints.LIST_NAME.of(request)) {
            case "stations" -> FilterDetails.ofStations(stationForms.withCounts(request.rights()));
            case "schemaverse" -> FilterDetails.ofSchemas(schemaForms.all());
            case "syslogs" -> FilterDetails.ofLogs(logs.sourceNames());
            default -> FilterDetails.NONE;
        };
    }
}
