package dev.stationmaster.engine.delivery;

import dev.stationmaster.engine.account.AccountUsage;
import dev.stationmaster.engine.group.GroupRequest;
import dev.stationmaster.engine.group.GroupScope;
import dev.stationmaster.engine.leader.ClusterFacts;
import dev.stationmaster.engine.leader.GroupLeader;
import dev.stationmaster.engine.leader.StreamLocator;
import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.partition.LeaderSide.DeadLetter;
import dev.stationmaster.engine.partition.PartitionView;
import dev.stationmaster.engine.stream.StreamConfig;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A leader with a fake group and a fake router, spoken to like a client would.
public final class DeliveryWorld implements DeadLetterSink {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    public static final ClientIdentity CLIENT = new ClientIdentity(7, 1, "root", "", "go", true, false);

    public final FakeRouter router = new FakeRouter();
    public final FakeGroup group = new FakeGroup();
    public final List<String> deadLetters = new ArrayList<>();

    /// Of each of them, its deliveries as `milliseconds since the first outcome of client`.
    public final List<String> trails = new ArrayList<>();

    /// Whether this node has still to read what its streams are for.
    public boolean unnamed;

    /// The sequences whose dead letters are neither resent nor dropped; null while that is unknown.
    Set<Long> unresolved = new HashSet<>();

    /// Replaces the result of lookups, unless it is null.
    CompletableFuture<Set<Long>> slowLookup;

    /// The dead letters that this node has not stored yet.
    int unstored;

    private int expected;

    public GroupLeader desk;
    private int replies;

    public DeliveryWorld() {
        takeOver();
    }

    public void takeOver() {
        desk = new GroupLeader(
                group,
                group,
                router,
                this,
                RecordingBudget.ofHeap(true),
                1,
                "node-1",
                "",
                AccountUsage.unlimited(),
                ClusterFacts.NONE,
                StreamLocator.NONE);
        group.lead(desk);
    }

    @Override
    public void addExpected(int count) {
        expected += count;
    }

    @Override
    public int backlog() {
        return unstored + expected;
    }

    public DeliveryWorld stream(String name, String... subjects) {
        group.create(StreamConfig.of(name, List.of(subjects)));
        return this;
    }

    public void store(String stream, String subject, int count) {
        for (int i = 0; i < count; i++) {
            group.store(stream, subject, new byte[0], "m" + i);
        }
    }

    public JsonNode call(String subject, String body) {
        String reply = "_R." + ++replies;
        send(subject, reply, body);
        return JSON.readTree(router.take(reply).getFirst().payload());
    }

    public void send(String subject, String reply, String body) {
        desk.onRequest(new GroupRequest(
                new Message(subject, reply, new byte[0], body.getBytes(StandardCharsets.UTF_8)), CLIENT));
        group.run();
    }

    public JsonNode consumer(String stream, String name, String config) {
        return call(
                "$JS.API.CONSUMER.DURABLE.CREATE." + stream + "." + name,
                "{\"stream_name\":\"" + stream + "\",\"config\":{\"durable_name\":\"" + name
                        + "\",\"ack_policy\":\"explicit\"" + (config.isEmpty() ? "" : "," + config) + "}}");
    }

    public JsonNode info(String stream, String name) {
        return call("$JS.API.CONSUMER.INFO." + stream + "." + name, "");
    }

    public void pull(String stream, String consumer, String inbox, String body) {
        send("$JS.API.CONSUMER.MSG.NEXT." + stream + "." + consumer, inbox, body);
    }

    public void ack(Message delivery, String payload) {
        send(delivery.reply(), "", payload);
    }

    /// A client's answer to a delivery, before anything that it leads to is applied.
    void ackWithoutApplying(Message delivery, String reply, String payload) {
        desk.onRequest(new GroupRequest(
                new Message(delivery.reply(), reply, new byte[0], payload.getBytes(StandardCharsets.UTF_8)), CLIENT));
    }

    /// What an inbox got: messages as `#sequence*deliveries(pending)`, statuses as their line.
    public String got(String inbox) {
        List<String> words = new ArrayList<>();
        for (FakeRouter.Sent sent : router.take(inbox)) {
            words.add(sent.status().isEmpty() ? describe(sent.message()) : sent.status());
        }
        return String.join(", ", words);
    }

    static String describe(Message message) {
        String[] tokens = message.reply().split("\\.");
        return "#" + tokens[5] + "*" + tokens[4] + "(" + tokens[8] + ")";
    }

    public List<Message> messages(String inbox) {
        return router.take(inbox).stream()
                .filter(sent -> sent.status().isEmpty())
                .map(FakeRouter.Sent::message)
                .toList();
    }

    @Override
    public boolean take(GroupScope context, PartitionView partition, DeadLetter letter, List<FailedDelivery> trail) {
        if (unnamed) {
            return false;
        }
        deadLetters.add(letter.consumer() + "#" + letter.message().sequence() + "*" + letter.deliveries()
                + (letter.reason().isEmpty() ? "" : " " + letter.reason()));
        unresolved.add(letter.message().sequence());
        trails.add(trail.stream()
                .map(delivery -> (delivery.ticks() - trail.getFirst().ticks()) / 1_000_000 + " " + delivery.outcome()
                        + (delivery.reader() == null
                                ? ""
                                : " of " + delivery.reader().client().clientId()))
                .collect(Collectors.joining(", ")));
        return true;
    }

    @Override
    public CompletableFuture<Set<Long>> findUnresolved(PartitionView partition, String consumer, List<Long> sequences) {
        if (slowLookup != null) {
            return slowLookup;
        }
        return unresolved == null
                ? CompletableFuture.failedFuture(new IllegalStateException("the database is down"))
                : CompletableFuture.completedFuture(Set.copyOf(unresolved));
    }

    @Override
    public boolean keepsGivenUp(PartitionView partition) {
        return partition.config().name().contains("$") || partition.config().keepsDeadLetters();
    }

    @Override
    public void onStreamDeleted(long streamId) {}

    @Override
    public boolean takeSettled(PartitionView partition, String consumer, long sequence, String reason) {
        deadLetters.add(consumer + "#" + sequence + " settled " + reason);
        return true;
    }
}
