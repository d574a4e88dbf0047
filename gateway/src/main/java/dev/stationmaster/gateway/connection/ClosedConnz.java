package dev.stationmaster.gateway.connection;

import dev.stationmaster.gateway.contract.ClosedConnectionsView;
import java.time.Instant;
import java.util.List;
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

        ClosedConnectionsView.Row toRow(int node) {
            return new ClosedConnectionsView.Row(
                    node,
                    refused,
                    cause,
                    message,
                    type,
                    user,
                    name,
                    (lang + " " + version).strip(),
                    ip,
                    count,
                    first.toEpochMilli(),
                    last.toEpochMilli());
        }
    }
}
