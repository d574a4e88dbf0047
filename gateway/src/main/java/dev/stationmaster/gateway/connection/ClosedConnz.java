package dev.stationmaster.gateway.connection;

import dev.stationmaster.gateway.contract.ClosedConnectionsView;
import dev.stationmaster.gateway.contract.ConnectionsView;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// A node's `/connz?state=closed&group=true` page.
///
/// @param groups null if the node runs a release that does not group its closed connections
public record ClosedConnz(@Nullable List<Group> groups) {

    public record Group(
            boolean refused,
            String cause,
            String message,
            String type,
            String user,
            String name,
            String lang,
            String version,
            String ip,
            long count,
            Instant first,
            Instant last) {

        /// @param sdkNames as [SdkClientNames#read]
        ClosedConnectionsView.Row toRow(int node, Map<String, List<String>> sdkNames) {
            String id = ConnectionsView.sdkConnectionId(type, name);
            String label = id.isEmpty() ? name : String.join(", ", new TreeSet<>(sdkNames.getOrDefault(id, List.of())));
            return new ClosedConnectionsView.Row(
                    node,
                    refused,
                    cause,
                    message,
                    type,
                    user,
                    label,
                    (lang + " " + version).strip(),
                    ip,
                    count,
                    first.toEpochMilli(),
                    last.toEpochMilli());
        }
    }
}
