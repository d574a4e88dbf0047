package dev.stationmaster.engine.nodeapi;

import dev.stationmaster.engine.meta.StreamRef;
import dev.stationmaster.engine.monitor.StreamsQuery;
import dev.stationmaster.engine.replication.GroupId;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// The streams and consumers of `/jsz`, in nats-server's format. Waits for their leaders.
final class StreamsPage {
    /// What nats-server reports where nothing is reserved for an account.
    private static final BigInteger NO_LIMIT = BigInteger.TWO.pow(Long.SIZE).subtract(BigInteger.ONE);

    private static final Duration USAGE_TIMEOUT = Duration.ofSeconds(2);

    private final StreamsQuery query;
    private final int node;

    private record AccountFigures(AccountStreams streams, JetStreamStats stats, List<JsonNode> infos) {}

    StreamsPage(StreamsQuery query, int node) {
        this.query = query;
        this.node = node;
    }

    /// Returns the node's statistics, which it also writes.
    JetStreamStats writeTo(ObjectNode json, List<AccountStreams> accounts) {
        List<AccountFigures> all = accounts.stream()
                .sorted(Comparator.comparing(AccountStreams::account))
                .map(account ->
                        new AccountFigures(account, JetStreamStats.measure(account, USAGE_TIMEOUT), account.infos()))
                .toList();
        JetStreamStats stats =
                all.stream().map(AccountFigures::stats).reduce(JetStreamStats.NONE, JetStreamStats::plus);
        stats.writeTo(json).put("total", all.size());
        stats.usage()
                .ifPresent(used -> json.put("streams", used.streams())
                        .put("messages", used.messages())
                        .put("bytes", used.memoryBytes() + used.fileBytes()));
        json.put("consumers", consumerCount(all.stream().flatMap(account -> account.infos().stream())));
        if (query.raft()) {
            List<JsonNode> led = all.stream()
                    .flatMap(account -> account.infos().stream().filter(info -> leads(account.streams(), info)))
                    .toList();
            json.put("streams_leader", led.size()).put("consumers_leader", consumerCount(led.stream()));
        }
        if (query.accounts()) {
            all.stream()
                    .filter(account -> query.account().isEmpty()
                            || account.streams().account().equals(query.account()))
                    .skip(query.offset())
                    .limit(query.limit())
                    .forEach(account -> writeAccount(
                            json.withArrayProperty("account_details").addObject(), account));
        }
        return stats;
    }

    private void writeAccount(ObjectNode json, AccountFigures figures) {
        AccountStreams account = figures.streams();
        figures.stats()
                .writeTo(json.put("name", account.account()).put("id", account.account()))
                .put("accounts", 0);
        json.put("reserved_memory", reserved(account.limits().memory()))
                .put("reserved_storage", reserved(account.limits().storage()));
        for (JsonNode info : figures.infos()) {
            if (query.streams() && (!query.streamLeaderOnly() || leads(account, info))) {
                writeStream(json.withArrayProperty("stream_detail").addObject(), account, info);
            }
        }
    }

    private void writeStream(ObjectNode json, AccountStreams account, JsonNode info) {
        json.put("name", name(info));
        Stream.of("created", "cluster", "state", "config", "mirror", "sources")
                .filter(field -> info.has(field) && (query.config() || !field.equals("config")))
                .forEach(field -> json.set(field, info.get(field)));
        Optional<String> raftGroup =
                group(account, info).filter(_ -> query.raft()).map(GroupId::name);
        raftGroup.ifPresent(group -> json.put("stream_raft_group", group));
        for (JsonNode consumer : query.consumers() ? account.consumers(name(info)) : List.<JsonNode>of()) {
            json.withArrayProperty("consumer_detail")
                    .add(query.config() ? consumer : ((ObjectNode) consumer).without("config"));
            raftGroup.ifPresent(group -> json.withArrayProperty("consumer_raft_groups")
                    .addObject()
                    .put("name", consumer.path("name").asString(""))
                    .put("raft_group", group));
        }
    }

    private boolean leads(AccountStreams account, JsonNode info) {
        return group(account, info)
                .filter(group -> account.groups().leader(group) == node)
                .isPresent();
    }

    /// Empty for a stream that was just deleted.
    private static Optional<GroupId> group(AccountStreams account, JsonNode info) {
        return Optional.ofNullable(account.directory().stream(name(info))).map(StreamRef::group);
    }

    private static String name(JsonNode info) {
        return info.path("config").path("name").asString("");
    }

    private static long consumerCount(Stream<JsonNode> infos) {
        return infos.mapToLong(info -> info.path("state").path("consumer_count").asLong(0))
                .sum();
    }

    private static BigInteger reserved(long limit) {
        return limit < 0 ? NO_LIMIT : BigInteger.valueOf(limit);
    }
}
