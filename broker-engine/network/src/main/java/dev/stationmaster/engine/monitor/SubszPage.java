package dev.stationmaster.engine.monitor;

import dev.stationmaster.engine.session.AccountTraffic;
import dev.stationmaster.engine.session.Session;
import dev.stationmaster.engine.session.SessionReport;
import dev.stationmaster.engine.subject.SubjectPattern;
import java.util.Comparator;
import java.util.List;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// `/subsz`: statistics of the routing table and, on request, its client subscriptions. The table has no cache, so the
/// cache's statistics, fanout included, are 0.
final class SubszPage implements Page {
    private final MonitorSources sources;

    SubszPage(MonitorSources sources) {
        this.sources = sources;
    }

    @Override
    public Answer answer(Query query) {
        String test = query.text("test");
        if (!test.isEmpty() && !SubjectPattern.isValidSubject(test)) {
            throw new Query.BadParameter("test", test, "a literal subject");
        }
        String account = sources.accounts().resolve(query.text("acc"));
        List<ObjectNode> all =
                query.subscriptionDetails() || query.subscriptionList() ? list(account, test) : List.of();
        List<ObjectNode> shown = query.page(all);
        ObjectNode json = all.isEmpty() ? JsonNodeFactory.instance.objectNode() : sources.newPage();
        if (account.isEmpty()) {
            putStatistics(
                    json,
                    sources.board().subscriptionCount(),
                    sources.board().insertCount(),
                    sources.counters().inMessages());
        } else {
            putStatistics(json, sources.sessions().trafficByAccount().getOrDefault(account, AccountTraffic.NONE));
        }
        if (!all.isEmpty()) {
            json.put("total", shown.size()).put("offset", query.offset()).put("limit", query.limit());
            json.putArray("subscriptions_list").addAll(shown);
        }
        return Answer.ok(json);
    }

    static void putStatistics(ObjectNode json, AccountTraffic traffic) {
        putStatistics(json, traffic.subscriptions(), traffic.subscriptionsAdded(), traffic.inMessages());
    }

    private static void putStatistics(ObjectNode json, long subscriptions, long inserts, long matches) {
        json.put("num_subscriptions", subscriptions).put("num_cache", 0);
        json.put("num_inserts", inserts)
                .put("num_removes", Math.max(0, inserts - subscriptions))
                .put("num_matches", matches);
        json.put("cache_hit_rate", 0).put("max_fanout", 0).put("avg_fanout", 0);
    }

    static ObjectNode describe(SessionReport.Subscribed subscribed, SessionReport client) {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("account", client.account())
                .put("subject", subscribed.subject());
        OptionalFields.put(json, "qgroup", subscribed.queue());
        json.put("sid", subscribed.sid()).put("msgs", subscribed.delivered());
        OptionalFields.put(json, "max", subscribed.max());
        return json.put("cid", client.clientId());
    }

    private List<ObjectNode> list(String account, String test) {
        return sources.sessions().sessions().stream()
                .map(Session::report)
                .filter(client -> account.isEmpty() || client.account().equals(account))
                .sorted(Comparator.comparingLong(SessionReport::clientId))
                .flatMap(client -> client.subscriptions().stream()
                        .filter(each -> test.isEmpty() || SubjectPattern.matches(each.subject(), test))
                        .map(each -> describe(each, client)))
                .toList();
    }
}
