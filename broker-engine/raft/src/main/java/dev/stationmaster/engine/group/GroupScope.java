package dev.stationmaster.engine.group;

import dev.stationmaster.engine.error.JetStreamError;
import dev.stationmaster.engine.metrics.NodeMetrics;
import dev.stationmaster.engine.replication.CommandCodec;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.LargeMessage;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.OutcomeHandler;
import dev.stationmaster.engine.replication.PartitionCommand;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// What a group's loop offers to whoever works on it: the [GroupMachine], and what its leader does. Confined to the
/// loop except for [#execute]; callbacks run on the loop.
public interface GroupScope {
    GroupId group();

    /// Number of this node.
    int node();

    /// Time of the last applied entry, since 1970; the only time that state may depend on.
    long groupTimeNanos();

    /// Group time plus all that it was ever set back by. A replica with a higher value has applied more entries.
    default long progressNanos() {
        return groupTimeNanos();
    }

    /// Group time as this leader would stamp it now.
    long leaderTimeNanos();

    /// The wall clock that the nodes agree on, since 1970. Group time may be slightly ahead of it.
    default long wallClockNanos() {
        return leaderTimeNanos();
    }

    /// Whether the leader should postpone commands that no client waits for. Right after an upgrade, an entry that
    /// precedes the new feature level would expire messages which that level keeps.
    default boolean defersTimedCommands() {
        return false;
    }

    /// Monotonic clock, for timers that only cause deliveries.
    long ticker();

    boolean isLeader();

    /// Proposes a command of the leader itself, outside of any origin session, in the order of calls. Not repeated:
    /// when leadership is lost the handler gets [dev.stationmaster.engine.replication.Outcome.Unknown].
    ///
    /// @param command kind and version first
    /// @param lasting whether it must outlive a power cut: always when somebody is told that it is done
    void propose(byte[] command, byte[] payload, boolean lasting, OutcomeHandler handler);

    /// As above, without payload, and lasting.
    default void propose(byte[] command, OutcomeHandler handler) {
        propose(command, new byte[0], true, handler);
    }

    /// As above. It outlives a power cut from its outcome on, so that others can be told that it is done.
    default void propose(PartitionCommand command, OutcomeHandler handler) {
        propose(command, true, handler);
    }

    /// As above, without a flush of its own: a power cut may undo it. For what nobody outside waits for.
    default void proposeUnflushed(PartitionCommand command, OutcomeHandler handler) {
        propose(command, false, handler);
    }

    private void propose(PartitionCommand command, boolean lasting, OutcomeHandler handler) {
        if (!LargeCommands.needsParts(command)) {
            proposeWhole(command, lasting, handler);
            return;
        }
        JetStreamError refusal = LargeCommands.refusal(command, features());
        if (refusal != null) {
            handler.onOutcome(new Outcome.Refused(refusal));
            return;
        }
        List<PartitionCommand> parts = LargeCommands.parts(command, LargeMessage.LEADER);
        PartitionCommand last = parts.removeLast();
        parts.forEach(part -> proposeWhole(part, lasting, outcome -> {}));
        proposeWhole(last, lasting, handler);
    }

    private void proposeWhole(PartitionCommand command, boolean lasting, OutcomeHandler handler) {
        propose(CommandCodec.header(command), CommandCodec.payload(command), lasting, handler);
    }

    /// Runs a task on the loop, from any thread. False when the loop has stopped.
    boolean execute(Runnable task);

    /// Runs a task that may block on another thread. It must touch nothing of the loop, and returns by [#execute].
    default void runInBackground(String name, Runnable task) {
        task.run();
    }

    /// Runs a task on the loop after a delay.
    Timer schedule(long delayNanos, Runnable task);

    /// Whether this node may still serve reads and deliveries: a group of one always; else an empty linearizable read
    /// was confirmed less than 50 ms ago. When false, `retry` runs on the loop once it is confirmed again, and may
    /// serve what was waiting at the time of this call without asking again.
    boolean mayServe(Runnable retry);

    /// Gives a request back that this node cannot answer, since it leads no more: it waits for the next leader.
    void passOn(GroupRequest request);

    /// Hands leadership to another member and says on the loop whether that worked; a group of one keeps it, which
    /// counts as done.
    ///
    /// @param to number of the node that shall lead, 0 for whichever is furthest
    void handOver(int to, Consumer<Boolean> done);

    /// From any thread; never in apply.
    FeatureLevel features();

    /// The other nodes that hold a replica of this group.
    List<Integer> peers();

    /// Sends a request to [GroupMachine#onReplicaRequest] of another replica. `reply` runs on the loop, with null if
    /// that replica did not answer.
    void askReplica(int node, byte[] request, Consumer<byte @Nullable []> reply);

    /// Where damage and repairs of this replica are reported. From any thread.
    ReplicaHealth health();

    /// Writes a checkpoint soon, even if nothing was applied since the last one.
    void requestCheckpoint();

    /// Disk space that compaction may take now; negative when it must stop.
    default long spareDiskBytes() {
        return Long.MAX_VALUE;
    }

    /// From any thread; never in apply.
    default NodeMetrics metrics() {
        return NodeMetrics.NONE;
    }

    /// See [dev.stationmaster.engine.replication.ReplicatedLog#roll].
    default int rollLog() {
        return 0;
    }

    /// Replaces this replica's files with those of another replica, as soon as one can provide them. The replica is
    /// reopened for that, with a new loop and machine. Does nothing in a group of one.
    void requestSnapshot(String reason);

    /// Stops this replica; it is then reopened from its checkpoint and log. Not from apply.
    void reopen(String reason);

    /// Raft index of the last applied entry, -1 for none.
    long appliedIndex();

    /// A task that can be called off.
    interface Timer {
        void cancel();
    }
}
