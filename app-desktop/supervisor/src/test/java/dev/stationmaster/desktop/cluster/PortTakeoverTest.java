package dev.stationmaster.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.contract.StandardPorts;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class PortTakeoverTest implements PortTakeover.Scheduler {

    private static final List<Integer> ALL = List.of(6666, 1883);

    private final Set<Integer> ofOtherPrograms = new HashSet<>();
    private final List<Runnable> timers = new ArrayList<>();
    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private final List<FakeNode> nodes = new ArrayList<>();
    private boolean isStopping;
    private final PortTakeover takeover = new PortTakeover(
            new TreeMap<>(Map.of("client", 6666, "mqtt", 1883)),
            port -> !ofOtherPrograms.contains(port),
            this,
            () -> isStopping);

    private final FakeNode first = start(1, true);
    private final FakeNode second = start(2, true);
    private final FakeNode third = start(3, true);

    @Test
    void nothingRunsWhileNodeOneHoldsItsPorts() {
        assertThat(takeover.status()).isEqualTo(new StandardPorts(1, ALL, List.of(), List.of(2, 3)));
        assertThat(timers).isEmpty();
    }

    @Test
    void thePortsPassOnAndReturnOnlyToAReadyNodeOne() {
        kill(first);
        assertHeldBy(second);
        kill(second);
        assertHeldBy(third);
        start(2, true);
        assertHeldBy(third);

        FakeNode restarted = launch(1, true);
        assertHeldBy(third);
        ready(restarted, true);
        assertHeldBy(restarted);
    }

    @Test
    void theSubstituteKeepsThemWhileNodeOneCatchesUp() {
        kill(first);
        FakeNode restarted = launch(1, true);
        assertThat(takeover.onReady(restarted, true)).isTrue();
        run();
        assertHeldBy(second);

        takeover.onCaughtUp(restarted);
        run();
        assertHeldBy(restarted);
    }

    @Test
    void aNodeOneThatCatchesUpStillReplacesASubstituteThatDies() {
        kill(first);
        FakeNode restarted = launch(1, true);
        takeover.onReady(restarted, true);
        kill(second);
        assertHeldBy(restarted);
        assertThat(takeover.onReady(launch(2, true), true)).isFalse();
    }

    @Test
    void afterAllNodesHaveDiedTheFirstToBeReadyGetsThem() {
        List.of(third, second, first).forEach(this::kill);
        FakeNode slow = launch(1, true);
        FakeNode quick = launch(2, true);
        assertThat(takeover.status()).isEqualTo(new StandardPorts(0, List.of(), ALL, List.of()));

        ready(quick, true);
        assertHeldBy(quick);
        ready(slow, true);
        assertHeldBy(slow);
    }

    @Test
    void aNodeOneThatRestartsAloneGetsThemWhenItIsReady() {
        List.of(third, second, first).forEach(this::kill);
        assertHeldBy(start(1, true));
    }

    @Test
    void aNodeHandsThemOverBeforeItIsStopped() {
        takeover.onStopping(first);
        assertThat(takeover.settled()).isNotDone();
        run();
        assertThat(takeover.settled()).isDone();
        assertHeldBy(second);
    }

    @Test
    void aNodeThatStopsAcceptingLosesThem() {
        first.bound.clear();
        takeover.onReport(first, "ports-withdrawn");
        run();
        assertHeldBy(second);
    }

    @Test
    void aFrozenHolderKeepsThemUntilItResumes() {
        kill(first);
        second.isFrozen = true;
        FakeNode restarted = start(1, true);
        fireTimers();
        assertHeldBy(second);

        resume(second);
        assertHeldBy(restarted);
    }

    @Test
    void aFrozenSuccessorIsPassedOver() {
        second.isFrozen = true;
        kill(first);
        assertThat(takeover.status().node()).isZero();
        fireTimers();
        assertHeldBy(third);

        resume(second);
        assertHeldBy(third);
    }

    @Test
    void aPortOfAnotherProgramIsOpenedOnlyOnceItIsFree() {
        List.of(third, second, first).forEach(this::kill);
        ofOtherPrograms.add(1883);
        FakeNode holder = start(2, true);
        fireTimers();
        assertThat(takeover.status()).isEqualTo(new StandardPorts(2, List.of(6666), List.of(1883), List.of()));
        assertThat(holder.bound).containsExactly(6666);

        ofOtherPrograms.clear();
        fireTimers();
        assertHeldBy(holder);
        fireTimers();
        assertThat(timers).isEmpty();
    }

    @Test
    void nodesOfAnEarlierReleaseGetNoCommands() {
        kill(second);
        FakeNode earlier = start(2, false);
        kill(first);
        assertHeldBy(third);

        FakeNode earlierFirst = start(1, false);
        assertHeldBy(earlierFirst);
        takeover.onStopping(earlierFirst);
        assertThat(takeover.settled()).isDone();
        kill(earlierFirst);
        assertHeldBy(third);
        assertThat(earlier.commands + earlierFirst.commands).isZero();
    }

    @Test
    void nobodyTakesThemWhileTheClusterStops() {
        isStopping = true;
        kill(first);
        assertThat(takeover.status().node()).isZero();
        assertThat(second.commands).isZero();
    }

    @Override
    public void schedule(Duration delay, Runnable task) {
        (delay.isZero() ? tasks : timers).add(task);
    }

    @Override
    public void offload(Runnable task) {
        tasks.add(task);
    }

    private void assertHeldBy(FakeNode holder) {
        assertThat(nodes).filteredOn(node -> !node.bound.isEmpty()).containsExactly(holder);
        assertThat(holder.bound).containsExactlyInAnyOrderElementsOf(ALL);
        assertThat(takeover.status().node()).isEqualTo(holder.number);
    }

    private FakeNode start(int number, boolean handsOver) {
        FakeNode node = launch(number, handsOver);
        ready(node, handsOver);
        return node;
    }

    private FakeNode launch(int number, boolean handsOver) {
        boolean binds = number == 1 && !takeover.prepareFirstNode(handsOver);
        FakeNode node = new FakeNode(number);
        nodes.add(node);
        takeover.onStarted(number, node);
        run();
        if (binds) {
            ALL.forEach(node::bind);
        }
        return node;
    }

    private void ready(FakeNode node, boolean handsOver) {
        takeover.onReady(node, handsOver);
        takeover.onCaughtUp(node);
        run();
    }

    private void kill(FakeNode node) {
        nodes.remove(node);
        takeover.reconcile();
        run();
    }

    private void resume(FakeNode node) {
        node.isFrozen = false;
        node.read();
        run();
    }

    private void fireTimers() {
        tasks.addAll(timers);
        timers.clear();
        run();
    }

    private void run() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    /// Binds beside other programs, as macOS and Windows may, but not beside another node.
    private final class FakeNode implements PortTakeover.NodeProcess {
        private final int number;
        private final Set<Integer> bound = new HashSet<>();
        private final Deque<String> input = new ArrayDeque<>();
        private boolean isFrozen;
        private int commands;

        FakeNode(int number) {
            this.number = number;
        }

        @Override
        public boolean isAlive() {
            return nodes.contains(this);
        }

        @Override
        public void sendCommand(String line) {
            commands++;
            input.add(line);
            tasks.add(this::read);
        }

        void read() {
            while (!isFrozen && !input.isEmpty()) {
                String line = input.remove();
                if (line.startsWith("open-ports")) {
                    ALL.stream().filter(port -> line.contains("=" + port)).forEach(this::bind);
                } else {
                    bound.clear();
                }
                StringBuilder report = new StringBuilder("ports-open");
                bound.forEach(port -> report.append(' ').append(port));
                takeover.onReport(this, report.toString());
            }
        }

        void bind(int port) {
            if (nodes.stream().noneMatch(node -> node.bound.contains(port))) {
                bound.add(port);
            }
        }
    }
}
