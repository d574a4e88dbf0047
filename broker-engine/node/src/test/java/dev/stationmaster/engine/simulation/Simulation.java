package dev.stationmaster.engine.simulation;

import dev.stationmaster.engine.group.GroupRequest;
import dev.stationmaster.engine.group.HashHistory;
import dev.stationmaster.engine.partition.PartitionView;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.PartitionCommand;
import dev.stationmaster.engine.storage.StorageException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/// One run of a cluster of three or five brokers, decided entirely by a seed: set-up, a workload under faults, and
/// recovery without them. It ends at the first violated [Invariant].
final class Simulation implements KeyOrderWorkload.Cluster {
    /// The one group of the cluster. All brokers are its members, whatever the name says.
    static final GroupId GROUP = new GroupId("r5");

    private static final long FAULT_NANOS = 6 * Timeline.SECOND;
    private static final long PROGRESS_NANOS = 60 * Timeline.SECOND;
    private static final long STEPS_MAX = 2_000_000;

    final Timeline timeline;
    final Seams seams;
    final Scenario scenario;
    final KeyOrderWorkload keyOrder;
    final SimulatedNetwork network;
    final InvariantChecker checker;
    final HashHistory hashes = new HashHistory();
    final TimedChecker timedChecker;
    final List<SimulatedBroker> brokers = new ArrayList<>();

    private final List<SimulatedStream> streams;
    private final List<SimulatedConsumer> consumers;
    private final SimulatedPublishers publishers;
    private final FaultInjector injector;
    private BrokerProcess running;
    private SimulatedBroker lastElected;
    private boolean faults;
    private int created;

    private Simulation(long seed, Seams seams, Scenario scenario) {
        this.timeline = new Timeline(seed);
        this.scenario = scenario;
        this.seams = seams;
        int nodes = timeline.oneIn(3) ? 5 : 3;
        this.network = new SimulatedNetwork(timeline, nodes);
        for (int node = 1; node <= nodes; node++) {
            brokers.add(new SimulatedBroker(this, node));
        }
        boolean isPlain = scenario == Scenario.PLAIN;
        this.streams = isPlain
                ? List.of(SimulatedStream.ORDERS, SimulatedStream.JOBS, SimulatedStream.STATE, SimulatedStream.EVENTS)
                : List.of(SimulatedStream.ACKED, SimulatedStream.ORDERS, SimulatedStream.STATE, SimulatedStream.EVENTS);
        this.consumers = isPlain ? plainConsumers() : List.of();
        this.keyOrder = new KeyOrderWorkload(timeline, this, scenario == Scenario.KEY_ORDER ? streams : List.of());
        if (scenario == Scenario.QUEUES) {
            keyOrder.addEvictingQueues();
        }
        this.checker = new InvariantChecker(timeline, consumers, keyOrder);
        this.timedChecker = new TimedChecker(
                timeline,
                () -> brokers.stream()
                        .mapToLong(SimulatedBroker::latestWallClockNanos)
                        .max()
                        .orElseThrow());
        this.publishers = new SimulatedPublishers(this, streams);
        this.injector = new FaultInjector(this);
    }

    private List<SimulatedConsumer> plainConsumers() {
        return List.of(
                new SimulatedConsumer(this, "all", SimulatedStream.ORDERS, ""),
                new SimulatedConsumer(this, "filtered", SimulatedStream.ORDERS, "ORDERS.0"),
                new SimulatedConsumer(this, "worker", SimulatedStream.JOBS, ""),
                new SimulatedConsumer(this, "expiring", SimulatedStream.EVENTS, "EVENTS.0"),
                new SimulatedConsumer(this, "replaced", SimulatedStream.STATE, ""));
    }

    static Simulation run(long seed, Seams seams) {
        return run(seed, seams, Scenario.PLAIN);
    }

    static Simulation run(long seed, Seams seams, Scenario scenario) {
        Simulation simulation = new Simulation(seed, seams, scenario);
        try (LoggedErrors _ = new LoggedErrors(simulation::onLogged)) {
            simulation.runPhases();
        } catch (RuntimeException | AssertionError e) {
            simulation.timeline.fail(Invariant.NO_INTERNAL_ERROR, stackTrace(e));
        }
        return simulation;
    }

    private void runPhases() {
        brokers.forEach(SimulatedBroker::start);
        List<PartitionCommand> setUp = new ArrayList<>();
        for (SimulatedStream stream : streams) {
            setUp.add(new PartitionCommand.CreateStream(stream.id(), stream.config()));
        }
        if (scenario == Scenario.PLAIN) {
            setUp.add(new PartitionCommand.CreateStream(SimulatedStream.TIMED.id(), SimulatedStream.TIMED.config()));
        }
        setUp.addAll(keyOrder.createCommands());
        consumers.forEach(consumer -> setUp.add(consumer.createCommand()));
        create(setUp);
        await(() -> created == setUp.size() ? null : "streams and consumers are not created");
        if (timeline.violation() != null) {
            return;
        }

        faults = true;
        publishers.start();
        if (scenario == Scenario.PLAIN) {
            new TimedWorkload(this).start();
        }
        keyOrder.start();
        consumers.forEach(SimulatedConsumer::start);
        injector.start();
        runFor(FAULT_NANOS);

        faults = false;
        injector.heal();
        timeline.note(0, "faults end");
        long faultsEndNanos = lastElected.wallClockNanos();
        await(this::firstUnfinished);
        if (scenario == Scenario.PLAIN) {
            await(() -> timedChecker.firstUnfinished(faultsEndNanos));
        }
        if (timeline.violation() == null) {
            keyOrder.checkNothingIsLost();
            checker.checkLastValues();
        }
        brokers.forEach(SimulatedBroker::countRepairs);
    }

    /// Proposes the commands one after the other, each until it is done.
    private void create(List<PartitionCommand> commands) {
        brokers.getFirst()
                .ifUp(process -> process.propose(commands.get(created), outcome -> {
                    created += outcome instanceof Outcome.Done ? 1 : 0;
                    if (created < commands.size()) {
                        timeline.after(0, () -> create(commands));
                    }
                }));
    }

    private void runFor(long nanos) {
        long end = timeline.now() + nanos;
        while (timeline.now() < end && timeline.violation() == null) {
            timeline.step();
            if (timeline.steps() > STEPS_MAX) {
                timeline.fail(Invariant.PROGRESS, "the run exceeds " + STEPS_MAX + " steps");
            }
        }
    }

    /// @param obstacle says what is missing, or returns null
    private void await(Supplier<String> obstacle) {
        long deadline = timeline.now() + PROGRESS_NANOS;
        while (timeline.violation() == null) {
            String missing = obstacle.get();
            if (missing == null) {
                return;
            }
            if (timeline.now() > deadline) {
                timeline.fail(Invariant.PROGRESS, missing);
            }
            runFor(100 * Timeline.MILLISECOND);
        }
    }

    private String firstUnfinished() {
        if (!publishers.isIdle()) {
            return "a publish has no answer";
        }
        String unsettled = checker.firstUnsettled();
        if (unsettled != null) {
            return unsettled;
        }
        for (SimulatedBroker broker : brokers) {
            if (broker.process() == null || broker.process().appliedIndex() != lastElected.store.lastIndex()) {
                return "node " + broker.node + " has not caught up";
            }
        }
        String backlog = keyOrder.firstUnfinished();
        if (backlog != null) {
            return backlog;
        }
        for (SimulatedBroker broker : brokers) {
            boolean[] intact = {false};
            broker.ifUp(process -> intact[0] = process.observer().readAll());
            if (!intact[0] || broker.needsSnapshot() || broker.health().status().damagedRecords() > 0) {
                return "node " + broker.node + " is not repaired: "
                        + broker.health().status();
            }
        }
        return null;
    }

    private void onLogged(String message, Throwable thrown) {
        if (!running.isAlive()) {
            return;
        }
        timeline.note(running.node(), "logs: " + message);
        if (thrown != null && !(broker(running.node()).isDamaged() && isStorageError(thrown))) {
            timeline.fail(Invariant.NO_INTERNAL_ERROR, message + ": " + stackTrace(thrown));
        }
    }

    private static boolean isStorageError(Throwable thrown) {
        return thrown != null && (thrown instanceof StorageException || isStorageError(thrown.getCause()));
    }

    static String stackTrace(Throwable thrown) {
        StringWriter text = new StringWriter();
        thrown.printStackTrace(new PrintWriter(text));
        return String.join("\n", text.toString().lines().limit(30).toList());
    }

    /// The code that runs from now on belongs to this process.
    void enter(BrokerProcess process) {
        running = process;
    }

    void onElected(int node) {
        if (lastElected != null && lastElected.node != node) {
            timeline.count(FaultKind.LEADER_CHANGE);
        }
        lastElected = broker(node);
    }

    SimulatedBroker lastElected() {
        return lastElected;
    }

    SimulatedBroker broker(int node) {
        return brokers.get(node - 1);
    }

    /// The client that subscribes to this subject, or null.
    SimulatedConsumer consumerOf(String subject) {
        for (SimulatedConsumer consumer : consumers) {
            if (subject.startsWith(consumer.inbox)) {
                return consumer;
            }
        }
        return null;
    }

    @Override
    public boolean hasFaults() {
        return faults;
    }

    @Override
    public void send(SimulatedStream stream, GroupRequest request) {
        SimulatedBroker broker = timeline.oneOf(brokers);
        network.send(SimulatedNetwork.CLIENTS, broker.node, () -> broker.ifUp(process -> process.request(request)));
    }

    @Override
    public PartitionView find(SimulatedStream stream) {
        return lastElected.process().stream(stream.name());
    }
}
