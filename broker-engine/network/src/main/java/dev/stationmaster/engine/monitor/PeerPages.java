package dev.stationmaster.engine.monitor;

import dev.stationmaster.engine.leaf.LeafReport;
import dev.stationmaster.engine.link.RouteStats;
import dev.stationmaster.engine.metrics.TrafficCounter;
import dev.stationmaster.engine.monitor.Page.Answer;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// The pages about connections to other servers: `/routez`, `/leafz` and `/gatewayz`.
final class PeerPages {
    private final MonitorSources sources;

    PeerPages(MonitorSources sources) {
        this.sources = sources;
    }

    Answer routez(Query query) {
        boolean subjects = query.subscriptionList();
        List<NodeReport.RouteReport> routes = sources.report().routes();
        Instant now = Instant.now();
        ObjectNode json =
                sources.newPage().put("server_name", sources.serverName()).put("num_routes", routes.size());
        ArrayNode list = json.putArray("routes");
        for (NodeReport.RouteReport route : routes) {
            RouteStats stats = route.stats();
            Instant active =
                    Collections.max(List.of(stats.start(), stats.traffic().lastActivity()));
            ObjectNode entry = list.addObject().put("rid", stats.slot());
            entry.put("remote_id", route.remoteId()).put("remote_name", route.remoteName());
            // Each node dials every other one.
            entry.put("did_solicit", true).put("is_configured", route.configured());
            entry.put("ip", stats.host()).put("port", stats.port());
            entry.put("start", stats.start().toString()).put("last_activity", active.toString());
            OptionalFields.putRoundTrip(entry, stats.roundTripNanos());
            entry.put("uptime", Spans.uptime(Duration.between(stats.start(), now)))
                    .put("idle", Spans.uptime(Duration.between(active, now)));
            entry.put("pending_size", stats.pendingBytes()).put("compression", "off");
            List<MonitoredAccounts.AccountSubject> interest =
                    putTraffic(entry, stats.traffic(), stats.slot(), subjects);
            if (query.subscriptionDetails()) {
                ArrayNode details = entry.putArray("subscriptions_list_detail");
                interest.forEach(each ->
                        details.addObject().put("account", each.account()).put("subject", each.subject()));
            }
        }
        return Answer.ok(json);
    }

    Answer leafz(Query query) {
        boolean subjects = query.flag("subs");
        String account = sources.accounts().resolve(query.text("acc"));
        List<LeafReport> leafs = sources.leafReports().stream()
                .filter(leaf -> account.isEmpty() || leaf.space().account().equals(account))
                .toList();
        ObjectNode json = sources.newPage().put("leafnodes", leafs.size());
        ArrayNode list = json.putArray("leafs");
        for (LeafReport leaf : leafs) {
            ObjectNode entry = list.addObject()
                    .put("id", leaf.id())
                    .put("name", leaf.name())
                    .put("is_spoke", leaf.spoke());
            entry.put("account", leaf.space().account())
                    .put("ip", leaf.ip())
                    .put("port", leaf.port())
                    .put("compression", "off");
            OptionalFields.putRoundTrip(entry, leaf.roundTripNanos());
            putTraffic(entry, leaf.traffic(), leaf.id(), subjects);
        }
        return Answer.ok(json);
    }

    /// Gateways are not supported, so there are never any.
    Answer gatewayz() {
        ObjectNode json = sources.newPage();
        json.putObject("outbound_gateways");
        json.putObject("inbound_gateways");
        return Answer.ok(json);
    }

    /// Returns the peer's subscriptions.
    private List<MonitoredAccounts.AccountSubject> putTraffic(
            ObjectNode json, TrafficCounter.Totals traffic, int peer, boolean subjects) {
        List<MonitoredAccounts.AccountSubject> interest =
                sources.accounts().subjects(sources.board().remotePatterns(peer));
        json.put("in_msgs", traffic.inMessages()).put("out_msgs", traffic.outMessages());
        json.put("in_bytes", traffic.inBytes())
                .put("out_bytes", traffic.outBytes())
                .put("subscriptions", interest.size());
        if (subjects) {
            OptionalFields.put(
                    json,
                    "subscriptions_list",
                    interest.stream()
                            .map(MonitoredAccounts.AccountSubject::subject)
                            .toList());
        }
        return interest;
    }
}
