package dev.stationmaster.engine.monitor;

import dev.stationmaster.engine.leaf.LeafReport;
import dev.stationmaster.engine.leaf.Leafs;
import dev.stationmaster.engine.metrics.NodeCounters;
import dev.stationmaster.engine.net.ClientServer;
import dev.stationmaster.engine.router.SwitchBoard;
import dev.stationmaster.engine.session.SessionRegistry;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Where the pages get their values.
///
/// @param leafs empty where no leaf nodes are configured
/// @param httpPort of the monitoring listener, -1 without one
/// @param serving whether clients are accepted yet
public record MonitorSources(
        ClientServer clients,
        SwitchBoard board,
        MonitoredAccounts accounts,
        NodeReport report,
        Supplier<Optional<Leafs>> leafs,
        String httpHost,
        IntSupplier httpPort,
        BooleanSupplier serving,
        Instant start) {

    String serverId() {
        return clients.settings().serverId();
    }

    String serverName() {
        return clients.settings().serverName();
    }

    NodeCounters counters() {
        return clients.services().counters();
    }

    SessionRegistry sessions() {
        return clients.services().registry();
    }

    List<LeafReport> leafReports() {
        return leafs.get().map(Leafs::reports).orElse(List.of());
    }

    /// A new page with the fields that most pages begin with.
    ObjectNode newPage() {
        return JsonNodeFactory.instance
                .objectNode()
                .put("server_id", serverId())
                .put("now", Instant.now().toString());
    }
}
