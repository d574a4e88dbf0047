package dev.stationmaster.engine.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.testing.IntegrationTest;
import dev.stationmaster.testing.TestRun;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class ThreeNodeGroupsTest {
    private static final GroupId GROUP = new GroupId("r3-1");

    @TempDir
    Path directory;

    @Test
    void aLeaderThatGoesLosesNothingDoublesNothingAndKeepsTheOrder() throws Exception {
        try (TestCluster cluster = new TestCluster(directory, 3)) {
            cluster.startAll();
            awaitLeader(cluster);
            ConcurrentMap<String, Outcome> outcomes = new ConcurrentHashMap<>();
            AtomicBoolean going = new AtomicBoolean(true);
            int first = cluster.leaderOf(GROUP);
            int publisher = first % 3 + 1;
            List<String> proposed = Collections.synchronizedList(new ArrayList<>());
            Thread publishing = Thread.ofPlatform().start(() -> publish(cluster, publisher, going, proposed, outcomes));
            await().atMost(Duration.ofSeconds(60)).until(() -> outcomes.size() > 200);
            cluster.stop(first);
            int before = outcomes.size();
            await().atMost(Duration.ofSeconds(60)).until(() -> outcomes.size() > before + 500);
            cluster.start(first);
            int then = outcomes.size();
            await().atMost(Duration.ofSeconds(60)).until(() -> outcomes.size() > then + 500);
            going.set(false);
            publishing.join();
            await().atMost(Duration.ofSeconds(60)).until(() -> outcomes.size() == proposed.size());
            awaitLeader(cluster);
            assertNothingLostDoubledOrReordered(cluster, proposed, outcomes);
        }
    }

    @Test
    void lossAndRepetitionOnTheWayToTheLeaderAreInvisible() throws Exception {
        long seed = TestRun.seed();
        Random random = new Random(seed);
        try (TestCluster cluster = new TestCluster(directory, 3)) {
            cluster.startAll();
            awaitLeader(cluster);
            cluster.lost = (from, to) -> {
                synchronized (random) {
                    return random.nextInt(10) == 0;
                }
            };
            cluster.copies = () -> {
                synchronized (random) {
                    return 1 + random.nextInt(2);
                }
            };
            int publisher = cluster.leaderOf(GROUP) % 3 + 1;
            ConcurrentMap<String, Outcome> outcomes = new ConcurrentHashMap<>();
            List<String> proposed = Collections.synchronizedList(new ArrayList<>());
            AtomicBoolean going = new AtomicBoolean(true);
            Thread publishing = Thread.ofPlatform().start(() -> publish(cluster, publisher, going, proposed, outcomes));
            await("seed " + seed)
                    .atMost(Duration.ofSeconds(60))
                    .until(() -> outcomes.size() > TestRun.repetitions(600, 1_500));
            going.set(false);
            publishing.join();
            cluster.lost = (from, to) -> false;
            await().atMost(Duration.ofSeconds(60)).until(() -> outcomes.size() == proposed.size());
            assertNothingLostDoubledOrReordered(cluster, proposed, outcomes);
        }
    }

    @Test
    void aGroupTakesMessagesWhileItsLeaderAndAMajorityHaveRoomAndAcknowledgementsAlways() throws Exception {
        try (TestCluster cluster = new TestCluster(directory, 3)) {
            cluster.startAll();
            awaitLeader(cluster);
            int leader = cluster.leaderOf(GROUP);
            int second = leader % 3 + 1;
            int third = second % 3 + 1;
            disk(cluster, second, true);
            assertThat(outcome(cluster, second, ListMachine.append("one is full")))
                    .isInstanceOf(Outcome.Stored.class);

            disk(cluster, third, true);
            for (int through = 1; through <= 3; through++) {
                assertThat(outcome(cluster, through, ListMachine.append("two are full")))
                        .isEqualTo(new Outcome.Refused(JetStreamErrors.INSUFFICIENT_RESOURCES));
                assertThat(outcome(cluster, through, ListMachine.note("an acknowledgement")))
                        .isInstanceOf(Outcome.Stored.class);
            }

            disk(cluster, second, false);
            disk(cluster, third, false);
            disk(cluster, leader, true);
            await("another node leads instead of the full one")
                    .atMost(Duration.ofSeconds(60))
                    .until(() -> outcome(cluster, second, ListMachine.append("the leader was full"))
                            instanceof Outcome.Stored);
            assertThat(cluster.leaderOf(GROUP)).isNotEqualTo(leader);
        }
    }

    /// All nodes hear of it, as by their links.
    private static void disk(TestCluster cluster, int node, boolean full) {
        cluster.nodes.values().forEach(groups -> groups.onDisk(node, full));
    }

    private static Outcome outcome(TestCluster cluster, int through, byte[] command) {
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        cluster.nodes.get(through).proposeRaw(GROUP, command, outcome::complete);
        return outcome.join();
    }

    @Test
    void aLeaderWithoutItsFollowersMayNotServeAndStillAnswersEveryCommand() throws Exception {
        try (TestCluster cluster = new TestCluster(directory, 3)) {
            cluster.startAll();
            awaitLeader(cluster);
            int leader = cluster.leaderOf(GROUP);
            GroupScope context = cluster.machines.get(leader + "/" + GROUP).context;
            await().atMost(Duration.ofSeconds(60)).until(() -> mayServe(context));
            for (int node = 1; node <= 3; node++) {
                if (node != leader) {
                    cluster.stop(node);
                }
            }
            List<Outcome> outcomes = Collections.synchronizedList(new ArrayList<>());
            for (int i = 0; i < 50; i++) {
                cluster.nodes.get(leader).proposeRaw(GROUP, ListMachine.append("t" + i), outcomes::add);
            }
            await().atMost(Duration.ofSeconds(60)).until(() -> !mayServe(context));
            await().during(Duration.ofSeconds(1)).atMost(Duration.ofSeconds(60)).until(() -> !mayServe(context));
            // OriginModelTest checks the deadline of these responses, on a simulated clock.
            await().atMost(Duration.ofSeconds(60)).until(() -> outcomes.size() == 50);
            assertThat(outcomes).noneMatch(Outcome.Stored.class::isInstance);
        }
    }

    /// Whether the right comes within 200 ms.
    private static boolean mayServe(GroupScope context) throws Exception {
        CompletableFuture<Boolean> answer = new CompletableFuture<>();
        context.execute(() -> {
            if (context.mayServe(() -> answer.complete(true))) {
                answer.complete(true);
            }
        });
        return answer.completeOnTimeout(false, 200, TimeUnit.MILLISECONDS).get();
    }

    private static void publish(
            TestCluster cluster,
            int node,
            AtomicBoolean going,
            List<String> proposed,
            ConcurrentMap<String, Outcome> outcomes) {
        int n = 0;
        while (going.get()) {
            if (proposed.size() - outcomes.size() > 200) {
                LockSupport.parkNanos(1_000_000);
                continue;
            }
            String text = "t" + n++;
            proposed.add(text);
            cluster.nodes.get(node).proposeRaw(GROUP, ListMachine.append(text), outcome -> outcomes.put(text, outcome));
        }
    }

    /// Every text that was acknowledged is there once, in the order in which it was proposed, alike on all replicas.
    static void assertNothingLostDoubledOrReordered(
            TestCluster cluster, List<String> proposed, ConcurrentMap<String, Outcome> outcomes) {
        ListMachine some =
                cluster.machines.get(cluster.nodes.keySet().iterator().next() + "/" + GROUP);
        await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
            for (int node : cluster.nodes.keySet()) {
                assertThat(cluster.machines.get(node + "/" + GROUP).texts).hasSize(some.texts.size());
            }
        });
        List<String> stored = List.copyOf(some.texts);
        for (int node : cluster.nodes.keySet()) {
            assertThat(List.copyOf(cluster.machines.get(node + "/" + GROUP).texts))
                    .isEqualTo(stored);
        }
        assertThat(new HashSet<>(stored)).hasSize(stored.size());
        List<String> inOrder = new ArrayList<>(stored);
        inOrder.sort((a, b) -> Integer.compare(number(a), number(b)));
        assertThat(stored).isEqualTo(inOrder);
        for (String text : proposed) {
            if (outcomes.get(text) instanceof Outcome.Stored(long sequence)) {
                assertThat(stored.get((int) sequence - 1)).isEqualTo(text);
            }
        }
    }

    private static int number(String text) {
        return Integer.parseInt(text.substring(1));
    }

    private static void awaitLeader(TestCluster cluster) {
        await().atMost(Duration.ofSeconds(60)).until(() -> cluster.leaderOf(GROUP) != 0);
    }
}
