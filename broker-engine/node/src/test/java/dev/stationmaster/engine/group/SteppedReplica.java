package dev.stationmaster.engine.group;

import dev.stationmaster.engine.origin.Batch;
import dev.stationmaster.engine.origin.BatchReply;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.LogReplica;
import dev.stationmaster.engine.replication.ReplicatedLog;
import dev.stationmaster.engine.storage.PinnedFiles;
import dev.stationmaster.engine.time.Ticker;
import dev.stationmaster.engine.time.WallClock;
import dev.stationmaster.metadata.OwnedDirectory;
import dev.stationmaster.metadata.TestOwnership;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// A [GroupLoop] with its [Proposer] and [Checkpointer], none of which has a thread: the simulation's access to this
/// package.
public final class SteppedReplica {
    private final Checkpointer checkpointer = new Checkpointer();
    private final GroupLoop loop;
    private final OwnedDirectory directory;

    /// What [NodeGroups] is to a loop in production.
    public interface Host extends Ticker, WallClock {
        int node();

        List<Integer> peers();

        ReplicaHealth health();

        void runInBackground(Runnable task);

        CompletableFuture<byte[]> askReplica(int node, byte[] request);

        void onLeaderChanged();

        void onPassedOn(GroupRequest request);

        void onStopped(String reason);

        void onSnapshotNeeded(String reason);
    }

    /// Restores the replica from the checkpoint in `directory`.
    public SteppedReplica(GroupId group, Path directory, GroupMachine.Factory machine, Host host) {
        this.directory = TestOwnership.of(directory);
        GroupRuntime runtime = new GroupRuntime(host, host, _ -> {}, (_, task) -> host.runInBackground(task));
        loop = new GroupLoop(
                group,
                host.node(),
                host.peers().isEmpty(),
                this.directory,
                machine,
                checkpointer,
                new ToHost(host),
                runtime);
        loop.restore();
    }

    /// Records in `health` that the replica has another one's files now.
    public static void onSnapshotInstalled(ReplicaHealth health) {
        health.onSnapshotInstalled();
    }

    public void attach(ReplicatedLog log) {
        loop.attach(log);
        loop.step();
    }

    public LogReplica asLogReplica() {
        return loop;
    }

    public void offerBatch(Batch batch, Consumer<BatchReply> reply) {
        loop.offerBatch(batch, reply);
    }

    public boolean offerRequest(GroupRequest request) {
        return loop.offerRequest(request);
    }

    public CompletableFuture<byte[]> answerReplica(byte[] request) {
        return loop.answerReplica(request);
    }

    HashReport hashReport() {
        return loop.hashes().report();
    }

    public void requestCheckpoint() {
        loop.execute(loop::requestCheckpoint);
    }

    /// What [SnapshotSource] does for a replica that asks for a snapshot.
    public CompletableFuture<PinnedFiles> pinNextCheckpoint(String name) {
        loop.onSnapshotActivity();
        return loop.withNextCheckpoint(_ -> PinnedFiles.pin(directory, name));
    }

    public long nanosToLoopStep() {
        return loop.nanosToNextStep();
    }

    public void stepLoop() {
        loop.step();
    }

    public boolean hasProposerStep() {
        return loop.proposer().hasWork();
    }

    public void stepProposer() {
        try {
            loop.proposer().step();
        } catch (InterruptedException e) {
            throw new AssertionError("a proposer that has work does not wait", e);
        }
    }

    public boolean hasCheckpointerStep() {
        return checkpointer.hasWork();
    }

    public void stepCheckpointer() {
        checkpointer.step();
    }

    private record ToHost(Host host) implements LoopListener {
        @Override
        public void onLeaderChanged(GroupId group, int node, long term) {
            host.onLeaderChanged();
        }

        @Override
        public void onPassedOn(GroupRequest request) {
            host.onPassedOn(request);
        }

        @Override
        public boolean hasRoom() {
            return true;
        }

        @Override
        public void onBroken(GroupId group, String reason) {
            host.onStopped(reason);
        }

        @Override
        public List<Integer> peers() {
            return host.peers();
        }

        @Override
        public CompletableFuture<byte[]> askReplica(int node, byte[] request) {
            return host.askReplica(node, request);
        }

        @Override
        public FeatureLevel features() {
            FeatureLevel features = new FeatureLevel();
            features.raiseTo(FeatureLevel.SUPPORTED);
            return features;
        }

        @Override
        public ReplicaHealth health() {
            return host.health();
        }

        @Override
        public void onSnapshotNeeded(String reason) {
            host.onSnapshotNeeded(reason);
        }
    }
}
