package dev.stationmaster.engine.group;

import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.time.TimeCorrection;
import dev.stationmaster.metadata.OwnedDirectory;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;

/// The state that a [GroupLoop] runs: what one Raft group replicates. Confined to the group loop.
///
/// Apply is deterministic: it reads its own state, the command and the group time, nothing else. A user's mistake is
/// an [Outcome.Refused]. A `RuntimeException` out of `apply`, `endOfEntry` or `expire` stops this replica at the
/// entry and is reported: catch what belongs to one stream inside.
public interface GroupMachine {
    /// Whether apply knows commands of this kind and version: the first two bytes of each command. An entry with one
    /// that is not understood stops the replica before the entry.
    boolean understands(int kind, int version);

    /// Whether a command of this kind stores a message: those are refused while the disks are full. From any thread.
    default boolean storesMessage(int kind) {
        return false;
    }

    /// Whether a command would add to what grows without bound, such as the subjects of a stream: those are refused
    /// first when memory is short. From any thread, so the answer may be outdated when the command is applied.
    ///
    /// @param command from its kind byte
    default boolean addsSubject(ByteBuffer command) {
        return false;
    }

    /// Whether a command that [#storesMessage] helps to empty a full node, and is admitted from its reserve. From any
    /// thread.
    ///
    /// @param command from its kind byte
    default boolean mayUseReserve(ByteBuffer command) {
        return false;
    }

    /// An estimate of the heap that the state holds. Asked after each entry, so it must be cheap.
    default long heapBytes() {
        return 0;
    }

    /// Before the commands of an entry, part of apply.
    ///
    /// @param featureLevel a level that the log proves the cluster to have reached; equal on all replicas. It
    ///     can fall, under a leader that has not yet learned of the latest level
    default void beginEntry(long groupTimeNanos, int featureLevel) {}

    /// Applies one command.
    ///
    /// @param command the command, from its kind byte, between position and limit; valid during the call only
    /// @param payload the payload that belongs to it (may be empty), between position and limit; the same
    /// @param groupTimeNanos time of the entry; it falls only after [#correctTime]
    /// @param index Raft index of the entry
    Outcome apply(ByteBuffer command, ByteBuffer payload, long groupTimeNanos, long index);

    /// A node's origin session ended (a new one began): what it had unfinished goes. Part of apply.
    default void onOriginSessionEnded(int origin) {}

    /// The commands that follow are from this node's origin; 0 for the leader's own. Part of apply.
    default void onBatch(int origin) {}

    /// After the last command of an entry, part of apply: write what was buffered.
    default void endOfEntry() {}

    /// While this node leads, after the publishers of one or more entries were answered and before anything else is
    /// done: what these entries left to the leader. No part of apply.
    default void carryOutEffects() {}

    /// Group time at which something is due by age, [Long#MAX_VALUE] for nothing.
    default long nextDueNanos() {
        return Long.MAX_VALUE;
    }

    /// Part of apply, called at the end of an entry when its time has reached [#nextDueNanos()].
    default void expire(long groupTimeNanos) {}

    /// Adds a summary of the state that is equal on all replicas at one index, whenever they were restored. Called
    /// between entries, every few seconds, so it must not read files. Nodes of two releases compare it: a change of
    /// what it covers needs a new version of the method in `DivergenceCheck`.
    default void hashState(RollingHash hash) {}

    /// Part of apply, called before the commands of the entry that corrects group time.
    default void correctTime(TimeCorrection correction) {}

    /// Writes the whole state. Called on the loop, between entries.
    void writeImage(DataOutput out) throws IOException;

    /// What must be flushed before an image just written is durable; the checkpointer runs it on its own thread.
    default FileFlush filesOfImage() {
        return FileFlush.NOTHING;
    }

    /// The files that have grown much since they were last flushed. The checkpointer flushes them between checkpoints.
    default FileFlush takeGrownFiles() {
        return FileFlush.NOTHING;
    }

    /// A checkpoint that was captured with the last image is durable: what only older ones named may be unlinked.
    default void onCheckpointDurable() {}

    /// There is no checkpoint: the state is empty, and what lies in the directory is from before a crash.
    default void startEmpty() throws IOException {}

    /// Sets the state from an image; called once, before any apply, where there is a checkpoint.
    void restore(DataInput in) throws IOException;

    /// This node leads, and everything committed before is applied.
    default void onLeaderReady() {}

    /// Another node leads, or nobody.
    default void onLeaderLost() {}

    /// A request for this leader arrived; only between ready and lost.
    default void onRequest(GroupRequest request) {}

    /// Answers [GroupScope#askReplica] of another replica, whether or not this one leads. No part of apply.
    default byte[] onReplicaRequest(byte[] request) {
        throw new UnsupportedOperationException("this group does not support replica requests");
    }

    /// Whether entries must wait, because applying them now could give another result than on other replicas. Asked
    /// before each entry. A blocked replica does not serve as leader.
    default boolean isApplyBlocked() {
        return false;
    }

    /// The replica has stopped, possibly in the middle of an entry: background work must end.
    default void onStopped() {}

    /// The last call; close files.
    default void close() {}

    /// Flushes files.
    @FunctionalInterface
    interface FileFlush {
        FileFlush NOTHING = () -> {};

        void run() throws IOException;
    }

    /// Makes the machine of a group.
    @FunctionalInterface
    interface Factory {
        /// @param directory exists, belongs to this group alone
        GroupMachine create(GroupScope context, OwnedDirectory directory);
    }
}
