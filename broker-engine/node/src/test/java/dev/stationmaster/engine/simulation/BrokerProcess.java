package dev.stationmaster.engine.simulation;

import dev.stationmaster.engine.account.AccountUsage;
import dev.stationmaster.engine.delivery.RecordingBudget;
import dev.stationmaster.engine.group.GroupMachine;
import dev.stationmaster.engine.group.GroupRequest;
import dev.stationmaster.engine.group.GroupScope;
import dev.stationmaster.engine.group.ReplicaHealth;
import dev.stationmaster.engine.group.SteppedReplica;
import dev.stationmaster.engine.leader.ClusterFacts;
import dev.stationmaster.engine.leader.GroupLeader;
import dev.stationmaster.engine.leader.StreamLocator;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.origin.Batch;
import dev.stationmaster.engine.origin.BatchReply;
import dev.stationmaster.engine.origin.Origin;
import dev.stationmaster.engine.origin.OriginPump;
import dev.stationmaster.engine.partition.DataMachine;
import dev.stationmaster.engine.partition.LeaderSide;
import dev.stationmaster.engine.partition.PartitionView;
import dev.stationmaster.engine.partition.Partitions;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.LogReplica.Position;
import dev.stationmaster.engine.replication.OutcomeHandler;
import dev.stationmaster.engine.replication.PartitionCommand;
import dev.stationmaster.engine.storage.PinnedFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// One run of a broker, from its start to its crash: the product's group loop, proposer, checkpointer, origin,
/// [DataMachine] and [GroupLeader]. What are four threads in production are four [Actor]s here.
///
/// A crash can come in the middle of a step. The rest of that step still runs, but reaches neither disk nor network.
final class BrokerProcess implements SteppedReplica.Host, SimulatedLog.Host {
    private static final long RPC_TIMEOUT_NANOS = 10 * Timeline.SECOND;

    private final Simulation simulation;
    private final SimulatedBroker broker;
    private final Timeline timeline;
    private final List<Integer> peers;
    private SteppedReplica replica;
    private SimulatedLog log;
    private OriginPump pump;
    private Origin origin;
    private BiConsumer<PartitionCommand, OutcomeHandler> ingest;
    private Partitions streams;
    private ReplicaObserver observer;
    private List<Actor> actors = List.of();
    private long pausedUntil;
    private long ledTerm;

    BrokerProcess(Simulation simulation, SimulatedBroker broker) {
        this.simulation = simulation;
        this.broker = broker;
        this.timeline = simulation.timeline;
        this.peers = simulation.brokers.stream()
                .map(other -> other.node)
                .filter(node -> node != broker.node)
                .toList();
    }

    void start(Path directory) {
        simulation.enter(this);
        GroupMachine.Factory machines = DataMachine.factory(this::leaderSide);
        replica = new SteppedReplica(
                Simulation.GROUP,
                directory,
                (scope, folder) -> simulation.seams.machine(machines.create(scope, folder), scope),
                this);
        long checkpoint = checkpointIndex();
        if (!isAlive()) {
            return;
        }
        if (checkpoint < broker.store.base().index()) {
            timeline.fail(Invariant.CONFIRMED_IS_KEPT, "node " + node() + " has no log after checkpoint " + checkpoint);
            return;
        }
        timeline.note(node(), "starts at index " + checkpoint);
        observer = new ReplicaObserver(simulation, broker, streams);
        if (checkpoint >= 0) {
            timeline.count(FaultKind.RESTART_FROM_CHECKPOINT);
            observer.onRestored(checkpoint);
            compareHashes();
        }
        int quorum = simulation.seams.commitQuorum(simulation.brokers.size() / 2 + 1);
        log = new SimulatedLog(this, timeline, broker.store, replica.asLogReplica(), quorum);
        pump = new OriginPump(this);
        origin = new Origin(
                Simulation.GROUP,
                node(),
                log::leader,
                this::send,
                this::nanos,
                this,
                new AtomicLong(),
                this::sendOrWake,
                _ -> {});
        ingest = simulation.seams.ingest((command, handler) -> origin.propose(command, true, handler));
        pump.attach(List.of(origin), () -> {});
        replica.attach(log);
        actors = List.of(
                new Actor(timeline, this::run, replica::nanosToLoopStep, replica::stepLoop, 1),
                new Actor(timeline, this::run, pump::nanosToNextStep, pump::step, 1),
                new Actor(
                        timeline,
                        this::run,
                        () -> replica.hasProposerStep() ? 0 : Actor.NEVER,
                        replica::stepProposer,
                        1),
                new Actor(
                        timeline,
                        this::run,
                        () -> replica.hasCheckpointerStep() ? 0 : Actor.NEVER,
                        replica::stepCheckpointer,
                        150));
        run(() -> {});
    }

    private LeaderSide leaderSide(GroupScope scope, Partitions partitions) {
        streams = partitions;
        ClientGateway gateway = new ClientGateway(
                subject -> simulation.consumerOf(subject) != null || simulation.keyOrder.isSubscribed(subject),
                this::sendToClient);
        return new GroupLeader(
                simulation.seams.leaderScope(scope),
                simulation.seams.leaderPartitions(partitions),
                simulation.seams.router(gateway, this::request),
                simulation.seams.deadLetters(
                        new SimulatedDeadLetters(timeline, simulation.keyOrder, this::after, _ -> false)),
                RecordingBudget.ofHeap(true),
                node(),
                "node-" + node(),
                "",
                AccountUsage.unlimited(),
                ClusterFacts.NONE,
                StreamLocator.NONE);
    }

    private void sendToClient(String route, Message message) {
        if (!isAlive()) {
            return;
        }
        SimulatedConsumer consumer = simulation.consumerOf(route);
        if (consumer == null) {
            String leadership = "node " + node() + " in term " + ledTerm;
            KeyOrderWorkload.Sender sender = new KeyOrderWorkload.Sender(node(), leadership, nanos(), this::stream);
            simulation.keyOrder.onSent(sender, route, message, simulation.network);
        } else {
            consumer.onSent(route, message);
            simulation.network.send(node(), SimulatedNetwork.CLIENTS, () -> consumer.onReceived(message));
        }
    }

    // Scheduling.

    boolean isAlive() {
        return this.equals(broker.process());
    }

    /// Runs a task in this process: now, after a pause has ended, or never when it has crashed.
    void run(Runnable task) {
        if (!isAlive()) {
            return;
        }
        if (pausedUntil > timeline.now()) {
            timeline.after(pausedUntil - timeline.now(), () -> run(task));
            return;
        }
        simulation.enter(this);
        task.run();
        if (isAlive()) {
            actors.forEach(Actor::plan);
        }
    }

    @Override
    public void after(long delayNanos, Runnable task) {
        timeline.after(delayNanos, () -> run(task));
    }

    /// Stops the whole process for a while, as a long garbage collection does.
    void pause(long nanos) {
        pausedUntil = timeline.now() + nanos;
    }

    /// Sends a message, which runs in whichever process the node has when it arrives.
    private void sendTo(int node, Consumer<BrokerProcess> arrival) {
        if (isAlive()) {
            simulation.network.send(node(), node, () -> simulation.broker(node).ifUp(arrival));
        }
    }

    // Clients.

    void propose(PartitionCommand command, OutcomeHandler handler) {
        ingest.accept(command, handler);
    }

    /// Hands a pull or an ack to this replica if it leads, else to the leader that it knows.
    void request(GroupRequest request) {
        if (!replica.offerRequest(request)) {
            onPassedOn(request);
        }
    }

    @Override
    public void onPassedOn(GroupRequest request) {
        if (log.leader() != 0 && log.leader() != node()) {
            sendTo(log.leader(), leader -> leader.replica.offerRequest(request));
        }
    }

    private void sendOrWake() {
        pump.sendOrWake(origin);
    }

    private boolean send(int to, Batch original) {
        Batch batch = simulation.seams.batch(original);
        if (to == node()) {
            replica.offerBatch(batch, this::onReply);
        } else if (simulation.broker(to).process() == null) {
            return false;
        } else {
            sendTo(
                    to,
                    leader -> leader.replica.offerBatch(
                            batch, reply -> leader.sendTo(node(), _ -> run(() -> onReply(reply)))));
        }
        return true;
    }

    private void onReply(BatchReply reply) {
        pump.execute(now -> origin.onReply(reply, now));
    }

    // The log.

    @Override
    public void sendRaft(int to, RaftMessage message) {
        sendTo(to, peer -> peer.log.receive(node(), message));
    }

    @Override
    public void onElected(long term) {
        timeline.note(node(), "is elected in term " + term);
        ledTerm = term;
        simulation.onElected(node());
    }

    @Override
    public void onBehindLogStart(long index) {
        broker.requestSnapshot(index);
    }

    @Override
    public void onEntryDone(Position position) {
        if (isAlive() && appliedIndex() == position.index()) {
            observer.onApplied(position.index());
            compareHashes();
        }
    }

    private void compareHashes() {
        if (!simulation.hashes.agreesWith(replica)) {
            timeline.fail(Invariant.REPLICAS_EQUAL, "node " + node() + " has another hash at index " + appliedIndex());
        }
    }

    @Override
    public boolean refusesProposal() {
        boolean refused = simulation.hasFaults() && timeline.oneIn(100);
        if (refused) {
            timeline.count(FaultKind.PROPOSAL_REFUSED);
        }
        return refused;
    }

    @Override
    public GroupId group() {
        return Simulation.GROUP;
    }

    SimulatedLog log() {
        return log;
    }

    PartitionView stream(String name) {
        return streams.named(name);
    }

    ReplicaObserver observer() {
        return observer;
    }

    long appliedIndex() {
        return replica.asLogReplica().appliedPosition().index();
    }

    long checkpointIndex() {
        return replica.asLogReplica().durablePosition().index();
    }

    void requestCheckpoint() {
        replica.requestCheckpoint();
    }

    void pinNextCheckpoint(String name, Consumer<PinnedFiles> pinned) {
        replica.pinNextCheckpoint(name).thenAccept(pinned);
    }

    // The loop's host.

    @Override
    public int node() {
        return broker.node;
    }

    @Override
    public List<Integer> peers() {
        return peers;
    }

    @Override
    public long nanos() {
        return broker.tickerNanos();
    }

    @Override
    public Instant now() {
        return Instant.ofEpochSecond(0, broker.wallClockNanos());
    }

    @Override
    public ReplicaHealth health() {
        return broker.health();
    }

    @Override
    public void runInBackground(Runnable task) {
        after(timeline.millis(0, 5), task);
    }

    @Override
    public CompletableFuture<byte[]> askReplica(int node, byte[] request) {
        CompletableFuture<byte[]> answer = new CompletableFuture<>();
        boolean connected = simulation.broker(node).process() != null;
        after(connected ? RPC_TIMEOUT_NANOS : 0, () -> answer.completeExceptionally(new IOException("no response")));
        sendTo(
                node,
                peer -> peer.replica
                        .answerReplica(request)
                        .whenComplete((bytes, failure) ->
                                peer.sendTo(node(), _ -> run(() -> complete(answer, bytes, failure)))));
        return answer;
    }

    private static void complete(CompletableFuture<byte[]> answer, byte[] bytes, Throwable failure) {
        if (failure == null) {
            answer.complete(bytes);
        } else {
            answer.completeExceptionally(failure);
        }
    }

    @Override
    public void onLeaderChanged() {
        pump.wake();
    }

    @Override
    public void onStopped(String reason) {
        if (isAlive()) {
            broker.requireDamage("stops: " + reason);
            after(timeline.millis(1, 100), broker::reopen);
        }
    }

    @Override
    public void onSnapshotNeeded(String reason) {
        if (isAlive()) {
            broker.requireDamage("asks for a snapshot: " + reason);
            broker.requestSnapshot(appliedIndex());
        }
    }
}
