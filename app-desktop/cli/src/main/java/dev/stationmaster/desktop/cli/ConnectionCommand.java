package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.gateway.api.ConnectionEndpoints;
import dev.stationmaster.gateway.contract.ConnectionsView;
import dev.stationmaster.gateway.contract.DisconnectRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Lists and closes client connections.
@Command(name = "connection", mixinStandardHelpOptions = true, description = "Manage client connections.")
final class ConnectionCommand extends CommandGroup {
    private static final String ROW = "%-4s %-8s %-20s %-20s %-22s %8s %8s  %s";
    private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(1);

    @Command(
            name = "ls",
            mixinStandardHelpOptions = true,
            description = "List the client connections of all nodes, with messages per second.")
    int list(
            @Mixin Remote remote,
            @Option(
                            names = "--filter",
                            paramLabel = "TEXT",
                            defaultValue = "",
                            description = "Words in the user, name, protocol, SDK or address; node:2 selects a node.")
                    String filter,
            @Option(
                            names = "--sort",
                            paramLabel = "ORDER",
                            defaultValue = "user",
                            description = "user, newest, in, out or pending (default: user).")
                    String sort,
            @Option(
                            names = "--limit",
                            paramLabel = "N",
                            defaultValue = "1000",
                            description = "Maximum number of connections (default: 1000).")
                    int limit)
            throws InterruptedException {
        var call = ConnectionEndpoints.LIST
                .call()
                .queryIfSet(ConnectionEndpoints.FILTER, filter)
                .query(ConnectionEndpoints.SORT, sort)
                .query(ConnectionEndpoints.LIMIT, limit);
        try (ApiClient api = remote.connect()) {
            ConnectionsView view = api.send(call);
            if (view.connections().stream().anyMatch(row -> row.rates() == null)) {
                Thread.sleep(SAMPLE_INTERVAL);
                view = api.send(call);
            }
            remote.report(view, lines(view));
        }
        return 0;
    }

    @Command(
            name = "disconnect",
            mixinStandardHelpOptions = true,
            description = "Close a client connection. The client may reconnect.")
    int disconnect(
            @Mixin Remote remote,
            @Parameters(paramLabel = "NODE", description = "Node number.") int node,
            @Parameters(paramLabel = "ID", description = "Connection ID on that node.") long id,
            @Option(names = "--yes", description = "Confirm the disconnection.") boolean yes) {
        try (ApiClient api = remote.connect()) {
            ConnectionsView.Row row = api.send(ConnectionEndpoints.GET.call(node, id));
            String client = row.address() + " of user '" + row.user() + "'";
            if (!yes) {
                throw ClusterException.wrongUsage(
                        "Connection " + id + " on node " + node + " is " + client + ". Add --yes to disconnect it");
            }
            remote.report(
                    api.send(ConnectionEndpoints.DISCONNECT.call().body(DisconnectRequest.of(row))),
                    "Disconnected " + client + ".");
        }
        return 0;
    }

    private static List<String> lines(ConnectionsView view) {
        List<String> lines = new ArrayList<>();
        if (view.matching() > 0) {
            lines.add(ROW.formatted("NODE", "ID", "USER", "SDK", "ADDRESS", "IN/S", "OUT/S", "NAME"));
        } else if (view.silentNodes().isEmpty()) {
            lines.add("No connections found.");
        }
        for (ConnectionsView.Row row : view.connections()) {
            ConnectionsView.Traffic rates = row.rates();
            lines.add(ROW.formatted(
                            row.node(),
                            row.id(),
                            row.internal() ? "(internal)" : row.user(),
                            row.sdk(),
                            row.address(),
                            rates == null ? "-" : rate(rates.inMessages()),
                            rates == null ? "-" : rate(rates.outMessages()),
                            row.name())
                    .stripTrailing());
        }
        if (view.connections().size() < view.matching()) {
            lines.add(String.format(
                    Locale.ROOT,
                    "Showing %,d of %,d connections. Use --filter or --limit to see others.",
                    view.connections().size(),
                    view.matching()));
        }
        view.silentNodes()
                .forEach(node -> lines.add("Node " + node + " did not respond; its connections are unknown."));
        return lines;
    }

    private static String rate(double perSecond) {
        return String.format(Locale.ROOT, "%.1f", perSecond);
    }
}
