package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.api.DashboardEndpoints;
import dev.stationmaster.gateway.cluster.OverviewQuery;
import dev.stationmaster.gateway.contract.LiveView;
import dev.stationmaster.gateway.http.Response;
import dev.stationmaster.gateway.watch.ClusterReply;
import dev.stationmaster.gateway.watch.Picture;
import dev.stationmaster.gateway.watch.StationFigures;
import dev.stationmaster.gateway.watch.Watch;
import java.util.List;
import java.util.Objects;

/// The dashboard: its page, its files, and the two calls that only it makes.
public final class DashboardRoutes {
    private final Watch watch;
    private final OverviewQuery overview;
    private final DashboardFiles files = new DashboardFiles();

    public DashboardRoutes(Watch watch, OverviewQuery overview) {
        this.watch = watch;
        this.overview = overview;
    }

    public void addTo(ApiRouter router) {
        router.addRaw(DashboardEndpoints.GET_PAGE, this::page);
        router.addRaw(
                DashboardEndpoints.GET_FILE,
                request -> files.file(DashboardEndpoints.VERSION.of(request), DashboardEndpoints.FILE.of(request)));
        router.add(DashboardEndpoints.GET_LIVE, _ -> live());
        router.add(DashboardEndpoints.GET_OVERVIEW, request -> overview.view(request.rights()));
    }

    public Response page(ApiRequest<Void> request) {
        return files.page(request.http().head());
    }

    private LiveView live() {
        Picture picture = watch.look();
        List<ClusterReply.Node> nodes =
                picture.cluster().map(ClusterReply::nodeList).orElse(List.of());
        double inPerSecond = 0;
        double outPerSecond = 0;
        for (StationFigures station : picture.stations()) {
            inPerSecond += Objects.requireNonNullElse(station.inPerSecond(), 0.0);
            outPerSecond += Objects.requireNonNullElse(station.outPerSecond(), 0.0);
        }
        return new LiveView(
                picture.ageMillis(),
                nodes.size(),
                nodes.stream().filter(ClusterReply.Node::up).count(),
                picture.stations().size(),
                inPerSecond,
                outPerSecond);
    }
}
