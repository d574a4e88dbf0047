package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.gateway.api.ConnectionEndpoints;
import dev.stationmaster.gateway.contract.SystemMapView;
import dev.stationmaster.gateway.contract.SystemMapView.Flow;
import dev.stationmaster.gateway.contract.SystemMapView.Vertex;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Prints the system map as a table of flows.
@Command(
        name = "map",
        mixinStandardHelpOptions = true,
        description = "Show which services publish to and consume from which stations, with rates, lag and problems.")
final class MapCommand implements Callable<Integer> {
    @Mixin
    private final Remote remote = new Remote();

    @Option(names = "--forget", description = "First remove the services and flows that have gone.")
    private boolean forget;

    @Override
    public Integer call() {
        try (ApiClient api = remote.connect()) {
            if (forget) {
                api.send(ConnectionEndpoints.FORGET_GONE.call());
            }
            SystemMapView map = api.send(ConnectionEndpoints.MAP.call());
            remote.report(map, lines(map));
        }
        return 0;
    }

    static List<String> lines(SystemMapView map) {
        Map<String, String> labels = map.vertices().stream().collect(Collectors.toMap(Vertex::id, MapCommand::label));
        int width = labels.values().stream().mapToInt(String::length).reduce(4, Math::max);
        String row = "%-" + width + "s  %-" + width + "s  %-11s %9s %9s  %s";
        List<String> lines = new ArrayList<>();
        lines.add(
                map.flows().isEmpty()
                        ? "No flows are recorded."
                        : row.formatted("FROM", "TO", "FLOW", "MSGS/S", "LAG", "GROUP"));
        for (Flow flow : map.flows()) {
            String lag = flow.group().isEmpty() ? "" : Objects.toString(flow.lag(), "-");
            lines.add(row.formatted(
                            labels.get(flow.from()),
                            labels.get(flow.to()),
                            flow.kind(),
                            rate(flow, map.gaps().isEmpty()),
                            lag,
                            flow.groupLabel())
                    .stripTrailing());
        }
        Stream.concat(
                        map.vertices().stream().map(Vertex::problems),
                        map.flows().stream().map(Flow::problems))
                .flatMap(List::stream)
                .distinct()
                .forEach(problem -> lines.add(problem.severity() + ": " + problem.text()));
        lines.addAll(map.gaps());
        return lines;
    }

    private static String label(Vertex vertex) {
        return (vertex.kind().equals(SystemMapView.UNNAMED) ? "" : vertex.kind() + " ")
                + vertex.label()
                + (vertex.instances() > 1 ? " (" + vertex.instances() + ")" : "");
    }

    private static String rate(Flow flow, boolean isMapComplete) {
        if (flow.goneSinceMillis() > 0) {
            return isMapComplete ? "gone" : "unknown";
        }
        return flow.rate() == null ? "-" : String.format(Locale.ROOT, "%.1f", flow.rate());
    }
}
