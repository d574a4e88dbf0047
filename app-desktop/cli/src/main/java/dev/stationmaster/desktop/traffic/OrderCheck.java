package dev.stationmaster.desktop.traffic;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.i18n.Texts;
import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.desktop.link.StationClient;
import dev.stationmaster.gateway.contract.ConnectView;
import dev.stationmaster.gateway.contract.GroupChange;
import dev.stationmaster.gateway.contract.Guarantee;
import dev.stationmaster.gateway.contract.OrderFinding;
import dev.stationmaster.gateway.contract.OrderView;
import dev.stationmaster.gateway.contract.StationRequest;
import dev.stationmaster.gateway.contract.StationView;
import io.nats.client.JetStream;
import io.nats.client.JetStreamSubscription;
import io.nats.client.Message;
import io.nats.client.PullSubscribeOptions;
import io.nats.client.api.PublishAck;
import io.nats.client.impl.Headers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Sends numbered messages to a station of its own and takes them as a consumer group; says what was lost, what
/// came twice and what came out of order. Used by one thread.
///
/// Losses and doubles are counted where messages arrive. Their order is judged by the record of the leaders,
/// since several members cannot tell who of them was served first.
public final class OrderCheck implements AutoCloseable {
    private static final String GROUP = "check";
    private static final int IN_FLIGHT_MAX = 256;
    private static final int BATCH = 64;
    private static final String KEY_HEADER = "key";

    /// With order by key, one message in so many fails once, so that its key has to wait for the redelivery.
    private static final int FAILS_EVERY = 47;

    private static final Duration FETCH_WAIT = Duration.ofMillis(300);
    private static final Duration LOOK = Duration.ofMillis(500);

    /// An answer that died with its leader never comes.
    private static final Duration STORE_WAIT = Duration.ofSeconds(1);

    /// What a dead leader had handed out comes again after so long.
    private static final Duration ACK_WAIT = Duration.ofSeconds(5);

    private static final Duration SILENCE_MAX = Duration.ofSeconds(60);

    /// @param keys that messages have in turn, each in one partition; 0 for none
    /// @param isStrict whether the group gets one message of a partition at a time
    /// @param killsLeader kills the leader of the first partition when half of the messages have come
    /// @param isOrderedByKey whether the group gets one message of a key at a time
    public record Shape(
            int messages,
            int partitions,
            int keys,
            int members,
            boolean isStrict,
            boolean killsLeader,
            boolean isOrderedByKey) {
        public static final int MESSAGES_MAX = 10_000_000;
        public static final int PARTITIONS_MAX = 64;
        public static final int KEYS_MAX = 100_000;
        public static final int MEMBERS_MAX = 64;
        public static final int KEYS_DEFAULT = 100;

        /// Without order by key.
        public Shape(int messages, int partitions, int keys, int members, boolean isStrict, boolean killsLeader) {
            this(messages, partitions, keys, members, isStrict, killsLeader, false);
        }

        /// With order by key in place of strict order, and [#KEYS_DEFAULT] keys if it has none.
        public Shape withOrderByKey() {
            return new Shape(messages, partitions, keys == 0 ? KEYS_DEFAULT : keys, members, false, killsLeader, true);
        }
    }

    /// @param order what the record of the leaders finds, and keys that went astray
    /// @param unknown times of which no leader has a record
    /// @param killed node that was killed, null for none
    /// @param keysInOrder null unless order by key was checked; `guarantee` is then `UNKNOWN` or `BROKEN`
    public record Report(
            int sent,
            CheckTally.Numbers lost,
            CheckTally.Numbers storedTwice,
            CheckTally.Numbers deliveredAgain,
            Guarantee guarantee,
            Map<OrderFinding.Kind, Long> order,
            List<OrderFinding> findings,
            int unknown,
            long longestPauseMillis,
            @Nullable Integer killed,
            @Nullable Boolean keysInOrder) {
        /// Of a check without order by key.
        public Report(
                int sent,
                CheckTally.Numbers lost,
                CheckTally.Numbers storedTwice,
                CheckTally.Numbers deliveredAgain,
                Guarantee guarantee,
                Map<OrderFinding.Kind, Long> order,
                List<OrderFinding> findings,
                int unknown,
                long longestPauseMillis,
                @Nullable Integer killed) {
            this(
                    sent,
                    lost,
                    storedTwice,
                    deliveredAgain,
                    guarantee,
                    order,
                    findings,
                    unknown,
                    longestPauseMillis,
                    killed,
                    null);
        }

        /// Whether nothing happened that must not happen.
        public boolean isFine() {
            return lost.count() == 0 && storedTwice.count() == 0 && guarantee != Guarantee.BROKEN;
        }
    }

    private final ConsoleLink link;
    private final Shape shape;
    private final String station = "check-" + Long.toString(System.nanoTime(), 36);
    private final CheckTally tally = new CheckTally();
    private final KeyOrderTally keyTally = new KeyOrderTally();
    private final Set<OrderFinding> findings = new LinkedHashSet<>();
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

    /// The node that this check has killed and not started again.
    private @Nullable Integer stoppedNode;

    private boolean isStationCreated;

    public OrderCheck(ConsoleLink link, Shape shape) {
        this.link = link;
        this.shape = shape;
    }

    public Report run(ProgressListener progress) throws InterruptedException {
        int nodes = link.cluster().nodes().size();
        if (shape.killsLeader && nodes < 3) {
            throw ClusterException.wrongUsage(
                    "--kill-leader requires a cluster of 3 or 5 nodes, but this one has " + nodes);
        }
        link.createStation(new StationRequest(
                station, null, null, shape.partitions, Math.min(3, nodes), null, null, null, null, null));
        isStationCreated = true;
        ConnectView address = link.connect();
        List<Thread> threads = new ArrayList<>();
        try (StationClient producer = StationClient.connect(address, link.credentials())) {
            List<Integer> partitions = producer.createProducer(station, GROUP);
            for (int i = 1; i <= shape.members; i++) {
                String member = GROUP + "-" + i;
                StationClient client = StationClient.connect(address, link.credentials());
                client.createMember(station, member, GROUP, false, StationClient.Redelivery.after(ACK_WAIT));
                threads.add(Thread.ofPlatform().daemon().name(member).unstarted(() -> {
                    try (client) {
                        take(client, member, partitions);
                    } catch (Exception cause) {
                        failure.compareAndSet(null, cause);
                    }
                }));
            }
            if (shape.isStrict) {
                link.changeGroup(station, GROUP, new GroupChange(null, null, true));
            }
            if (shape.isOrderedByKey) {
                orderByKey();
            }
            link.order(station, GROUP); // has the leaders record
            threads.forEach(Thread::start);
            threads.add(Thread.ofPlatform().daemon().name("check-producer").start(() -> {
                try {
                    publish(producer.connection().jetStream(), partitions);
                } catch (Exception cause) {
                    failure.compareAndSet(null, cause);
                }
            }));
            return watch(progress);
        } finally {
            threads.forEach(Thread::interrupt);
        }
    }

    /// Waits until the gateway has seen the setting, because it would analyze the first deliveries without it.
    private void orderByKey() throws InterruptedException {
        if (link.group(station, GROUP).summary().delivery() == null) {
            throw ClusterException.failed("SM-CHECK", Texts.t("delivery.unsupported"));
        }
        link.changeGroup(
                station,
                GROUP,
                GroupChange.builder().orderBy("headers." + KEY_HEADER).build());
        long endNanos = System.nanoTime() + SILENCE_MAX.toNanos();
        while (link.order(station, GROUP).keyGuarantee() == null) {
            if (System.nanoTime() - endNanos > 0) {
                throw ClusterException.failed(
                        "SM-CHECK",
                        "Check aborted: the group was not ordered by key within " + SILENCE_MAX.toSeconds() + " s");
            }
            TimeUnit.NANOSECONDS.sleep(LOOK.toNanos());
        }
    }

    /// Reads the leaders' record until all has come, or nothing comes any more.
    private Report watch(ProgressListener progress) throws InterruptedException {
        Integer killed = null;
        long begun = System.nanoTime();
        while (tally.seen() < shape.messages && failure.get() == null) {
            long now = System.nanoTime();
            if (now - begun > SILENCE_MAX.toNanos() && tally.isSilentFor(SILENCE_MAX.toNanos(), now)) {
                break;
            }
            if (shape.killsLeader && killed == null && tally.seen() >= shape.messages / 2) {
                killed = killLeader();
                stoppedNode = killed;
            }
            progress.report((double) tally.seen() / shape.messages, tally.seen() + " / " + shape.messages);
            look();
            TimeUnit.NANOSECONDS.sleep(LOOK.toNanos());
        }
        Throwable cause = failure.get();
        if (cause != null) {
            throw ClusterException.failed("SM-CHECK", "Check aborted: " + cause.getMessage());
        }
        OrderView last = look();
        findings.addAll(shape.isOrderedByKey ? keyTally.findings() : tally.keys());
        Map<OrderFinding.Kind, Long> counts = findings.stream()
                .collect(Collectors.groupingBy(OrderFinding::kind, TreeMap::new, Collectors.counting()));
        return new Report(
                shape.messages,
                tally.lost(shape.messages),
                tally.storedTwice(),
                tally.deliveredAgain(),
                guarantee(counts.keySet()),
                counts,
                List.copyOf(findings),
                last == null ? 0 : last.holes().size(),
                tally.longestPauseMillis(),
                killed,
                shape.isOrderedByKey ? (Boolean) findings.isEmpty() : null);
    }

    private Guarantee guarantee(Set<OrderFinding.Kind> found) {
        if (shape.isOrderedByKey) {
            return found.isEmpty() ? Guarantee.UNKNOWN : Guarantee.BROKEN;
        }
        return Guarantee.of(tally.seen(), shape.members, shape.isStrict ? 1 : -1, found);
    }

    private @Nullable OrderView look() {
        try {
            OrderView view = link.order(station, GROUP);
            findings.addAll(view.findings());
            return view;
        } catch (LinkException away) {
            return null; // a cluster without a leader answers later
        }
    }

    private @Nullable Integer killLeader() {
        int leader = link.station(station).partitions().stream()
                .mapToInt(StationView.Partition::leader)
                .findFirst()
                .orElse(0);
        if (leader == 0) {
            return null;
        }
        link.node(leader, ConsoleLink.NodeAction.KILL);
        return leader;
    }

    private int partition(int number, List<Integer> partitions) {
        return partitions.get((shape.keys == 0 ? number : number % shape.keys) % partitions.size());
    }

    private record Sent(int number, long atNanos, CompletableFuture<PublishAck> ack) {
        long leftNanos() {
            return Math.max(0, STORE_WAIT.toNanos() - (System.nanoTime() - atNanos));
        }
    }

    private void publish(JetStream stream, List<Integer> partitions) throws Exception {
        Queue<Sent> waiting = new ArrayDeque<>();
        for (int number = 0; number < shape.messages; number++) {
            if (waiting.size() == IN_FLIGHT_MAX) {
                settle(stream, waiting.remove(), partitions);
            }
            waiting.add(send(stream, number, partitions));
        }
        while (!waiting.isEmpty()) {
            settle(stream, waiting.remove(), partitions);
        }
    }

    private Sent send(JetStream stream, int number, List<Integer> partitions) {
        Headers headers = new Headers().add("msg-id", station + "-" + number);
        if (shape.isOrderedByKey) {
            headers.add(KEY_HEADER, key(number));
        }
        byte[] payload = String.valueOf(number).getBytes(StandardCharsets.US_ASCII);
        String subject = StationClient.subject(station, partition(number, partitions));
        return new Sent(number, System.nanoTime(), stream.publishAsync(subject, headers, payload));
    }

    /// Sends it again with the same id until it is stored, so that it is stored once.
    private void settle(JetStream stream, Sent first, List<Integer> partitions) throws Exception {
        long end = System.nanoTime() + SILENCE_MAX.toNanos();
        for (Sent sent = first; ; sent = send(stream, first.number, partitions)) {
            try {
                sent.ack.get(sent.leftNanos(), TimeUnit.NANOSECONDS);
                return;
            } catch (ExecutionException | TimeoutException cause) {
                if (System.nanoTime() > end) {
                    throw new IOException(
                            "Failed to publish message " + first.number + ": " + cause.getMessage(), cause);
                }
                if (cause instanceof ExecutionException) {
                    TimeUnit.MILLISECONDS.sleep(100); // refused, most likely until there is a leader again
                }
            }
        }
    }

    private void take(StationClient client, String member, List<Integer> partitions) throws Exception {
        JetStream stream = client.connection().jetStream();
        Map<Integer, JetStreamSubscription> subscriptions = new TreeMap<>();
        for (int partition : partitions) {
            subscriptions.put(
                    partition,
                    stream.subscribe(
                            StationClient.subject(station, partition),
                            PullSubscribeOptions.bind(StationClient.stream(station, partition), GROUP)));
        }
        if (shape.isOrderedByKey) {
            takeByKey(member, subscriptions);
            return;
        }
        while (!Thread.interrupted()) {
            for (Map.Entry<Integer, JetStreamSubscription> entry : subscriptions.entrySet()) {
                for (Message message : entry.getValue().fetch(shape.isStrict ? 1 : BATCH, FETCH_WAIT)) {
                    tally.accept(message, member, entry.getKey(), this::key);
                }
            }
        }
    }

    /// Reads all partitions at once. A message that waited in a buffer beyond its ack wait would seem out of order.
    private void takeByKey(String member, Map<Integer, JetStreamSubscription> subscriptions) {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            subscriptions.forEach((partition, subscription) -> threads.execute(() -> {
                try {
                    while (!Thread.interrupted()) {
                        // Unlike a fetch, this does not wait for a full batch, which only the acks can release.
                        subscription
                                .iterate(BATCH, FETCH_WAIT)
                                .forEachRemaining(message -> acceptByKey(message, member, partition));
                    }
                } catch (RuntimeException cause) {
                    failure.compareAndSet(null, cause);
                }
            }));
        }
    }

    private void acceptByKey(Message message, String member, int partition) {
        int number = Integer.parseInt(new String(message.getData(), StandardCharsets.US_ASCII));
        long sequence = message.metaData().streamSequence();
        keyTally.delivered(key(number), partition, sequence, member);
        if (number % FAILS_EVERY == 0 && message.metaData().deliveredCount() == 1) {
            message.nak();
        } else {
            keyTally.acknowledged(key(number), sequence);
            tally.accept(message, member, partition, this::key);
        }
    }

    private String key(int number) {
        return shape.keys == 0 ? "" : "key " + number % shape.keys;
    }

    /// Starts the killed node again and deletes the station, also after a failure or a cancellation.
    @Override
    public void close() {
        if (stoppedNode != null) {
            link.node(stoppedNode, ConsoleLink.NodeAction.START);
        }
        if (isStationCreated) {
            link.removeStation(station);
        }
    }
}
