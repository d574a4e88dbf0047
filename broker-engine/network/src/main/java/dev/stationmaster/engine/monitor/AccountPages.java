package dev.stationmaster.engine.monitor;

import dev.stationmaster.engine.monitor.Page.Answer;
import dev.stationmaster.engine.session.AccountTraffic;
import java.util.Map;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// `/accountz` and `/accstatz`.
final class AccountPages {
    private final MonitorSources sources;

    AccountPages(MonitorSources sources) {
        this.sources = sources;
    }

    Answer accountz(Query query) {
        MonitoredAccounts accounts = sources.accounts();
        ObjectNode json = sources.newPage();
        OptionalFields.put(json, "system_account", accounts.systemAccount());
        String account = accounts.resolve(query.text("acc"));
        if (account.isEmpty()) {
            OptionalFields.put(json, "accounts", accounts.names());
            return Answer.ok(json);
        }
        if (!accounts.names().contains(account)) {
            throw new Query.BadParameter("acc", account, "an account on this server");
        }
        AccountTraffic traffic = sources.sessions().trafficByAccount().getOrDefault(account, AccountTraffic.NONE);
        ObjectNode detail = json.putObject("account_detail")
                .put("account_name", account)
                .put("update_time", sources.start().toString());
        OptionalFields.put(detail, "is_system", account.equals(accounts.systemAccount()));
        detail.put("expired", false).put("complete", true);
        detail.put("jetstream_enabled", sources.clients().settings().jetstream() && accounts.hasJetStream(account));
        detail.put("leafnode_connections", leafCount(account)).put("client_connections", traffic.connections());
        detail.put("subscriptions", traffic.subscriptions());
        SubszPage.putStatistics(detail.putObject("sublist_stats"), traffic);
        return Answer.ok(json);
    }

    Answer accstatz(Query query) {
        boolean unused = query.flag("unused");
        Map<String, AccountTraffic> byAccount = sources.sessions().trafficByAccount();
        ObjectNode json = sources.newPage();
        ArrayNode list = json.putArray("account_statz");
        for (String account : sources.accounts().names()) {
            AccountTraffic traffic = byAccount.getOrDefault(account, AccountTraffic.NONE);
            long leafs = leafCount(account);
            if (unused || traffic.connections() + leafs > 0) {
                ObjectNode entry = list.addObject().put("acc", account).put("name", account);
                entry.put("conns", traffic.connections())
                        .put("leafnodes", leafs)
                        .put("total_conns", traffic.connections() + leafs);
                entry.put("num_subscriptions", traffic.subscriptions()).put("slow_consumers", traffic.slowConsumers());
                entry.putObject("sent").put("msgs", traffic.outMessages()).put("bytes", traffic.outBytes());
                entry.putObject("received").put("msgs", traffic.inMessages()).put("bytes", traffic.inBytes());
            }
        }
        return Answer.ok(json);
    }

    private long leafCount(String account) {
        return sources.leafReports().stream()
                .filter(leaf -> leaf.space().account().equals(account))
                .count();
    }
}
