package dev.stationmaster.engine.monitor;

import dev.stationmaster.engine.metrics.NodeCounters;
import dev.stationmaster.engine.metrics.TrafficCounter;
import java.util.List;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// The `statsz` object of `$SYS.REQ.SERVER.PING`: a selection from `/varz`, partly under other names.
final class ServerStats {
    private static final List<String> FROM_VARZ = List.of(
            "start",
            "mem",
            "cores",
            "cpu",
            "connections",
            "total_connections",
            "subscriptions",
            "slow_consumers",
            "slow_consumer_stats",
            "stale_connections",
            "stale_connection_stats",
            "stalled_clients",
            "gomemlimit",
            "gomaxprocs");

    private ServerStats() {}

    static ObjectNode of(ObjectNode varz, MonitorSources sources) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        FROM_VARZ.forEach(name -> json.set(name, varz.get(name)));
        json.put("active_accounts", sources.accounts().names().size());
        NodeCounters counters = sources.counters();
        for (String name : List.of("sent", "sent_to_clients")) {
            json.putObject(name).put("msgs", counters.outMessages()).put("bytes", counters.outBytes());
        }
        for (String name : List.of("received", "received_from_clients")) {
            json.putObject(name).put("msgs", counters.inMessages()).put("bytes", counters.inBytes());
        }
        List<NodeReport.RouteReport> routes = sources.report().routes();
        for (NodeReport.RouteReport route : routes) {
            TrafficCounter.Totals traffic = route.stats().traffic();
            ObjectNode entry = json.withArrayProperty("routes")
                    .addObject()
                    .put("rid", route.stats().slot())
                    .put("name", route.remoteName());
            entry.putObject("sent").put("msgs", traffic.outMessages()).put("bytes", traffic.outBytes());
            entry.putObject("received").put("msgs", traffic.inMessages()).put("bytes", traffic.inBytes());
            entry.put("pending", route.stats().pendingBytes());
        }
        json.put("active_servers", routes.size() + 1);
        if (!varz.path("jetstream").isEmpty()) {
            json.set("jetstream", varz.get("jetstream"));
        }
        return json;
    }
}
