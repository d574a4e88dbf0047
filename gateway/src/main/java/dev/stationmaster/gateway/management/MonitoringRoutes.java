package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.api.MonitoringEndpoints;
import dev.stationmaster.gateway.compat.AnswerForms;
import dev.stationmaster.gateway.compat.MainOverview;
import dev.stationmaster.gateway.compat.OverviewForm;
import dev.stationmaster.gateway.compat.StationForm;
import dev.stationmaster.gateway.compat.StationForms;
import dev.stationmaster.gateway.compat.StationOverview;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.deadletter.DeadLetterAdmin;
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

    public void addTo(ApiRouter router) {
        router.add(MonitoringEndpoints.GET_STATUS, _ -> new AnswerForms.Message("Ok"));
        router.add(MonitoringEndpoints.GET_CLUSTER_INFO, _ -> new AnswerForms.ClusterInfo(API_LEVEL, build));
        router.add(MonitoringEndpoints.GET_OVERVIEW, request -> main(request.rights()));
        router.add(MonitoringEndpoints.GET_STATION_OVERVIEW, this::station);
        router.add(MonitoringEndpoints.GET_AVAILABLE_REPLICAS, _ -> new AnswerForms.AvailableReplicas(nodesUp()));
    }

    private OverviewForm station(ApiRequest<Void> request) throws InterruptedException {
        return overview.of(MonitoringEndpoints.STATION.of(request), partition(request));
    }

    /// -1, 0, `null` and nothing all mean every partition.
    private static int partition(ApiRequest<?> request) {
        try {
            return Math.max(0, Integer.parseInt(MonitoringEndpoints.PARTITION.of(request)));
        } catch (NumberFormatException _) {
            return 0;
        }
    }

    private long nodesUp() {
        return watch.look().cluster().map(ClusterReply::nodeList).orElse(List.of()).stream()
                .filter(ClusterReply.Node::up)
                .count();
    }

    private MainOverview main(Rights rights) {
        Picture picture = watch.look();
        List<StationForm.Light> stations = forms.light(rights);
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
}
