package dev.stationmaster.gateway.attention;

import static dev.stationmaster.gateway.contract.AttentionView.DEAD_LETTERS;
import static dev.stationmaster.gateway.contract.AttentionView.EXPIRING_BACKLOG;
import static dev.stationmaster.gateway.contract.AttentionView.LAGGING_GROUP;
import static dev.stationmaster.gateway.contract.AttentionView.REFUSED_CLIENTS;
import static dev.stationmaster.gateway.contract.AttentionView.REMOVED_UNREAD;
import static dev.stationmaster.gateway.contract.AttentionView.SCHEMA_REJECTIONS;
import static dev.stationmaster.gateway.contract.AttentionView.SINGLE_REPLICA;
import static dev.stationmaster.gateway.contract.AttentionView.STUCK_GROUP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.engine.contract.AmqpReplay;
import dev.stationmaster.engine.contract.AmqpRequests;
import dev.stationmaster.engine.contract.ClientInfo;
import dev.stationmaster.engine.contract.ConnectionEvidence;
import dev.stationmaster.engine.contract.DeclaredQueue;
import dev.stationmaster.engine.contract.ExchangeRequests;
import dev.stationmaster.engine.contract.IncidentEvidence;
import dev.stationmaster.engine.contract.RejectionsReply;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.AttentionView.Dismissal;
import dev.stationmaster.gateway.contract.AttentionView.Expected;
import dev.stationmaster.gateway.contract.AttentionView.Item;
import dev.stationmaster.gateway.contract.Diagnosis;
import dev.stationmaster.gateway.contract.Diagnosis.Kind;
import dev.stationmaster.gateway.contract.GroupsView;
import dev.stationmaster.gateway.contract.RemovalCounts;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.contract.Role;
import dev.stationmaster.gateway.contract.UnreadExpiry;
import dev.stationmaster.gateway.contract.UnreadRemovals;
import dev.stationmaster.gateway.contract.UserKind;
import dev.stationmaster.gateway.watch.ActiveClients;
import dev.stationmaster.gateway.watch.ClusterReply;
import dev.stationmaster.gateway.watch.DestroyedGroup;
import dev.stationmaster.gateway.watch.GroupFigures;
import dev.stationmaster.gateway.watch.GroupStats;
import dev.stationmaster.gateway.watch.MqttSessionDirectory;
import dev.stationmaster.gateway.watch.Picture;
import dev.stationmaster.gateway.watch.QueueDirectory;
import dev.stationmaster.gateway.watch.QueuedLetters;
import dev.stationmaster.gateway.watch.Sample;
import dev.stationmaster.gateway.watch.StationFigures;
import dev.stationmaster.metadata.DeadLetter;
import dev.stationmaster.metadata.DeadLetterChoice;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.NewDeadLetter;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AttentionListTest {
    private static final Instant START = Instant.parse("2026-03-02T12:00:00Z");
    private static final Rights READS_ORDERS =
            new Rights("ann", UserKind.MANAGEMENT, new Role(List.of("orders"), List.of(), List.of(), List.of()));

    private final MetadataStores metadata = MetadataStores.inMemory();
    private final List<StationFigures> stations = new ArrayList<>();
    private final List<GroupsView.Row> groups = new ArrayList<>();
    private final List<ConnectionEvidence> refused = new ArrayList<>();
    private final Map<String, Object> replies =
            new HashMap<>(Map.of(ExchangeRequests.DROPS, new ExchangeRequests.Drops(List.of(), List.of())));
    private QueuedLetters queuedLetters = QueuedLetters.NONE;
    private QueueDirectory queues = QueueDirectory.NONE;
    private Instant now = START;
    private int nodes = 3;
    private long sequence;
    private List<Integer> silentNodes = List.of();
    private Duration pictureAge = Duration.ofHours(-1);
    private boolean isDatabaseUp = true;

    @Test
    void problemsOfEveryKindAreListedWorstFirst() {
        seedEveryKind();

        AttentionView view = list().view(3, Rights.ROOT);

        assertThat(view.items())
                .extracting(item -> item.kind() + ": " + item.text())
                .containsExactly(
                        "expiring-backlog: Group archive on payments is about to lose 900 unread messages.",
                        "removed-unread: Group audit on payments lost 1 unread message.",
                        "schema-rejections: Schema payment rejected 1,200 messages for payments.",
                        "stuck-group: Group billing on orders is stuck with a lag of 40 messages.",
                        "refused-clients: till was refused 7 times in 1 s: Wrong password (user shop).",
                        "dead-letters: Station orders has 1 dead letter.",
                        "lagging-group: Group fraud on payments is behind by 5,000 messages.",
                        "single-replica: The failure of one node can stop 1 station with one replica: clicks.");
        assertThat(view.items().getLast().nodes()).containsExactly(2);
        assertThat(view.groupCount()).isEqualTo(4);
        assertThat(view.unchecked()).isEmpty();
    }

    @Test
    void hundredsOfProblemsOfOneKindDoNotHideAnother() {
        IntStream.rangeClosed(1, 300).forEach(n -> group("station-" + n, "billing", n, Diagnosis.of(Kind.NO_MEMBER)));
        deadLetter("orders", "timeout");

        AttentionView view = list().view(3, Rights.ROOT);

        assertThat(view.items())
                .extracting(Item::station)
                .containsExactly("station-300", "station-299", "station-298", "orders");
        assertThat(IntStream.range(0, 4).map(view::moreAfter)).containsExactly(0, 0, 297, 0);
        assertThat(view.total()).isEqualTo(301);
        assertThat(view.groupCount()).isEqualTo(300);
    }

    @Test
    void aSingleNodeWithHealthyGroupsNeedsNoAttention() {
        nodes = 1;
        station("orders", 1, "", "file");
        group("orders", "billing", 500, Diagnosis.of(Kind.CATCHING_UP));
        group("orders", "paused-without-lag", 0, Diagnosis.of(Kind.PAUSED));

        assertThat(list().view(3, Rights.ROOT)).isEqualTo(new AttentionView(List.of(), Map.of(), List.of()));
    }

    @Test
    void aGroupThatWaitsForItsDeadLettersIsNotBlamedOnItsConsumers() {
        station("orders", 3, "", "file");
        group("orders", "billing", 500, Diagnosis.of(Kind.BEHIND).withBrokerCause(Diagnosis.DEAD_LETTER_BACKLOG));

        assertThat(list().view(3, Rights.ROOT).items()).singleElement().satisfies(item -> {
            assertThat(item.text()).contains("waits until its dead letters are stored");
            assertThat(item.details().remedy()).startsWith("Check PostgreSQL");
        });
    }

    @Test
    void aTemporaryQueueIsNotExpectedToSurviveItsNode() {
        station("amq.gen-1", 1, "", "memory");
        station("cache", 1, "", "memory");
        replies.put(AmqpRequests.TEMPORARY, new AmqpRequests.Stations(List.of("amq.gen-1")));

        assertThat(list().view(3, Rights.ROOT).items()).flatMap(Item::stations).containsExactly("cache");
    }

    @Test
    void aUserWithARoleSeesOnlyReadableStationsAndNoConnections() {
        seedEveryKind();
        deadLetter("payments", "declined");

        AttentionView view = list().view(3, READS_ORDERS);

        assertThat(view.items()).extracting(Item::kind).containsExactly(STUCK_GROUP, DEAD_LETTERS);
        assertThat(view.toString()).doesNotContain("payments", "clicks");
        assertThat(view.unchecked()).isEmpty();
        assertThatThrownBy(() -> list().dismiss(new Dismissal(DEAD_LETTERS, "orders"), READS_ORDERS))
                .hasMessageContaining("ann is not allowed");
    }

    @Test
    void problemsEndWhenTheyStopOrAreHandled() {
        seedEveryKind();
        deadLetter("emails", "bounced");
        groups.clear();
        stations.clear();
        station("payments", 3, "", "file");
        metadata.deadLetters().remove(DeadLetterChoice.ofStation("emails"));

        refused.clear();
        now = START.plus(Duration.ofMinutes(6));
        assertThat(list().view(3, Rights.ROOT).items())
                .extracting(Item::text)
                .containsExactly("Station orders has 1 dead letter.");

        now = START.plus(Duration.ofHours(25));
        assertThat(kinds()).isEmpty();
    }

    @Test
    void aDismissedProblemReturnsWhenItOccursAgain() {
        seedEveryKind();
        list().dismiss(new Dismissal(DEAD_LETTERS, "Orders"), Rights.ROOT);
        list().dismiss(new Dismissal(SCHEMA_REJECTIONS, "payments"), Rights.ROOT);
        list().dismiss(new Dismissal(REFUSED_CLIENTS, null), Rights.ROOT);
        list().dismiss(new Dismissal(SINGLE_REPLICA, ""), Rights.ROOT);
        assertThat(kinds()).containsExactly(EXPIRING_BACKLOG, REMOVED_UNREAD, STUCK_GROUP, LAGGING_GROUP);

        now = START.plusSeconds(1);
        deadLetter("orders", "timeout");
        station("views", 1, "", "file");
        assertThat(kinds()).contains(DEAD_LETTERS, SINGLE_REPLICA).doesNotContain(SCHEMA_REJECTIONS, REFUSED_CLIENTS);

        assertThatThrownBy(() -> list().dismiss(new Dismissal(STUCK_GROUP, "orders"), Rights.ROOT))
                .hasMessageContaining("cannot be dismissed, because it is still going on");
        assertThatThrownBy(() -> list().dismiss(new Dismissal("stuck", "orders"), Rights.ROOT))
                .hasMessageContaining("Invalid kind 'stuck' (expected one of: expiring-backlog, ");
    }

    @Test
    void anOldLossIsListedUntilItIsDismissedAndHidesNoOtherProblem() {
        UnreadRemovals old = new UnreadRemovals(new RemovalCounts(1, 0, 0, 0, 0, 0, 0), now.toEpochMilli(), false);
        group("orders", "billing", 40, Diagnosis.of(Kind.NO_MEMBER).withRemovals(old));
        now = START.plus(Duration.ofDays(30));
        assertThat(kinds()).containsExactly(REMOVED_UNREAD, STUCK_GROUP);
        assertThat(list().view(3, Rights.ROOT).groupCount()).isOne();

        group("orders", "audit", 0, Diagnosis.of(Kind.IDLE).withRemovals(old));
        assertThatThrownBy(() -> list().dismiss(new Dismissal(REMOVED_UNREAD, "orders"), Rights.ROOT))
                .hasMessageContaining("2 problems of kind 'removed-unread' match");
        groups.removeLast();
        list().dismiss(new Dismissal(REMOVED_UNREAD, "orders"), Rights.ROOT);
        // Each dismissal deletes the outdated ones.
        deadLetter("emails", "bounced");
        list().dismiss(new Dismissal(DEAD_LETTERS, "emails"), Rights.ROOT);

        assertThat(kinds()).containsExactly(STUCK_GROUP);
    }

    @Test
    void aMarkCoversOneStationAndNeedsItsWritePermission() {
        seedEveryKind();
        Expected orders = new Expected(Expected.ANY_KIND, "orders", "orders");
        assertThatThrownBy(() -> list().expect(orders, READS_ORDERS)).hasMessageContaining("ann is not allowed");

        list().expect(new Expected(Expected.ANY_KIND, "payments", "payments"), Rights.ROOT);
        // The station of a mark decides who may set it, so it must be the item's own.
        list().expect(new Expected(STUCK_GROUP, "orders/billing", "clicks"), Rights.ROOT);

        assertThat(kinds()).containsExactly(STUCK_GROUP, REFUSED_CLIENTS, DEAD_LETTERS, SINGLE_REPLICA);
        assertThat(list().view(3, READS_ORDERS).expected()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true, 0, 0", "true, 1, 1", "false, 0, 1"})
    void onlyAQueueThatHasNeverDeliveredIsParked(boolean isQueue, long deliveries, int items) {
        station("failed", 3, "", "file");
        GroupStats.Consumer consumer = Json.read(
                Json.bytes(Map.of("name", "amqp", "deliveredConsumerSeq", deliveries)), GroupStats.Consumer.class);
        GroupFigures amqp =
                new GroupFigures("amqp", List.of(new GroupFigures.OnPartition(1, consumer, null, null, null)));
        stations.replaceAll(
                one -> new StationFigures(one.facts(), one.partitions(), List.of(amqp), null, null, null, null));
        if (isQueue) {
            queues = new QueueDirectory(
                    "1", Map.of("failed", new DeclaredQueue("failed", "/", "failed", true, false, false, Map.of())));
        }

        // The first consumer is a member a moment before its pull is seen.
        for (Kind kind : List.of(Kind.NO_MEMBER, Kind.NO_PULL)) {
            groups.clear();
            group("failed", "amqp", 34, Diagnosis.of(kind));
            assertThat(kinds()).as("%s", kind).hasSize(items);
        }
    }

    @ParameterizedTest
    @CsvSource({"true, false", "false, true"})
    void aQueueWithDeadLettersIsNotStuckWhileTheClientThatLookedAtItStaysConnected(
            boolean holdsLetters, boolean isStuck) {
        station("failed", 3, "", "file");
        group("failed", "amqp", 34, Diagnosis.of(Kind.NO_PULL));
        queues = new QueueDirectory(
                "1", Map.of("failed", new DeclaredQueue("failed", "/", "failed", true, false, false, Map.of())));
        AmqpReplay.Queue queue = new AmqpReplay.Queue("/", "failed", "failed", "amqp", true, true);
        QueuedLetters.Cause cause = new QueuedLetters.Cause(queue, queue, "jobs", "rejected", 34, false, 0, Map.of());
        queuedLetters = QueuedLetters.of(holdsLetters ? List.of(cause) : List.of(), List.of(), Set.of());

        assertThat(kinds().contains(STUCK_GROUP)).isEqualTo(isStuck);
    }

    @Test
    void aDroppedBacklogIsListedForReadersOfItsStationWhileThatExists() {
        station("orders", 3, "", "file");
        station("payments", 3, "", "file");
        long at = now.toEpochMilli() + 1;
        DroppedBacklogCheck check = new DroppedBacklogCheck(() -> List.of(
                new DestroyedGroup("orders", "billing", "", 5, at, 48, 2, at, true),
                new DestroyedGroup("orders", "of-an-earlier-station", "w", 1, 1, 1, 1, 1, true),
                new DestroyedGroup("payments", "fraud", "w", 1, at, 1, 1, at, true),
                new DestroyedGroup("deleted", "mail", "w", 1, at, 1, 1, at, true)));

        assertThat(check.run(picture(), Rights.ROOT).items())
                .extracting(item -> item.details().subject())
                .containsExactly("orders/billing", "payments/fraud");
        assertThat(check.run(picture(), READS_ORDERS).items())
                .singleElement()
                .extracting(Item::text)
                .asString()
                .startsWith("The last member of group billing on orders called destroy()")
                .contains("backlog of 5 unread messages. This happened 2 times; the largest backlog had 48 messages.");
    }

    @Test
    void whatCouldNotBeCheckedIsNamed() {
        seedEveryKind();
        silentNodes = List.of(3);
        // As from a node of an earlier release.
        replies.remove(RejectionsReply.SUBJECT);
        assertThat(list().view(3, Rights.ROOT).unchecked()).containsExactly("groups", "schemas", "connections");
        assertThat(kinds()).contains(STUCK_GROUP, REFUSED_CLIENTS);

        refused.clear();
        isDatabaseUp = false;
        pictureAge = Duration.ofMinutes(1);
        AttentionView unknown = list().view(3, Rights.ROOT);
        assertThat(unknown.items()).isEmpty();
        assertThat(unknown.unchecked())
                .containsExactly("groups", "schemas", "connections", "dead-letters", "replicas", "exchanges")
                .isSubsetOf(AttentionView.UNKNOWN.unchecked());
    }

    @Test
    void aDismissedExchangeStaysHiddenUntilItsDropsBeginAgain() {
        drops(List.of(), drop("audit", 1000, 2000), drop("orders", 1000, 2000));
        list().dismiss(new Dismissal(AttentionView.DROPPED_MESSAGES, null, null, "audit"), Rights.ROOT);

        drops(List.of(), drop("audit", 1000, 9000), drop("orders", 1000, 2000));
        assertThat(droppingExchanges(Rights.ROOT)).containsExactly("orders");

        drops(List.of(), drop("audit", 8_000_000, 8_000_000));
        assertThat(droppingExchanges(Rights.ROOT)).containsExactly("audit");
    }

    @Test
    void celeryBroadcastsNeedNoListener() {
        drops(
                List.of(),
                drop("celeryev", 1, 2),
                drop("celery.pidbox", 1, 2),
                drop("reply.celery.pidbox", 1, 2),
                drop("celery", 1, 2));

        assertThat(droppingExchanges(Rights.ROOT)).containsExactly("celery");
    }

    @Test
    void dropsAreFilteredByRightsAndUnknownWithoutAllNodes() {
        drops(List.of(2), drop("audit", 1000, 2000), drop("orders", 1000, 2000));

        AttentionView view = list().view(3, READS_ORDERS);

        assertThat(view.unchecked()).contains("exchanges");
        assertThat(view.items()).singleElement().satisfies(item -> {
            assertThat(item.exchange()).isEqualTo(new AttentionView.DroppingExchange("/", "orders", null, 1000));
            assertThat(item.dismissible()).isFalse();
        });
    }

    private void drops(List<Integer> silent, ExchangeRequests.Drop... exchanges) {
        replies.put(ExchangeRequests.DROPS, new ExchangeRequests.Drops(List.of(exchanges), silent));
    }

    private static ExchangeRequests.Drop drop(String exchange, long firstMillis, long lastMillis) {
        return new ExchangeRequests.Drop("/", exchange, exchange, "payroll", 7, firstMillis, lastMillis, "payroll");
    }

    private List<String> droppingExchanges(Rights rights) {
        return list().view(3, rights).items().stream()
                .map(item -> item.exchange().name())
                .toList();
    }

    @Test
    void aLongReasonIsCutToTheStartOfItsFirstLine() {
        deadLetter("orders", "😀".repeat(500) + "\n\tat Main.main");

        assertThat(list().view(3, Rights.ROOT).items().getFirst().reason()).isEqualTo("😀".repeat(160) + "…");
    }

    private void seedEveryKind() {
        long millis = now.toEpochMilli();
        station("orders", 3, "", "file");
        station("payments", 3, "payment", "file");
        station("clicks", 1, "", "file");
        group("payments", "fraud", 5000, Diagnosis.of(Kind.FALLING_BEHIND));
        group("orders", "billing", 40, Diagnosis.of(Kind.NO_PULL));
        group(
                "payments",
                "archive",
                900,
                Diagnosis.of(Kind.NO_MEMBER).withExpiry(new UnreadExpiry(900, millis + 60_000, "messages", 1000)));
        group(
                "payments",
                "audit",
                0,
                Diagnosis.of(Kind.REMOVED_UNREAD)
                        .withRemovals(new UnreadRemovals(new RemovalCounts(1, 0, 0, 0, 0, 0, 0), millis, true)));
        replies.put(
                RejectionsReply.SUBJECT,
                new RejectionsReply(
                        List.of(
                                new RejectionsReply.Station("payments", 1200, millis, "checkout"),
                                new RejectionsReply.Station("deleted", 5, millis, "checkout")),
                        List.of()));
        ClientInfo till = new ClientInfo(1, 0, ClientInfo.NATS, "till", "", "shop", "", "10.0.0.5", "");
        refused.add(new ConnectionEvidence(
                till, ConnectionEvidence.REFUSED, "wrong-password", "Wrong password", 7, 0, millis, millis, List.of()));
        deadLetter("orders", "timeout");
    }

    private void station(String name, int replicas, String schema, String storage) {
        StationsReply.Partition partition = new StationsReply.Partition(1, name, "1", "r" + replicas + "-2");
        stations.add(StationFigures.unmeasured(new StationsReply.Station(
                name,
                name,
                "root",
                now.toString(),
                "messages",
                1000,
                storage,
                replicas,
                0,
                true,
                true,
                "",
                schema,
                true,
                List.of(partition),
                List.of())));
    }

    private void group(String station, String name, long lag, Diagnosis diagnosis) {
        groups.add(new GroupsView.Row(
                station, name, 0, lag, lag, 0, null, null, null, null, null, 0L, diagnosis, List.of()));
    }

    private void deadLetter(String station, String reason) {
        metadata.deadLetters()
                .add(new NewDeadLetter(
                        station,
                        1,
                        7,
                        ++sequence,
                        DeadLetter.Kind.POISON,
                        "billing",
                        reason,
                        2,
                        "shop",
                        Map.of(),
                        new byte[0],
                        now,
                        now));
    }

    private List<String> kinds() {
        return list().view(3, Rights.ROOT).items().stream().map(Item::kind).toList();
    }

    /// A new one has nothing cached, like another gateway on the same database.
    private AttentionList list() {
        Clock clock = Clock.fixed(now, ZoneOffset.UTC);
        replies.put(IncidentEvidence.SUBJECT, new IncidentEvidence(List.of(), refused, List.of(), silentNodes));
        List<AttentionCheck> checks = List.of(
                new GroupCheck(this::groups),
                new RejectionCheck(link()),
                new RefusedClientCheck(new EvidenceReader(link()), Map::of),
                new DeadLetterCheck(
                        () -> Optional.of(metadata.deadLetters().countByStation())
                                .filter(_ -> isDatabaseUp),
                        metadata.deadLetters(),
                        clock),
                new ReplicaCheck(link()),
                new DroppedMessageCheck(
                        link(), new PublisherCheck(new EvidenceReader(link()), () -> ActiveClients.UNKNOWN)));
        return new AttentionList(this::picture, checks, metadata.settings(), clock);
    }

    private GroupsView groups(Rights rights) {
        List<GroupsView.Row> rows =
                groups.stream().filter(row -> rights.mayRead(row.station())).toList();
        return new GroupsView(rows, rows.size(), 0, 0, 0, 0, silentNodes.isEmpty() ? List.of() : List.of("clicks"));
    }

    private BrokerLink link() {
        return (BrokerLink) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {BrokerLink.class},
                (_, _, arguments) -> Json.bytes(Optional.ofNullable(replies.get((String) arguments[0]))
                        .orElseThrow(() -> new BrokerException(BrokerException.Kind.NO_RESPONDERS, "no responders"))));
    }

    private Picture picture() {
        Map<String, Object> reply = Map.of(
                "nodes",
                        IntStream.rangeClosed(1, nodes)
                                .mapToObj(id -> Map.of("id", id, "up", true))
                                .toList(),
                "groups", List.of(Map.of("id", "r1-2", "members", List.of(Map.of("node", 2)))));
        Optional<ClusterReply> cluster = Optional.of(Json.read(Json.bytes(reply), ClusterReply.class));
        List<StationsReply.Station> facts =
                stations.stream().map(StationFigures::facts).toList();
        return new Picture(
                new Sample(
                        0,
                        0,
                        cluster,
                        Optional.of(facts),
                        Map.of(),
                        Map.of(),
                        List.of(),
                        queues,
                        MqttSessionDirectory.NONE,
                        queuedLetters),
                cluster,
                System.nanoTime() - pictureAge.toNanos(),
                stations,
                List.of(),
                Map.of(),
                stations.stream().collect(Collectors.toMap(StationFigures::name, station -> station)));
    }
}
