package dev.stationmaster.engine.nodeapi;

import dev.stationmaster.engine.DiskReserve;
import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.contract.NodeHealth;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.ingest.Publishers;
import dev.stationmaster.engine.jsapi.Quota;
import dev.stationmaster.engine.link.Links;
import dev.stationmaster.engine.meta.Directory;
import dev.stationmaster.engine.meta.PartitionNames;
import dev.stationmaster.engine.meta.StreamRef;
import dev.stationmaster.engine.monitor.NodeReport;
import dev.stationmaster.engine.monitor.StreamsQuery;
import dev.stationmaster.engine.partition.ReplicaUsage;
import dev.stationmaster.engine.replication.GroupId;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// What the monitoring pages report about the groups, streams and links of this node. Thread-safe.
public final class GroupReport implements NodeReport {
    /// For a busy replica to report its usage. Scrapers give `/varz` little time.
    private static final Duration VARZ_TIMEOUT = Duration.ofMillis(500);

    private final NodeConfig config;
    private final JetStreamSettings settings;
    private final Links links;
    private final LongSupplier flushes;
    private final RaftPage raft;
    private final Supplier<List<AccountStreams>> accounts;
    private final HealthMonitor health;
    private final Supplier<List<Publishers.Source>> sources;

    /// @param domain `""` for none
    /// @param limits of the whole broker
    public record JetStreamSettings(String domain, Quota.Room limits) {}

    /// A report without producers.
    public GroupReport(
            NodeConfig config,
            JetStreamSettings settings,
            Links links,
            LongSupplier flushes,
            RaftPage raft,
            Supplier<List<AccountStreams>> accounts,
            HealthMonitor health) {
        this(config, settings, links, flushes, raft, accounts, health, List::of);
    }

    /// @param flushes how often the logs of this node were flushed
    /// @param accounts that keep streams; the first one's meta group spans the cluster
    /// @param sources the clients that publish to the first account
    public GroupReport(
            NodeConfig config,
            JetStreamSettings settings,
            Links links,
            LongSupplier flushes,
            RaftPage raft,
            Supplier<List<AccountStreams>> accounts,
            HealthMonitor health,
            Supplier<List<Publishers.Source>> sources) {
        this.config = config;
        this.settings = settings;
        this.links = links;
        this.flushes = flushes;
        this.raft = raft;
        this.accounts = accounts;
        this.health = health;
        this.sources = sources;
    }

    /// Name of a supervised node.
    public static String numbered(int node) {
        return "memphis-" + (node - 1);
    }

    @Override
    public Map<Long, Set<ProducerReport>> producers() {
        List<AccountStreams> all = accounts.get();
        if (all.isEmpty()) {
            return Map.of();
        }
        Directory directory = all.getFirst().directory();
        Map<Long, Set<ProducerReport>> byClient = new HashMap<>();
        for (Publishers.Source source : sources.get()) {
            StreamRef stream = directory.stream(source.streamId());
            if (stream != null) {
                String station = stream.station().isEmpty()
                        ? StationsReply.STREAM + stream.name()
                        : PartitionNames.external(stream.station());
                byClient.computeIfAbsent(source.clientId(), _ -> new HashSet<>())
                        .add(new ProducerReport(station, source.producer()));
            }
        }
        return byClient;
    }

    @Override
    public Optional<String> problem() {
        return health.assess().failure();
    }

    @Override
    public Optional<String> metaProblem() {
        return health.problemOf(GroupId.META);
    }

    @Override
    public Optional<String> localFault() {
        return health.localFault();
    }

    @Override
    public Optional<HealthError> check(String account, String stream, String consumer) {
        return accounts.get().stream()
                .filter(each -> each.account().equals(account))
                .findFirst()
                .map(found -> new AssetHealth(found, health.forGroups(found.groups())).check(stream, consumer))
                .orElseGet(() -> Optional.of(NodeReport.accountNotFound(account)));
    }

    @Override
    public Optional<NodeHealth> health() {
        return Optional.of(health.assess());
    }

    @Override
    public ObjectNode jetStream() {
        List<AccountStreams> all = accounts.get();
        JetStreamStats stats = all.stream()
                .map(account -> JetStreamStats.measure(account, VARZ_TIMEOUT))
                .reduce(JetStreamStats.NONE, JetStreamStats::plus);
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        writeConfig(json.putObject("config"), stats);
        stats.writeTo(json.putObject("stats"))
                .put("streams", all.getFirst().directory().streams().size())
                .put("log_flushes", flushes.getAsLong())
                .put("feature_level", all.getFirst().groups().features().current());
        return isAlone() ? json : json.set("meta", raft.metaCluster());
    }

    @Override
    public Optional<ObjectNode> streams(StreamsQuery query) {
        List<AccountStreams> all = accounts.get();
        if (query.leaderOnly() && all.getFirst().groups().leader(GroupId.META) != config.node()) {
            return Optional.empty();
        }
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        writeConfig(json.putObject("config"), new StreamsPage(query, config.node()).writeTo(json, all));
        return Optional.of(isAlone() ? json : json.set("meta_cluster", raft.metaCluster()));
    }

    private void writeConfig(ObjectNode json, JetStreamStats stats) {
        // Memory streams are stored in files too, so the same free space bounds both kinds.
        long freeBytes = DiskReserve.freeBytes(config.directory());
        ReplicaUsage used = stats.usage().orElse(ReplicaUsage.NONE);
        json.put("max_memory", capacity(settings.limits().memory(), used.memoryBytes(), freeBytes));
        json.put("max_storage", capacity(settings.limits().storage(), used.fileBytes(), freeBytes));
        json.put("store_dir", config.directory().toString())
                .put("sync_interval", config.syncInterval().toNanos());
        json.put("sync_always", config.sync() == NodeConfig.Sync.ALWAYS).put("strict", true);
        if (!settings.domain().isEmpty()) {
            json.put("domain", settings.domain());
        }
    }

    /// The usage at which the node rejects messages; -1 if there is no limit and the volume's size is unknown.
    ///
    /// @param limitBytes -1 for none
    private static long capacity(long limitBytes, long usedBytes, long freeBytes) {
        if (freeBytes == Long.MAX_VALUE) {
            return limitBytes;
        }
        return limitBytes < 0 ? usedBytes + freeBytes : Math.min(limitBytes, usedBytes + freeBytes);
    }

    @Override
    public ObjectNode raftGroups(String account, String group) {
        return raft.groups(accounts.get(), account, group);
    }

    @Override
    public List<RouteReport> routes() {
        return nodes().stream()
                .map(NodeConfig.Member::node)
                .flatMap(node -> links.stats(node).stream())
                .map(stats -> new RouteReport(raft.nodeName(stats.slot()), raft.nodeName(stats.slot()), true, stats))
                .toList();
    }

    @Override
    public Optional<ClusterListener> cluster() {
        List<String> urls = nodes().stream()
                .filter(member -> member.node() != config.node())
                .map(member -> member.host() + ":" + member.linkPort())
                .toList();
        return isAlone()
                ? Optional.empty()
                : Optional.of(new ClusterListener(
                        config.clusterName(), config.peerHost(), config.ports().cluster(), urls));
    }

    private List<NodeConfig.Member> nodes() {
        List<AccountStreams> all = accounts.get();
        return all.isEmpty() ? config.members() : all.getFirst().groups().nodes();
    }

    private boolean isAlone() {
        return nodes().size() == 1;
    }
}
