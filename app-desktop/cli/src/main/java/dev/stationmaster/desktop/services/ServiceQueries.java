package dev.stationmaster.desktop.services;

import dev.stationmaster.desktop.link.ConnectionsLink;
import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.gateway.contract.ClosedConnectionsView.Outcome;
import dev.stationmaster.gateway.contract.ConnectionsView.Order;
import dev.stationmaster.gateway.contract.GroupView;
import java.util.List;
import java.util.stream.Stream;

/// Reads the services of a cluster. Blocks.
public final class ServiceQueries {
    /// Each costs a request at every refresh.
    private static final int GROUPS_MAX = 10;

    private ServiceQueries() {}

    public static ServiceDirectory directory(ConsoleLink link) {
        return new ServiceDirectory(link.connections().map(), link.groups().groups());
    }

    /// @param listsConnections whether the user may list connections
    public static ServiceReport report(
            ConsoleLink link, ServiceDirectory directory, Service service, boolean listsConnections) {
        List<GroupView> groups = service.inputs().stream()
                .filter(input -> !input.flow().group().isEmpty())
                .limit(GROUPS_MAX)
                .flatMap(input -> group(link, input))
                .toList();
        ConnectionsLink connections = link.connections();
        String filter = service.connectionFilter();
        return ServiceReport.of(
                directory,
                service,
                groups,
                listsConnections ? connections.list(filter, Order.NEWEST) : null,
                listsConnections ? connections.closed(Outcome.ALL, filter) : null);
    }

    private static Stream<GroupView> group(ConsoleLink link, Service.Link input) {
        try {
            return Stream.of(link.group(input.peer().name(), input.flow().group()));
        } catch (LinkException _) {
            // It was deleted or does not respond. The report says that it is incomplete.
            return Stream.empty();
        }
    }
}
