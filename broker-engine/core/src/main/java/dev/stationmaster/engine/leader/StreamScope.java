package dev.stationmaster.engine.leader;

import dev.stationmaster.engine.delivery.Advisories;
import dev.stationmaster.engine.delivery.ConsumerDelivery;
import dev.stationmaster.engine.delivery.ConsumerDelivery.CloseReason;
import dev.stationmaster.engine.delivery.DeadLetterSink;
import dev.stationmaster.engine.delivery.DeliveryHost;
import dev.stationmaster.engine.delivery.RecordingBudget;
import dev.stationmaster.engine.delivery.StreamDelivery;
import dev.stationmaster.engine.group.FeatureLevel;
import dev.stationmaster.engine.group.GroupRequest;
import dev.stationmaster.engine.group.GroupScope;
import dev.stationmaster.engine.group.ReplicaHealth;
import dev.stationmaster.engine.metrics.NodeMetrics;
import dev.stationmaster.engine.partition.MessageReader;
import dev.stationmaster.engine.partition.PartitionView;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.OutcomeHandler;
import dev.stationmaster.engine.router.Router;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The group as one stream's deliveries see it: whatever they ask to have done later comes back through the stream's
/// guard, and no more once they are closed. Confined to the group loop but for [#execute].
final class StreamScope implements GroupScope, DeliveryHost {
    private final GroupLeader leader;
    private final GroupScope group;
    private final PartitionView partition;
    private final StreamDelivery deliveries;
    private final ScheduleRunner schedules;
    private boolean closed;

    StreamScope(GroupLeader leader, PartitionView partition) {
        this.leader = leader;
        this.group = leader.context();
        this.partition = partition;
        this.deliveries = new StreamDelivery(this, partition);
        this.schedules = new ScheduleRunner(this, partition, leader.usage(), leader.scheduleCheck());
    }

    ScheduleRunner schedules() {
        return schedules;
    }

    StreamDelivery deliveries() {
        return deliveries;
    }

    /// Ends the deliveries; nothing of theirs that still waits is done any more.
    void close(CloseReason reason) {
        closed = true;
        deliveries.closeAll(reason);
    }

    @Override
    public void guard(Runnable work) {
        leader.guards().run(partition, work);
    }

    private void later(Runnable task) {
        if (!closed) {
            guard(task);
        }
    }

    @Override
    public GroupScope context() {
        return this;
    }

    @Override
    public NodeMetrics metrics() {
        return group.metrics();
    }

    @Override
    public MessageReader newReader(Supplier<List<String>> filters, Runnable resume) {
        return leader.prefetcher().ascending(partition, filters, () -> later(resume));
    }

    @Override
    public void runInBackground(String name, Runnable task) {
        group.runInBackground(name, task);
    }

    @Override
    public Router router() {
        return leader.router();
    }

    @Override
    public int node() {
        return leader.node();
    }

    @Override
    public Advisories advisories() {
        return leader.advisories();
    }

    @Override
    public DeadLetterSink deadLetters() {
        return leader.deadLetters();
    }

    @Override
    public RecordingBudget recordingBudget() {
        return leader.recordingBudget();
    }

    @Override
    public boolean mayServe(ConsumerDelivery consumer) {
        return !closed && leader.mayServe(consumer);
    }

    @Override
    public GroupId group() {
        return group.group();
    }

    @Override
    public long groupTimeNanos() {
        return group.groupTimeNanos();
    }

    @Override
    public long wallClockNanos() {
        return group.wallClockNanos();
    }

    @Override
    public boolean defersTimedCommands() {
        return group.defersTimedCommands();
    }

    @Override
    public long leaderTimeNanos() {
        return group.leaderTimeNanos();
    }

    @Override
    public long ticker() {
        return group.ticker();
    }

    @Override
    public boolean isLeader() {
        return group.isLeader();
    }

    /// The outcome is told also when the deliveries are closed: somebody may wait for the answer.
    @Override
    public void propose(byte[] command, byte[] payload, boolean lasting, OutcomeHandler handler) {
        group.propose(command, payload, lasting, outcome -> guard(() -> handler.onOutcome(outcome)));
    }

    @Override
    public boolean execute(Runnable task) {
        return group.execute(() -> later(task));
    }

    @Override
    public GroupScope.Timer schedule(long delayNanos, Runnable task) {
        return group.schedule(delayNanos, () -> later(task));
    }

    @Override
    public boolean mayServe(Runnable retry) {
        return !closed && group.mayServe(() -> later(retry));
    }

    @Override
    public void reopen(String reason) {
        group.reopen(reason);
    }

    @Override
    public long appliedIndex() {
        return group.appliedIndex();
    }

    @Override
    public void passOn(GroupRequest request) {
        group.passOn(request);
    }

    @Override
    public void handOver(int to, Consumer<Boolean> done) {
        group.handOver(to, worked -> guard(() -> done.accept(worked)));
    }

    @Override
    public List<Integer> peers() {
        return group.peers();
    }

    @Override
    public void askReplica(int node, byte[] request, Consumer<byte @Nullable []> reply) {
        group.askReplica(node, request, answer -> later(() -> reply.accept(answer)));
    }

    @Override
    public FeatureLevel features() {
        return group.features();
    }

    @Override
    public ReplicaHealth health() {
        return group.health();
    }

    @Override
    public void requestCheckpoint() {
        group.requestCheckpoint();
    }

    @Override
    public void requestSnapshot(String reason) {
        group.requestSnapshot(reason);
    }
}
