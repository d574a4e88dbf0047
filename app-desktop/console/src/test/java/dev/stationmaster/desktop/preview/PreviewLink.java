package dev.stationmaster.desktop.preview;

import dev.stationmaster.desktop.link.BackupLink;
import dev.stationmaster.desktop.link.BucketLink;
import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.link.Credentials;
import dev.stationmaster.desktop.link.ExportSpan;
import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.desktop.link.MessageQuery;
import dev.stationmaster.desktop.link.TroubleshootingLink;
import dev.stationmaster.engine.contract.MqttPublishRequest;
import dev.stationmaster.engine.contract.MqttSessionDetails;
import dev.stationmaster.engine.contract.MqttSessionRequests;
import dev.stationmaster.engine.contract.NodeHealth;
import dev.stationmaster.engine.contract.filter.Candidate;
import dev.stationmaster.engine.contract.filter.MessageFilter;
import dev.stationmaster.gateway.contract.ActivityView;
import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.ClusterView;
import dev.stationmaster.gateway.contract.ConnectView;
import dev.stationmaster.gateway.contract.DeadLettersView;
import dev.stationmaster.gateway.contract.DeleteMessages;
import dev.stationmaster.gateway.contract.Diagnosis;
import dev.stationmaster.gateway.contract.DoneView;
import dev.stationmaster.gateway.contract.EventKind;
import dev.stationmaster.gateway.contract.EventView;
import dev.stationmaster.gateway.contract.ExportView;
import dev.stationmaster.gateway.contract.FollowView;
import dev.stationmaster.gateway.contract.GroupChange;
import dev.stationmaster.gateway.contract.GroupReset;
import dev.stationmaster.gateway.contract.GroupView;
import dev.stationmaster.gateway.contract.GroupsView;
import dev.stationmaster.gateway.contract.JobRequest;
import dev.stationmaster.gateway.contract.JobView;
import dev.stationmaster.gateway.contract.JobsView;
import dev.stationmaster.gateway.contract.JourneyView;
import dev.stationmaster.gateway.contract.LetterComparison;
import dev.stationmaster.gateway.contract.LetterSelection;
import dev.stationmaster.gateway.contract.MendPreview;
import dev.stationmaster.gateway.contract.MessageLoss;
import dev.stationmaster.gateway.contract.MessagePlace;
import dev.stationmaster.gateway.contract.MessagesView;
import dev.stationmaster.gateway.contract.MqttSessionNamesView;
import dev.stationmaster.gateway.contract.MqttSessionsView;
import dev.stationmaster.gateway.contract.Notice;
import dev.stationmaster.gateway.contract.NoticeKind;
import dev.stationmaster.gateway.contract.NotificationRequest;
import dev.stationmaster.gateway.contract.NotificationsView;
import dev.stationmaster.gateway.contract.OrderView;
import dev.stationmaster.gateway.contract.PayloadEdit;
import dev.stationmaster.gateway.contract.PayloadFields;
import dev.stationmaster.gateway.contract.ProduceRequest;
import dev.stationmaster.gateway.contract.ProtocolAddresses;
import dev.stationmaster.gateway.contract.ResendAttemptsView;
import dev.stationmaster.gateway.contract.ResendPlacement;
import dev.stationmaster.gateway.contract.ResendResults;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.contract.Role;
import dev.stationmaster.gateway.contract.SchedulesView;
import dev.stationmaster.gateway.contract.SchemaActivation;
import dev.stationmaster.gateway.contract.SchemaChange;
import dev.stationmaster.gateway.contract.SchemaRequest;
import dev.stationmaster.gateway.contract.SchemaRule;
import dev.stationmaster.gateway.contract.SchemaTrial;
import dev.stationmaster.gateway.contract.SchemaView;
import dev.stationmaster.gateway.contract.SchemasView;
import dev.stationmaster.gateway.contract.StandardPorts;
import dev.stationmaster.gateway.contract.StationChange;
import dev.stationmaster.gateway.contract.StationDefaultsView;
import dev.stationmaster.gateway.contract.StationHistoryView;
import dev.stationmaster.gateway.contract.StationRequest;
import dev.stationmaster.gateway.contract.StationSchema;
import dev.stationmaster.gateway.contract.StationView;
import dev.stationmaster.gateway.contract.StationsView;
import dev.stationmaster.gateway.contract.StreamChange;
import dev.stationmaster.gateway.contract.StreamLimits;
import dev.stationmaster.gateway.contract.TopicPublishRequest;
import dev.stationmaster.gateway.contract.UndoneView;
import dev.stationmaster.gateway.contract.UserImpact;
import dev.stationmaster.gateway.contract.UserKind;
import dev.stationmaster.gateway.contract.UserRequest;
import dev.stationmaster.gateway.contract.UsersView;
import dev.stationmaster.gateway.mend.Mended;
import dev.stationmaster.gateway.mend.Mending;
import dev.stationmaster.gateway.mend.Suggestion;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A cluster of invented figures for tests of the look; no program uses it.
public class PreviewLink implements ConsoleLink {
    public volatile StationDefaultsView stationDefaults =
            new StationDefaultsView("message_age_sec", 3600, 1, false, false);
    public final List<StationRequest> creations = new CopyOnWriteArrayList<>();

    public final PreviewBackups backups = new PreviewBackups();
    public final PreviewBuckets buckets = new PreviewBuckets(this::answer);
    private final PreviewScaling scaling = new PreviewScaling();
    public final PreviewSchedules schedules = new PreviewSchedules();

    private final PreviewConnections connections = new PreviewConnections();
    public final PreviewSessions sessions = new PreviewSessions();
    private final PreviewExchanges exchanges = new PreviewExchanges(this::answer);
    private final PreviewTopics topics = new PreviewTopics(this::answer);

    private final PreviewLetters letters = new PreviewLetters();
    /// Every time of the preview stands relative to this moment.
    public static final long NOW = 1_772_460_180_000L;
    public static final Rights READER =
            new Rights("ben", UserKind.MANAGEMENT, new Role(List.of("*"), List.of(), List.of(), List.of()));
    private static final Map<Integer, Long> ENDS = Map.of(1, 12_411L, 2, 12_409L, 3, 12_410L);

    /// What was tried or done to stations.
    public final List<StationChange> changes = new CopyOnWriteArrayList<>();

    /// The last message that was sent.
    public volatile @Nullable ProduceRequest sent;

    public final PreviewReplays replays = new PreviewReplays();
    public final List<String> calls = new CopyOnWriteArrayList<>();
    public boolean wounded;
    public volatile Rights rights = Rights.ROOT;
    public boolean down;
    public boolean isBroken;
    /// Nothing was sent yet.
    public boolean isNew;
    public int nodes = 3;
    public volatile GroupsView groups = PreviewGroups.groups();

    /// The key that every group is ordered by; `""` for none.
    public volatile String orderBy = "";
    public volatile Function<FollowView.Query, FollowView> follow = _ -> PreviewFollow.order();

    public volatile Supplier<AttentionView> attention = () -> PreviewAttention.NONE;

    /// Who is told elsewhere.
    public volatile NotificationsView notifications = new NotificationsView(
            List.of(
                    target("incident desk", "https://desk.example:8443/…", "json", NOW - 900_000, "it answered 503", 3),
                    target("on call", "https://chat.example/…", "slack", null, "", 0),
                    target("team chat", "https://hooks.slack.com/…", "slack", NOW - 70_000, "", 0)),
            20);

    /// The last node installs a snapshot.
    public volatile boolean repairing;

    private static final NodeHealth SNAPSHOT = new NodeHealth(
            List.of(new NodeHealth.Finding(
                    NodeHealth.Replica.SNAPSHOT,
                    "its replica of group r3-1 is installing a snapshot (412,000,000 of 1,030,000,000 bytes)")),
            List.of(new NodeHealth.Replica(
                    "r3-1", NodeHealth.Replica.SNAPSHOT, false, 812L, 0, 0, 0, 412_000_000, 1_030_000_000, 0)));

    /// Answers wait for it.
    public volatile CountDownLatch gate = new CountDownLatch(0);

    @Override
    public String address() {
        return "127.0.0.1:9000";
    }

    public final PreviewTroubleshooting troubleshooting = new PreviewTroubleshooting(() -> answer("troubleshooting"));

    @Override
    public TroubleshootingLink troubleshooting(Optional<Path> dataDirectory) {
        return troubleshooting;
    }

    @Override
    public AttentionView attention() {
        answer("attention");
        return attention.get();
    }

    @Override
    public void dismiss(AttentionView.Dismissal dismissal) {
        answer("dismiss " + dismissal.kind() + " " + dismissal.station());
    }

    @Override
    public ClusterView briefCluster() {
        return cluster().brief();
    }

    @Override
    public ClusterView cluster() {
        answer("cluster");
        List<ClusterView.Node> list = new ArrayList<>();
        for (int i = 1; i <= nodes; i++) {
            boolean gone = wounded && i == nodes;
            boolean repairs = repairing && i == nodes;
            list.add(new ClusterView.Node(
                    i,
                    "memphis-" + (i - 1),
                    gone ? "killed" : repairs ? "degraded" : "healthy",
                    repairs ? SNAPSHOT.reason().orElseThrow() : "",
                    i == 1,
                    gone ? 0 : 23 - 2 * i,
                    40,
                    gone ? null : 12 + i,
                    0L,
                    420.0,
                    800.0,
                    gone ? null : 26.0 + 5 * i,
                    gone ? null : 122_000_000L - 4_000_000 * i,
                    gone ? 1_100_000_000L : 1_200_000_000L,
                    11_000_000_000L,
                    8_040_000L,
                    0,
                    gone ? new ClusterView.Exit(137, NOW - 14_000) : null,
                    100L + i,
                    "127.0.0.1:" + (6656 + 10 * i),
                    "127.0.0.1:" + (7760 + 10 * i),
                    "127.0.0.1:" + (8212 + 10 * i),
                    repairs ? SNAPSHOT : null,
                    new ProtocolAddresses("127.0.0.1:" + (1873 + 10 * i), "127.0.0.1:" + (5662 + 10 * i), "")));
        }
        List<ClusterView.Placement> places = new ArrayList<>();
        int row = 0;
        for (String name :
                List.of("orders/1", "orders/2", "orders/3", "payments/1", "emails/1", "audit/1", "clicks/1")) {
            List<ClusterView.Member> members = new ArrayList<>();
            int leader = 1 + row % Math.min(nodes, 2);
            for (int i = 1; i <= nodes; i++) {
                boolean gone = wounded && i == nodes;
                boolean behind = repairing ? leader == 1 && i == nodes : name.startsWith("emails") && i == 2;
                members.add(new ClusterView.Member(
                        i,
                        gone ? "down" : i == leader ? "leader" : "follower",
                        behind ? 812 : 0,
                        !gone && !behind,
                        gone ? "unknown" : behind ? "behind" : "in-sync"));
            }
            places.add(new ClusterView.Placement(
                    name.split("/")[0],
                    Integer.parseInt(name.split("/")[1]),
                    "r3-" + leader,
                    leader,
                    name.startsWith("clicks") ? 0.0 : 190.0 + 7 * row,
                    members));
            row++;
        }
        List<EventView> events = wounded
                ? List.of(
                        event(14, EventKind.NODE_DOWN, "node 3 killed"),
                        event(
                                13,
                                EventKind.LEADER,
                                "Leader of orders/2 moved from node 3 to node 2 (640 ms without a leader)."),
                        event(
                                13,
                                EventKind.LEADER,
                                "Leader of audit/1 moved from node 3 to node 2 (655 ms without a leader)."),
                        event(110, EventKind.NODE_UP, "emails / 1 on node 2: behind 812, catching up"),
                        event(900, EventKind.NODE_UP, "cluster ready in 6.1 s"))
                : List.of(
                        event(7000, EventKind.NODE_UP, "node 3 joined"),
                        event(
                                7001,
                                EventKind.LEADER,
                                "Leader of orders moved from node 1 to node 2 (640 ms without a leader)."),
                        event(7040, EventKind.NODE_UP, "cluster ready in 6.1 s"));
        return new ClusterView(
                "local",
                "0.1.0",
                "always",
                8_040_000,
                wounded || repairing ? "degraded" : "healthy",
                wounded
                        ? "All stations are available, with reduced redundancy. Node 3 is down. If another node"
                                + " fails, these stations may become unavailable: orders, payments, emails and 2 more."
                        : repairing
                                ? "All stations are available, with reduced redundancy. Node 3 is degraded: "
                                        + SNAPSHOT.reason().orElseThrow()
                                        + ". If another node fails, these stations may become unavailable: orders, emails, clicks."
                                : "All nodes serve.",
                wounded ? ClusterView.Trouble.of(ClusterView.TroubleKind.AWAY, List.of("orders"), List.of(3)) : null,
                list,
                List.of(
                        new ClusterView.Service("gateway", "healthy", List.of(4444, 9000, 7777)),
                        new ClusterView.Service("database", "healthy", List.of(5432))),
                List.of(),
                places,
                isNew ? new ClusterView.Totals(0.0, 0.0, 0L, 0L) : new ClusterView.Totals(1240.0, 2391.0, 342L, 17L),
                events,
                300,
                List.of(),
                new StandardPorts(1, List.of(6666, 7770, 1883, 5672), List.of(), wounded ? List.of(2) : List.of(2, 3)));
    }

    private static EventView event(long secondsAgo, EventKind kind, String text) {
        long at = NOW - secondsAgo * 1000;
        return new EventView(at, at, kind, text, EventView.About.CLUSTER, null);
    }

    @Override
    public void follow(Consumer<List<EventView>> told) throws InterruptedException {
        told.accept(cluster().events());
    }

    private void answer(String call) {
        calls.add(call);
        try {
            gate.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        if (down) {
            throw LinkException.unreachable("127.0.0.1:9000 does not answer");
        }
    }

    @Override
    public void node(int node, NodeAction action) {
        answer("node " + node + " " + action);
    }

    @Override
    public BackupLink backups() {
        return backups;
    }

    @Override
    public BucketLink buckets() {
        return buckets;
    }

    @Override
    public StationsView stations() {
        answer("stations");
        if (isNew) {
            return new StationsView(List.of(), 300, List.of(), null);
        }
        List<StationsView.Row> rows = new ArrayList<>();
        rows.add(row(
                "orders",
                3,
                3,
                37_200L,
                15_300_000L,
                643.0,
                1264.0,
                3,
                37_200L,
                "audit",
                1,
                17L,
                "kept 7 d",
                "order v4"));
        rows.add(row(
                "payments",
                1,
                3,
                96_120L,
                41_200_000L,
                96.0,
                192.0,
                2,
                12L,
                "ledger",
                0,
                2L,
                "kept 7 d",
                "payment v2"));
        rows.add(row("emails", 1, 3, 311_004L, 820_000_000L, 311.0, 305.0, 1, 812L, "sender", -1, 0L, "kept 1 d", ""));
        rows.add(row("audit", 1, 3, 1_904_331L, 2_400_000_000L, 190.0, 0.0, 0, null, "", 0, 0L, "kept 30 d", ""));
        rows.add(row("clicks", 1, 1, 0L, 0L, 0.0, 0.0, 1, 0L, "counter", 0, 0L, "kept 1 h", ""));
        rows.add(row(
                "inventory", 4, 3, 12_882L, 3_100_000L, 0.6, 0.6, 2, 3L, "stock", 0, 0L, "last 100 000", "item v1"));
        rows.add(row("stream:EVENTS", 1, 3, 9_120L, 4_100_000L, 2.0, 2.0, 1, 1L, "projector", 0, 0L, "unlimited", ""));
        rows.add(row("hello", 1, 1, 1L, 96L, 0.0, 0.0, 0, null, "", 0, 0L, "kept 1 h", ""));
        return new StationsView(rows, 300, List.of(), null);
    }

    private static StationsView.Row row(
            String name,
            int partitions,
            int replicas,
            Long messages,
            Long bytes,
            Double in,
            Double out,
            Integer groups,
            Long lag,
            String lagGroup,
            int trend,
            Long dead,
            String retention,
            String schema) {
        return new StationsView.Row(
                name,
                partitions,
                replicas,
                messages,
                bytes,
                in,
                out,
                groups,
                lag,
                lagGroup,
                trend,
                dead,
                retention,
                schema,
                "always",
                NOW - 86_400_000L * 3,
                List.of());
    }

    @Override
    public StationView stationNow(String name) {
        return station(name);
    }

    @Override
    public StationView station(String name) {
        answer("station " + name);
        StationView.Settings settings = new StationView.Settings(
                name,
                "message_age_sec",
                604_800,
                "kept 7 d",
                "file",
                3,
                3,
                120_000,
                true,
                true,
                "",
                "order v4",
                "always",
                "root",
                NOW - 86_400_000L * 3,
                List.of(),
                "always");
        List<StationView.Producer> producers = List.of(
                new StationView.Producer(
                        "checkout", 2, "Go", "1.3.2", 620.0, Map.of(1, 206.0, 2, 200.0, 3, 214.0), true, NOW),
                new StationView.Producer("import", 1, "Python", "1.3.1", 0.0, Map.of(), true, NOW - 3 * 3_600_000L));
        List<StationView.Partition> partitions = List.of(
                partition(1, 2, 12_401, 214, 12_360, 12_399, 4_790),
                partition(2, 1, 12_388, 208, 12_340, 12_386, 4_620),
                partition(3, 3, 12_411, 221, 12_371, 12_408, 5_010));
        List<StationView.Group> groups = List.of(
                group("billing", 3, 42, 620.0, NOW - 100, -40.0, 3L),
                group("mailer", 1, 3, 641.0, NOW - 20, 0.0, 0L),
                group("audit", 0, 37_200, 0.0, NOW - 6 * 3_600_000L, 12.0, 0L));
        List<Double> in = wave(120, 640, 40, 7);
        List<Double> out = wave(120, 1260, 60, 11);
        List<Double> lag = new ArrayList<>();
        Random random = new Random(3);
        for (int i = 0; i < 120; i++) {
            lag.add(42 + 300 * Math.exp(-Math.pow((i - 66) / 11.0, 2)) + random.nextDouble() * 6);
        }
        return new StationView(
                settings,
                producers,
                partitions,
                groups,
                17L,
                List.of(
                        new StationView.Cause("schema: amount must be number", 12),
                        new StationView.Cause("billing: past 10 deliveries", 3),
                        new StationView.Cause("refused: unknown currency", 2)),
                new StationView.History(
                        1000,
                        NOW,
                        in,
                        out,
                        Map.of("billing", lag, "mailer", wave(120, 3, 2, 4), "audit", wave(120, 36_000, 900, 5))),
                300,
                List.of());
    }

    static List<Double> wave(int n, double base, double swing, long seed) {
        Random random = new Random(seed);
        List<Double> values = new ArrayList<>();
        for (int i = 0; i < n; i++) {
            values.add(Math.max(0, base + swing * Math.sin(i / 13.0) + (random.nextDouble() - 0.5) * swing * 0.5));
        }
        return values;
    }

    private static StationView.Partition partition(
            int number, int leader, long last, double in, long billing, long mailer, long audit) {
        return new StationView.Partition(
                number,
                leader,
                3,
                3,
                false,
                1L,
                last,
                last,
                5_100_000L,
                in,
                List.of(
                        new StationView.PartitionGroup("billing", billing, billing - 90, 9, last - billing, 206.0),
                        new StationView.PartitionGroup("mailer", mailer, mailer, 0, last - mailer, 214.0),
                        new StationView.PartitionGroup("audit", audit, audit, 0, last - audit, 0.0)));
    }

    private static StationView.Group group(
            String name, int members, long lag, Double out, Long oldest, Double trend, Long dead) {
        return new StationView.Group(
                name,
                members,
                List.of(),
                lag,
                lag,
                0,
                2,
                out,
                out,
                oldest,
                trend,
                null,
                10,
                30_000,
                dead,
                members == 0 ? PreviewGroups.noMember() : Diagnosis.of(Diagnosis.Kind.KEEPS_UP),
                members > 1 ? "FIRST DELIVERY" : "STRICT",
                members > 1 ? List.of("mqtt", "amqp") : List.of());
    }

    @Override
    public StationDefaultsView setStationDefaults(StationDefaultsView.Update update) {
        answer("set station defaults");
        stationDefaults = new StationDefaultsView(
                update.retentionType(),
                update.retentionValue(),
                stationDefaults.replicas(),
                true,
                stationDefaults.replicasConfigured());
        return stationDefaults;
    }

    @Override
    public StationDefaultsView stationDefaults() {
        answer("station defaults");
        return stationDefaults;
    }

    @Override
    public void createStation(StationRequest request) {
        answer("create " + request.name());
        creations.add(request);
    }

    @Override
    public StreamLimits streamLimits(String name) {
        answer("limits " + name);
        return new StreamLimits(name, 0, 1L << 30, 0, 10, 0, 1, 120_000, true, false);
    }

    /// A history below 10 deletes revisions.
    @Override
    public StreamChange.Done changeStream(String name, StreamChange change) {
        boolean isDryRun = Boolean.TRUE.equals(change.dryRun());
        answer((isDryRun ? "try " : "change ") + name + " " + change.limits() + " replicas " + change.replicas());
        long deleted = change.limits().getOrDefault(StreamLimits.Limit.MAX_MESSAGES_PER_SUBJECT, 10L) < 10 ? 42 : 0;
        return new StreamChange.Done(
                streamLimits(name),
                isDryRun ? new MessageLoss(name, deleted, true, 0, 0L, List.of(), 0) : null,
                List.of());
    }

    @Override
    public StationChange.Done changeStation(String name, StationChange change) {
        boolean isDryRun = Boolean.TRUE.equals(change.dryRun());
        answer((isDryRun ? "try " : "change ") + name);
        changes.add(change);
        Long value = change.retentionValue();
        boolean isShorter = "message_age_sec".equals(change.retentionType()) && value != null && value < 604_800;
        return new StationChange.Done(
                station(name).settings(),
                isDryRun ? new StationChange.Removal(isShorter ? 12_401 : 0, true, NOW - 3_600_000) : null);
    }

    @Override
    public PreviewScaling scaling() {
        return scaling;
    }

    @Override
    public PreviewConnections connections() {
        return connections;
    }

    @Override
    public MqttPublishRequest.Published publish(TopicPublishRequest request) {
        answer("publish " + request.topic());
        return new MqttPublishRequest.Published("mqtt", 1, 1, false);
    }

    @Override
    public MqttSessionsView mqttSessions(String filter, MqttSessionsView.Order order, int offset, int limit) {
        answer("sessions");
        return sessions.list(filter, offset, limit);
    }

    @Override
    public MqttSessionDetails mqttSession(MqttSessionRequests.Query query) {
        answer("session");
        return sessions.get(query);
    }

    @Override
    public MqttSessionRequests.Deleted deleteMqttSession(String clientId) {
        return sessions.delete(clientId);
    }

    @Override
    public MqttSessionNamesView mqttSessionNames(String knownVersion) {
        return new MqttSessionNamesView("", false, sessions.clientIds);
    }

    @Override
    public PreviewExchanges exchanges() {
        return exchanges;
    }

    @Override
    public PreviewTopics topics() {
        return topics;
    }

    @Override
    public void removeStation(String name) {
        answer("remove " + name);
    }

    @Override
    public void purgeStation(String name) {
        answer("purge " + name);
    }

    @Override
    public MessageLoss previewPurge(String name) {
        answer("preview purge " + name);
        return new MessageLoss(name, 6028, true, 0, 0L, List.of(new MessageLoss.Group("audit", 974)), 0);
    }

    @Override
    public MessageLoss previewStationRemoval(String name) {
        answer("preview removal " + name);
        return new MessageLoss(name, 6028, true, 2, 17L, List.of(new MessageLoss.Group("audit", 974)), 0);
    }

    @Override
    public MessageLoss previewGroupRemoval(String station, String group) {
        answer("preview removal " + group);
        return new MessageLoss(station, 0, true, 0, 0L, List.of(new MessageLoss.Group(group, 974)), 0);
    }

    @Override
    public String previewReplacement(int node) {
        answer("preview replacement " + node);
        return "Its single-replica stations and streams are kept.";
    }

    @Override
    public MessagesView messages(String station, MessageQuery query) {
        answer("messages " + station + " " + query.from() + " " + query.partition());
        if (query.from().startsWith("up:")) {
            return new MessagesView(List.of(), null, new MessagesView.Searched(0, null), ENDS);
        }
        List<MessagesView.Message> messages = new ArrayList<>();
        for (int i = 0; i < 60; i++) {
            int partition = query.partition() > 0 ? query.partition() : 1 + (i * 2) % 3;
            String[] regions = {"eu", "us", "apac"};
            String body = "{\"id\":" + (88_213 - i) + ",\"amount\":" + (119.5 + i % 17)
                    + ",\"currency\":\"EUR\",\"region\":\"" + regions[i % 3] + "\",\"items\":[{\"sku\":\"A-" + (400 + i)
                    + "\",\"count\":" + (1 + i % 4) + "}],\"express\":" + (i % 5 == 0) + "}";
            List<MessagesView.Header> headers = List.of(
                    new MessagesView.Header("region", regions[i % 3]),
                    new MessagesView.Header("trace", "7f3a" + (9120 + i)));
            messages.add(new MessagesView.Message(
                    partition,
                    12_411 - i,
                    NOW - i * 16L - 114,
                    i % 6 == 5 ? "import" : "checkout",
                    body.length() + 60,
                    headers,
                    b64(body),
                    false,
                    List.of(
                            new MessagesView.Delivery("audit", "waiting"),
                            new MessagesView.Delivery(
                                    "billing",
                                    i < 4 ? "inflight" : i == 9 ? "dead" : "settled",
                                    i < 4 ? "inflight" : "acknowledged"),
                            new MessagesView.Delivery(
                                    "mailer", i < 2 ? "inflight" : "settled", i < 2 ? "inflight" : "acknowledged")),
                    StationsView.isStream(station) ? "orders." + regions[i % 3] + ".new" : "",
                    null));
        }
        return query.isSearch() ? found(messages, query) : new MessagesView(messages, "cursor", null, ENDS);
    }

    /// A search that goes back by a minute with each page of 2,000 messages.
    private static MessagesView found(List<MessagesView.Message> messages, MessageQuery query) {
        MessageFilter filter = MessageFilter.parse(query.where(), ZoneOffset.UTC);
        int page = query.from().startsWith("cursor")
                ? Integer.parseInt(query.from().substring(6))
                : 0;
        long older = page * 60_000L;
        List<MessagesView.Message> found = new ArrayList<>();
        for (MessagesView.Message one : messages) {
            Stored stored = new Stored(one);
            if (filter.matches(stored)) {
                found.add(new MessagesView.Message(
                        one.partition(),
                        one.sequence() - page * 1_000L,
                        one.storedMillis() - older,
                        one.producer(),
                        one.size(),
                        one.headers(),
                        one.payload(),
                        one.truncated(),
                        one.delivery()));
            }
        }
        return new MessagesView(
                found, "cursor" + (page + 1), new MessagesView.Searched(2_000, NOW - older - 60_000), ENDS);
    }

    private record Stored(MessagesView.Message message) implements Candidate {
        @Override
        public long sequence() {
            return message.sequence();
        }

        @Override
        public String subject() {
            return message.subject();
        }

        @Override
        public long storedNanos() {
            return message.storedMillis() * 1_000_000;
        }

        @Override
        public long size() {
            return message.size();
        }

        @Override
        public List<String> header(String name) {
            return message.headers().stream()
                    .filter(header -> header.name().equals(name))
                    .map(MessagesView.Header::value)
                    .toList();
        }

        @Override
        public byte[] payload() {
            return Base64.getDecoder().decode(message.payload());
        }
    }

    @Override
    public MessagesView.Message message(String station, int partition, long sequence) {
        answer("message " + station + " " + partition + " " + sequence);
        return messages(station, MessageQuery.NEWEST).messages().getFirst();
    }

    @Override
    public SchedulesView schedules(String station, int offset, int limit) {
        answer("schedules " + station + " " + offset);
        return schedules.page(offset, limit);
    }

    @Override
    public MessagesView.Message scheduledMessage(String station, MessagePlace place) {
        answer("scheduled message " + station + " " + place.written());
        return schedules.message(place);
    }

    @Override
    public SchedulesView.Sent sendSchedule(String station, MessagePlace place) {
        answer("send schedule " + station + " " + place.written());
        return schedules.send(place);
    }

    @Override
    public void cancelSchedule(String station, MessagePlace place) {
        answer("cancel schedule " + station + " " + place.written());
        schedules.cancel(place);
    }

    @Override
    public ExportView export(ExportSpan span) {
        answer("export " + span.partition() + " " + span.from() + " " + span.until() + " " + span.where());
        return new ExportView(
                List.of(new ExportView.Message(
                        1, 12_411, "2026-03-02T13:02:09.114Z", "orders$1.final", List.of(), "hello", null)),
                null,
                "up:1=12412",
                0,
                List.of());
    }

    @Override
    public DeleteMessages.Done deleteMessages(String station, List<MessagePlace> messages) {
        answer("delete " + station + " " + messages);
        return new DeleteMessages.Done(messages.size(), List.of(), List.of());
    }

    @Override
    public ProduceRequest.Produced produce(String station, ProduceRequest request) {
        answer("produce " + station);
        boolean isDuplicate = request.messageId() != null && request.equals(sent);
        sent = request;
        return new ProduceRequest.Produced(1, 12_412, isDuplicate);
    }

    @Override
    public GroupsView groups() {
        answer("groups");
        return groups;
    }

    @Override
    public GroupView group(String station, String group) {
        answer("group " + station + " " + group);
        return orderBy.isEmpty()
                ? PreviewGroups.group(group)
                : PreviewGroups.orderedBy(PreviewGroups.group(group), orderBy);
    }

    @Override
    public OrderView order(String station, String group, int marks, long untilMillis) {
        answer("order " + station + " " + group);
        return PreviewGroups.order(isBroken);
    }

    @Override
    public OrderView order(String station, String group, int marks, long untilMillis, String key) {
        return PreviewGroups.withKeys(order(station, group, marks, untilMillis), key, orderBy);
    }

    @Override
    public FollowView follow(FollowView.Query query) {
        answer("follow " + query.text());
        return follow.apply(query);
    }

    @Override
    public JourneyView journey(String station, int partition, long sequence) {
        answer("journey " + station + " " + partition + " " + sequence);
        return PreviewGroups.journey(message(station, partition, sequence), sequence);
    }

    @Override
    public StationHistoryView history(String station, long seconds) {
        answer("history " + station + " " + seconds);
        List<Double> undelivered = new ArrayList<>(wave(300, 8, 2, 5));
        for (int i = 140; i < 146; i++) {
            undelivered.set(i, 430.0 - 70 * (i - 140));
        }
        return new StationHistoryView(
                1000,
                NOW,
                wave(300, 640, 40, 7),
                wave(300, 1260, 60, 11),
                Map.of(
                        "billing",
                        new StationHistoryView.Lag(undelivered, wave(300, 34, 4, 3), wave(300, 100, 20, 2)),
                        "audit",
                        new StationHistoryView.Lag(undelivered, wave(300, 0, 0, 3), wave(300, 100, 20, 2))),
                List.of(event(160, EventKind.LEADER, "orders / 2 had no leader for 640 ms")));
    }

    @Override
    public GroupReset.Done resetGroups(GroupReset reset) {
        String with =
                reset.groups().size() > 1 ? " with " + reset.groups().getLast().group() : "";
        answer((reset.dryRun() ? "preview " : "reset ") + reset.to() + " " + reset.at() + with);
        List<GroupReset.Partition> partitions = List.of(
                new GroupReset.Partition("orders", "billing", 1, 12_400, 12_000, 400, 0),
                new GroupReset.Partition("orders", "billing", 2, 12_386, 11_986, 400, 0),
                new GroupReset.Partition("orders", "billing", 3, 12_410, 12_010, 400, 0));
        return new GroupReset.Done(partitions, 1200, 0, reset.dryRun() ? null : 7L);
    }

    @Override
    public List<String> changeGroup(String station, String group, GroupChange change) {
        if (change.hasLimits()) {
            answer("limit " + group + " to " + change.ackWaitMillis() + " " + change.maxDeliveries());
            return List.of("A Memphis SDK client sets this back whenever it creates its consumer.");
        }
        if (change.orderBy() != null) {
            answer("order " + group + " by " + change.orderBy() + " " + change.onDeadLetter() + " "
                    + change.retryBackoff());
            orderBy = change.orderBy();
            return List.of();
        }
        answer("change " + group + (change.strict() == null ? " " + change.paused() : " strict " + change.strict()));
        return List.of();
    }

    @Override
    public void removeGroup(String station, String group) {
        answer("remove " + group);
    }

    @Override
    public UndoneView undo(long id) {
        answer("undo " + id);
        letters.giveBack();
        return new UndoneView("the reset of billing");
    }

    /// Whether each look at the dead letters finds another one.
    public volatile boolean isFailing;

    /// Whether a resend to a station reports unknown partition keys.
    public volatile boolean areKeysUnknown;

    /// Whether a resend finds no connected member.
    public volatile boolean hasNoMembers;

    @Override
    public DeadLettersView deadLetters(LetterSelection which, String after, int limit) {
        answer("deadletters " + which);
        if (isFailing) {
            letters.arrive();
        }
        return letters.page(which, limit);
    }

    @Override
    public DeadLettersView.Whole deadLetter(long id) {
        answer("deadletter " + id);
        return letters.whole(id);
    }

    @Override
    public ResendAttemptsView resendAttempts(long deadLetter) {
        return deadLetter != 14
                ? ResendAttemptsView.NONE
                : new ResendAttemptsView(List.of(new ResendAttemptsView.Attempt(
                        7L, NOW - 310_000, "ann", List.of("amount=0"), List.of("billing"), "failed", "no amount")));
    }

    /// Whether the station has no good message.
    public volatile boolean isAlone;

    /// Whether messages are lines of text.
    public volatile boolean isPlainText;

    @Override
    public LetterComparison compare(long id) {
        answer("compare " + id);
        if (isAlone) {
            return new LetterComparison(id, payload(id), null, List.of(), List.of(), List.of());
        }
        if (isPlainText) {
            LetterComparison.Good text =
                    new LetterComparison.Good(3, 12_408, NOW - 60_000, b64("order 7\namount 119.50\nEUR"));
            return new LetterComparison(id, b64("order 8\namount 120,00\nEUR"), text, List.of(), List.of(), List.of());
        }
        String payload = payload(id);
        String good = b64("{\"id\":88199,\"amount\":119.50,\"currency\":\"EUR\",\"region\":\"eu\"}");
        Suggestion suggestion = Suggestion.of(
                Base64.getDecoder().decode(payload), List.of(Base64.getDecoder().decode(good)));
        return new LetterComparison(
                id,
                payload,
                new LetterComparison.Good(3, 12_408, NOW - 60_000, good),
                suggestion.fields(),
                suggestion.edits().stream().map(PayloadEdit::toString).toList(),
                suggestion.offers().stream().map(PayloadEdit::toString).toList());
    }

    @Override
    public MendPreview preview(List<Long> ids, List<PayloadEdit> edits) {
        answer("preview " + ids + " " + edits);
        return new MendPreview(ids.stream()
                .map(id -> switch (Mending.apply(edits, Base64.getDecoder().decode(payload(id)))) {
                    case Mended.Done(var after, var idle) ->
                        new MendPreview.Sample(
                                id, payload(id), Base64.getEncoder().encodeToString(after), null, null, idle);
                    case Mended.Impossible(var edit, var reason) ->
                        new MendPreview.Sample(id, payload(id), null, reason, edit, List.of());
                })
                .toList());
    }

    private String payload(long id) {
        return deadLetters("").deadLetters().stream()
                .filter(letter -> letter.id() == id)
                .findFirst()
                .orElseThrow()
                .payload();
    }

    private static String b64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public DeadLettersView.Resent resend(JobRequest request) {
        List<Long> ids = new ArrayList<>(letters.ids(request.selection()));
        if (Boolean.TRUE.equals(request.skipResent())) {
            ids.removeAll(letters.resentIds(request.selection()));
        }
        answer("resend " + ids + " to " + request.toStation() + " edited " + request.edits()
                + (request.keyFrom() == null ? "" : " by " + request.keyFrom()));
        return hasNoMembers
                ? new DeadLettersView.Resent(0, ids, null)
                : new DeadLettersView.Resent(ids.size(), List.of(), null);
    }

    @Override
    public JobView previewResend(JobRequest request) {
        int count = letters.ids(request.selection()).size();
        int byKey = areKeysUnknown && request.keyFrom() != null ? count : 0;
        int unknown = areKeysUnknown ? count - byKey : 0;
        ResendPlacement placement =
                new ResendPlacement(count, count - byKey - unknown, byKey, 0, unknown, 0, Map.of(2, count));
        return JobView.builder()
                .kind(JobRequest.RESEND)
                .total(count)
                .placement(placement)
                .awaitingAck((long) letters.resentIds(request.selection()).size())
                .build();
    }

    @Override
    public void keepLetters(long hours) {
        answer("keep " + hours);
    }

    @Override
    public DeadLettersView.Dropped drop(LetterSelection which) {
        answer("drop " + letters.ids(which));
        return new DeadLettersView.Dropped(letters.drop(which), 4L);
    }

    @Override
    public SchemasView schemas() {
        answer("schemas");
        return new SchemasView(List.of(
                new SchemasView.Row("click", "avro", 1, 1, List.of(), "ben", NOW - 9_000_000),
                new SchemasView.Row("order", "json", 2, 3, List.of("orders", "audit"), "ana", NOW - 600_000),
                new SchemasView.Row("payment", "protobuf", 2, 2, List.of("payments"), "ana", NOW - 90_000_000)));
    }

    @Override
    public SchemaView schema(String name) {
        String text = "{\n  \"type\": \"object\",\n  \"required\": [\"id\", \"amount\", \"region\"]\n}";
        SchemaChange breaking = new SchemaChange(
                false,
                true,
                List.of(
                        new SchemaChange.Difference(
                                "region", true, false, "region is required now; who writes must send it"),
                        new SchemaChange.Difference("trace", false, false, "trace may be there now")));
        SchemaChange fine = new SchemaChange(
                true, true, List.of(new SchemaChange.Difference("coupon", false, false, "coupon may be missing now")));
        return new SchemaView(
                name,
                "json",
                SchemaRule.NONE,
                List.of(
                        new SchemaView.Version(3, false, text, "", List.of(), "ben", NOW - 600_000, breaking),
                        new SchemaView.Version(2, true, text, "", List.of(), "ana", NOW - 86_400_000, fine),
                        new SchemaView.Version(1, false, text, "", List.of(), "ana", NOW - 186_400_000, null)),
                List.of("orders", "audit"));
    }

    /// A text with "bad" in it has a fault.
    @Override
    public SchemaRequest.Answer putSchema(SchemaRequest request) {
        if (String.valueOf(request.text()).contains("bad")) {
            return new SchemaRequest.Answer(0, new SchemaRequest.Fault(3, 1, "", "amount has no type"), null);
        }
        if (!Boolean.TRUE.equals(request.dryRun())) {
            calls.add("schema " + request.name() + " " + request.kind());
        }
        return new SchemaRequest.Answer(1, null, null);
    }

    @Override
    public SchemaActivation.Done activateSchema(String name, int version) {
        calls.add("activate " + name + " " + version);
        return new SchemaActivation.Done(List.of("orders", "audit"), 8L);
    }

    /// Version 3 wants a region.
    @Override
    public SchemaTrial trySchema(String name, SchemaTrial.Request request) {
        int version = request.version() == null ? 3 : request.version();
        if (request.station() != null) {
            SchemaTrial.Failure failure =
                    new SchemaTrial.Failure(new MessagePlace(2, 12_377), "required", "region", "region is missing");
            return version == 3
                    ? new SchemaTrial(3, 1_000, 110, List.of(failure), List.of("import"), true)
                    : new SchemaTrial(version, 1_000, 0, List.of(), List.of(), true);
        }
        return version == 3
                ? new SchemaTrial(
                        3, 1, 1, List.of(new SchemaTrial.Failure(null, "required", "region", "region is missing")))
                : new SchemaTrial(version, 1, 0, List.of());
    }

    @Override
    public PayloadFields fields(String station, PayloadFields.Request request) {
        return new PayloadFields("payment", 2, List.of(), "{\"station\":\"" + station + "\"}", "", null);
    }

    @Override
    public void removeSchema(String name) {
        calls.add("remove schema " + name);
    }

    @Override
    public DoneView setSchema(String station, StationSchema schema) {
        calls.add("station " + station + " has schema " + schema.schema() + ", enforced " + schema.enforced());
        return new DoneView(true, 9L);
    }

    @Override
    public ActivityView activity() {
        answer("activity");
        return new ActivityView(
                List.of(
                        entry(3, 40, "job-start", "Started a job: resend-dead-letters orders"),
                        entry(2, 600, "group-reset", "Reset 1 consumer groups: back"),
                        entry(1, 7_100, "station-create", "Created station orders")),
                null);
    }

    private static ActivityView.Entry entry(long id, long secondsAgo, String action, String message) {
        return new ActivityView.Entry(id, NOW - secondsAgo * 1000, "root", "127.0.0.1", action, "", message);
    }

    @Override
    public Rights rights() {
        return rights;
    }

    @Override
    public UsersView users() {
        answer("users");
        List<String> none = List.of();
        List<UsersView.Connection> open = List.of(
                new UsersView.Connection(1, "10.0.0.7:51044", "go 1.31.0", NOW - 90_000),
                new UsersView.Connection(3, "10.0.0.8:51046", "go 1.31.0", NOW - 80_000));
        Role billing = new Role(List.of("orders"), List.of("payments"), none, none);
        Role reports = new Role(List.of("*"), none, List.of("pay*"), none);
        return new UsersView(
                List.of(
                        new UsersView.Row(
                                "ana", UserKind.MANAGEMENT, null, "", "root", NOW, NOW - 60_000, 0, List.of()),
                        new UsersView.Row(
                                "billing", UserKind.APPLICATION, billing, "finance", "ana", NOW, null, 2, open),
                        new UsersView.Row(
                                "reports", UserKind.APPLICATION, reports, "data", "ana", NOW, null, 0, List.of()),
                        new UsersView.Row("root", UserKind.ROOT, null, "", "", NOW, NOW, 0, List.of())),
                List.of());
    }

    @Override
    public UserRequest.Done addUser(UserRequest request) {
        calls.add("add " + request);
        return new UserRequest.Done(request.name(), "D5ckBfhZBEVuGxz7bVNF2TSf");
    }

    @Override
    public void setRole(String user, Optional<Role> role) {
        calls.add(user + " has " + role);
    }

    @Override
    public UserRequest.Done setPassword(String user, UserRequest.Password wish) {
        calls.add("password of " + user);
        return new UserRequest.Done(user, wish.password() == null ? "D5ckBfhZBEVuGxz7bVNF2TSf" : null);
    }

    @Override
    public UserImpact previewUserChange(String user, Optional<Role> role) {
        return role.filter(Role.NOTHING::equals).isPresent() || role.isEmpty()
                ? new UserImpact(List.of("The dead-letter exchange of queue jobs stops passing messages."), true)
                : UserImpact.NONE;
    }

    @Override
    public void removeUser(String user) {
        calls.add("remove user " + user);
    }

    @Override
    public JobsView jobs() {
        answer("jobs");
        return new JobsView(
                List.of(
                        job(8, "orders", JobView.State.RUNNING, 420, 1_000, 0),
                        job(7, "payments", JobView.State.DONE, 12, 12, 0),
                        job(6, "", JobView.State.FAILED, 3, 90, 2)),
                null);
    }

    private static JobView job(long id, String station, JobView.State state, long done, long total, long failed) {
        long at = NOW - 40_000 * (9 - id);
        return new JobView(
                id,
                "resend-dead-letters",
                station,
                state,
                total,
                done,
                0,
                failed,
                0,
                "",
                "root",
                at,
                at + 30_000,
                null,
                null,
                new ResendResults(done - 3, 1, 2, 0, 0));
    }

    @Override
    public void changeJob(long id, JobAction action) {
        answer("job " + id + " " + action);
    }

    @Override
    public Credentials credentials() {
        return new Credentials(URI.create("http://" + address()), "root", password());
    }

    @Override
    public String password() {
        return "memphis";
    }

    @Override
    public NotificationsView notifications() {
        answer("notifications");
        return notifications;
    }

    @Override
    public void putNotification(NotificationRequest request) {
        answer("notify " + request + " " + request.address() + " " + request.headers());
    }

    @Override
    public void removeNotification(String name) {
        answer("notify no longer " + name);
    }

    @Override
    public NotificationsView.Tried tryNotification(String name) {
        answer("try " + name);
        Notice notice = new Notice(NoticeKind.TEST, "", false, NOW, null, null, null, null, null, null, null);
        return new NotificationsView.Tried(true, 200, "ok", 84, notice);
    }

    private static NotificationsView.Target target(
            String name, String address, String form, @Nullable Long worked, String failure, int waiting) {
        List<NoticeKind> kinds = Stream.of(NoticeKind.values())
                .filter(NoticeKind::isSelectable)
                .limit(form.equals("slack") ? 5 : 2)
                .toList();
        return new NotificationsView.Target(
                name,
                address,
                form,
                kinds,
                10_000,
                60,
                "",
                worked,
                failure,
                failure.isEmpty() ? null : (Long) (NOW - 40_000),
                waiting);
    }

    @Override
    public ConnectView connect() {
        answer("connect");
        return new ConnectView(
                "127.0.0.1",
                6666,
                List.of("127.0.0.1:6666", "127.0.0.1:6676", "127.0.0.1:6686"),
                7770,
                4444,
                "http://127.0.0.1:4444",
                9000,
                7777,
                "root",
                1,
                null,
                List.of(
                        new ProtocolAddresses("127.0.0.1:1883", "127.0.0.1:5672", ""),
                        new ProtocolAddresses("127.0.0.1:1893", "127.0.0.1:5682", ""),
                        new ProtocolAddresses("127.0.0.1:1903", "127.0.0.1:5692", "")));
    }

    @Override
    public PreviewReplays replays() {
        return replays;
    }
}
