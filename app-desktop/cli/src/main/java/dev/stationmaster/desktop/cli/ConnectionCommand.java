package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.gateway.api.ConnectionEndpoints;
import dev.stationmaster.gateway.contract.ClosedConnectionsView;
import dev.stationmaster.gateway.contract.ClosedConnectionsView.Outcome;
import dev.stationmaster.gateway.contract.ConnectionsView;
import dev.stationmaster.gateway.contract.DisconnectRequest;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Lists and closes client connections.
@Command(name = "connection", mixinStandardHelpOptions = true, description = "Manage client connections.")
final class ConnectionCommand extends CommandGroup {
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
                            description =
                                    "Words in the user, name, protocol, SDK, address, producers or members. node:, station:,"
                                            + " group:, member: and producer: match a whole value.")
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
                    int limit,
            @Option(
                            names = "--refused",
                            description = "List recently refused clients instead, latest first, with the reason.")
                    boolean refused,
            @Option(
                            names = "--closed",
                            description = "List recently closed connections instead, latest first, with the reason.")
                    boolean closed)
            throws InterruptedException {
        if (refused || closed) {
            return listClosed(
                    remote,
                    refused && closed ? Outcome.ALL : refused ? Outcome.REFUSED : Outcome.CLOSED,
                    filter,
                    limit);
        }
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
            remote.report(view, ConnectionLines.open(view));
        }
        return 0;
    }

    private static int listClosed(Remote remote, Outcome outcome, String filter, int limit) {
        try (ApiClient api = remote.connect()) {
            ClosedConnectionsView view = api.send(ConnectionEndpoints.CLOSED
                    .call()
                    .query(ConnectionEndpoints.OUTCOME, outcome.id())
                    .queryIfSet(ConnectionEndpoints.FILTER, filter)
                    .query(ConnectionEndpoints.LIMIT, limit));
            remote.report(view, ConnectionLines.closed(view));
        }
        return 0;
    }

    @Command(
            name = "info",
            mixinStandardHelpOptions = true,
            description = "Show a connection with its producers, members and subscriptions.")
    int info(
            @Mixin Remote remote,
            @Parameters(paramLabel = "NODE", description = "Node number.") int node,
            @Parameters(paramLabel = "ID", description = "Connection ID on that node.") long id) {
        try (ApiClient api = remote.connect()) {
            QueueArgument.loadLabels(api, remote);
            ConnectionsView.Row row = api.send(ConnectionEndpoints.GET.call(node, id));
            remote.report(row, ConnectionLines.details(row));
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
                remote.confirmation()
                        .require(
                                "Connection " + id + " on node " + node + " is " + client + ".",
                                "Add --yes to disconnect it",
                                "Disconnect it?");
            }
            remote.report(
                    api.send(ConnectionEndpoints.DISCONNECT.call().body(DisconnectRequest.of(row))),
                    "Disconnected " + client + ".");
        }
        return 0;
    }
}
