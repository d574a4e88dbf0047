package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.compat.AnswerForms;
import dev.stationmaster.gateway.compat.MainOverview;
import dev.stationmaster.gateway.compat.OverviewForm;
import dev.stationmaster.gateway.compat.StationForm;
import dev.stationmaster.gateway.compat.StationForms;
import dev.stationmaster.gateway.compat.StationOverview;
import dev.stationmaster.gateway.deadletter.DeadLetterAdmin;
import dev.stationmaster.gateway.http.Parameter;
import dev.stationmaster.gateway.http.Request;
import dev.stationmaster.gateway.http.Response;
import dev.stationmaster.gateway.http.Route;
import dev.stationmaster.gateway.http.Router;
import dev.stationmaster.gateway.watch.ClusterReply;
import dev.stationmaster.gateway.watch.Picture;
import dev.stationmaster.gateway.watch.Watch;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// `/api/monitoring/*` and `/api/status`.
public final class MonitoringRoutes {
    /// Level of the API that clients may expect here.
    private static final String API_LEVEL = "1.4.4";
    private static final Parameter.Text STATION = Parameter.text("station_name").required();
    private static final Parameter.Text PARTITION = Parameter.text("partition_number")
            .or("-1")
            .means("Partition number; -1 or a non-numeric value selects all partitions");

    private final Watch watch;
    private final StationForms forms;
    private final StationOverview overview;
    private final DeadLetterAdmin deadLetters;
    private final String build;

    public MonitoringRoutes(
            Watch watch, StationForms forms, StationOverview overview, DeadLetterAdmin deadLetters, String build) {
        this.watch = watch;
        this.forms = forms;
        this.overview = overview;
        this.deadLetters = deadLetters;
        this.build = build;
    }

    public void addTo(Router router) {
        router.add(Route.get("/api/status", _ -> json(new AnswerForms.Message("Ok")))
                        .open()
                        .says("Check that the gateway is running")
                        .answers(AnswerForms.Message.class))
                .add(Route.get(
                                "/api/monitoring/getClusterInfo",
                                _ -> json(new AnswerForms.ClusterInfo(API_LEVEL, build)))
                        .open()
                        .says("Get the API level and the product version")
                        .answers(AnswerForms.ClusterInfo.class))
                .add(Route.get("/api/monitoring/getMainOverviewData", _ -> json(main()))
                        .says("Get the cluster overview")
                        .answers(MainOverview.class))
                .add(Route.get("/api/monitoring/getStationOverviewData", this::station)
                        .says("Get the clients, messages and dead letters of a station")
                        .with(STATION, PARTITION)
                        .answers(OverviewForm.class)
                        .refuses(400, 406))
                .add(Route.get(
                                "/api/monitoring/getAvailableReplicas",
                                _ -> json(new AnswerForms.AvailableReplicas(nodesUp())))
                        .says("Get the maximum number of replicas for a station")
                        .answers(AnswerForms.AvailableReplicas.class));
    }

    private Response station(Request request) throws InterruptedException {
        return json(overview.of(STATION.of(request), partition(request)));
    }

    /// -1, 0, `null` and nothing all mean every partition.
    private static int partition(Request request) {
        try {
            return Math.max(0, Integer.parseInt(PARTITION.of(request)));
        } catch (NumberFormatException _) {
            return 0;
        }
    }

    private long nodesUp() {
        return watch.look().cluster().map(ClusterReply::nodeList).orElse(List.of()).stream()
                .filter(ClusterReply.Node::up)
                .count();
    }

    private MainOverview main() {
        Picture picture = watch.look();
        List<StationForm.Light> stations = forms.light();
        return new MainOverview(
                stations.size(),
                stations.stream().mapToLong(StationForm.Light::totalMessages).sum(),
                deadLetters.counts().orElse(Map.of()).values().stream()
                        .mapToLong(Long::longValue)
                        .sum(),
                List.of(brokers(picture)),
                stations,
                false,
                true,
                // Byte rates are not sampled yet; an empty list draws an empty chart rather than a wrong one.
                List.of(),
                delayed(picture));
    }

    private static MainOverview.SystemComponent brokers(Picture picture) {
        List<MainOverview.Component> nodes = picture.cluster().stream()
                .flatMap(cluster -> cluster.nodeList().stream().map(node -> component(node, cluster)))
                .toList();
        List<MainOverview.Component> unhealthy = of(nodes, "unhealthy");
        List<MainOverview.Component> dangerous = of(nodes, "dangerous");
        return new MainOverview.SystemComponent(
                "memphis",
                new MainOverview.Components(unhealthy, dangerous, List.of(), of(nodes, "healthy")),
                !unhealthy.isEmpty() || nodes.isEmpty() ? "unhealthy" : dangerous.isEmpty() ? "healthy" : "dangerous",
                List.of(),
                nodes.size(),
                nodes.size() - unhealthy.size(),
                List.of());
    }

    private static List<MainOverview.Component> of(List<MainOverview.Component> nodes, String status) {
        return nodes.stream().filter(node -> node.status().equals(status)).toList();
    }

    private static MainOverview.Component component(ClusterReply.Node node, ClusterReply cluster) {
        double cores = Runtime.getRuntime().availableProcessors();
        double cpu = node.cpuPercent() == null ? 0 : node.cpuPercent();
        double used = bytes(node.diskBytes());
        double free = bytes(node.diskFreeBytes());
        return new MainOverview.Component(
                node.name() == null ? "memphis-" + (node.id() - 1) : node.name(),
                MainOverview.Stat.of(cores, cpu / 100),
                MainOverview.Stat.of(0, bytes(node.memoryBytes())),
                MainOverview.Stat.of(used + free, used),
                node.up(),
                status(node, cluster));
    }

    private static String status(ClusterReply.Node node, ClusterReply cluster) {
        return !node.up() ? "unhealthy" : cluster.problem(node).isPresent() ? "dangerous" : "healthy";
    }

    private static double bytes(@Nullable Long bytes) {
        return bytes == null ? 0 : bytes.doubleValue();
    }

    private static List<MainOverview.Delayed> delayed(Picture picture) {
        return picture.stations().stream()
                .map(station -> new MainOverview.Delayed(
                        station.name(),
                        station.groups().stream()
                                .filter(group -> group.undelivered() > 0)
                                .map(group -> new MainOverview.DelayedGroup(group.name(), group.undelivered()))
                                .toList()))
                .filter(station -> !station.cgs().isEmpty())
                .toList();
    }

    private static Response json(Object value) {
        return Response.json(200, Json.bytes(value));
    }
}
