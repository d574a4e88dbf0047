package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.cluster.OverviewQuery;
import dev.stationmaster.gateway.contract.LiveView;
import dev.stationmaster.gateway.contract.OverviewView;
import dev.stationmaster.gateway.http.Parameter;
import dev.stationmaster.gateway.http.Response;
import dev.stationmaster.gateway.http.Route;
import dev.stationmaster.gateway.http.Router;
import dev.stationmaster.gateway.watch.ClusterReply;
import dev.stationmaster.gateway.watch.Picture;
import dev.stationmaster.gateway.watch.StationFigures;
import dev.stationmaster.gateway.watch.Watch;
import java.util.List;
import java.util.Objects;

/// The dashboard: its page, its files, and the two calls that only it makes.
public final class DashboardRoutes {
    private static final Parameter.Text VERSION =
            Parameter.text("version").means("Version hash from the dashboard page");
    private static final Parameter.Text FILE = Parameter.text("file");

    private final Watch watch;
    private final OverviewQuery overview;
    private final DashboardFiles files = new DashboardFiles();

    public DashboardRoutes(Watch watch, OverviewQuery overview) {
        this.watch = watch;
        this.overview = overview;
    }

    public void addTo(Router router) {
        router.add(page("/"))
                .add(Route.get("/web/{version}/{file}", request -> files.file(VERSION.of(request), FILE.of(request)))
                        .open()
                        .says("Get a static file of the dashboard")
                        .with(VERSION, FILE)
                        .answers("text/javascript")
                        .answers("text/css")
                        .answers("image/svg+xml")
                        .answers("font/woff2")
                        .refuses(404))
                .add(Route.get("/live.json", _ -> Response.json(200, Json.bytes(live())))
                        .open()
                        .says("Get node and station counts and total message rates; requires no login")
                        .answers(LiveView.class))
                .add(Route.get(
                                "/api/console/overview",
                                request -> Response.json(200, Json.bytes(overview.view(Caller.rights(request)))))
                        .says("Get the cluster overview")
                        .answers(OverviewView.class));
    }

    /// Answers every address that is no call: what it shows is the page's matter.
    public Route page(String path) {
        return Route.get(path, request -> files.page(request.head()))
                .open()
                .says("Get the dashboard page")
                .answers("text/html");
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
