package dev.stationmaster.engine.meta;

import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.group.FeatureLevel;
import dev.stationmaster.engine.group.GroupClient;
import dev.stationmaster.engine.group.GroupHost;
import dev.stationmaster.engine.partition.ReplicaDigest;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.PartitionCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// Creates the streams that the meta group lists again in data groups that have lost them. They start empty, with their
/// settings and without consumers; a stream that still exists is left as it is. Confined to one thread.
public final class StreamRecreation {
    /// Ids start at 1, so this command changes nothing. Its index tells how far the meta group has committed.
    private static final MetaCommand BARRIER = new MetaCommand.Ready(0);

    /// The same for a data group: once it is done, the replica has applied all that it had stored.
    private static final PartitionCommand DATA_BARRIER = new PartitionCommand.DeleteStream(0);

    private static final long REPLICA_TIMEOUT_SECONDS = 5;

    private final MetaDirectory directory;
    private final ChangeSteps steps;
    private long barrierIndex = -1;

    public StreamRecreation(
            MetaDirectory directory, FeatureLevel features, GroupClient groups, NameChanges.MetaProposer meta) {
        this.directory = directory;
        this.steps = new ChangeSteps(meta, features, groups, Duration.ZERO);
    }

    /// The streams of these groups that this node's replicas lack. Blocks.
    ///
    /// @return empty if it must be repeated, as for [#tryRecreate]
    public Optional<List<StreamRef>> tryFindMissing(List<GroupId> groups, GroupHost host, int node) {
        if (!isDirectoryCurrent()) {
            return Optional.empty();
        }
        List<StreamRef> listed = directory.owners().stream()
                .filter(owner -> owner.phase() == MetaState.Phase.READY)
                .flatMap(owner -> owner.streams().stream())
                .filter(stream -> groups.contains(stream.group()))
                .toList();
        if (!listed.stream()
                .map(StreamRef::group)
                .distinct()
                .allMatch(group -> steps.data(group, DATA_BARRIER).join() instanceof Outcome.Done)) {
            return Optional.empty();
        }
        List<StreamRef> missing = new ArrayList<>();
        for (StreamRef stream : listed) {
            Optional<byte[]> digest = host.askReplica(stream.group(), node, ReplicaDigest.START.request(stream.id()))
                    .orTimeout(REPLICA_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .handle((reply, _) -> Optional.ofNullable(reply))
                    .join();
            if (digest.isEmpty()) {
                return Optional.empty();
            }
            // It may have been deleted or moved meanwhile.
            if (digest.get().length == 0 && stream.equals(directory.stream(stream.id()))) {
                missing.add(stream);
            }
        }
        return Optional.of(missing);
    }

    /// Blocks for the commands' outcomes.
    ///
    /// @return false if it must be repeated, because a group is unavailable or this node's meta replica is behind
    public boolean tryRecreate(List<GroupId> groups) {
        if (!isDirectoryCurrent()) {
            return false;
        }
        return directory.owners().stream()
                .allMatch(owner -> owner.streams().stream()
                        .filter(stream -> groups.contains(stream.group()))
                        .allMatch(stream -> tryCreate(owner, stream)));
    }

    private boolean isDirectoryCurrent() {
        if (barrierIndex < 0 && steps.meta(BARRIER).join() instanceof Outcome.Done done) {
            barrierIndex = MetaReply.of(done.reply()).index();
        }
        return barrierIndex >= 0 && directory.version() >= barrierIndex;
    }

    private boolean tryCreate(MetaState.Owner owner, StreamRef stream) {
        Outcome outcome = steps.data(
                        stream.group(), new PartitionCommand.CreateStream(stream.id(), owner.configOf(stream)))
                .join();
        if (directory.stream(stream.id()) == null) {
            // It was deleted meanwhile, possibly before it was created here.
            steps.data(stream.group(), new PartitionCommand.DeleteStream(stream.id()))
                    .join();
        }
        return outcome instanceof Outcome.Done
                || outcome.equals(new Outcome.Refused(JetStreamErrors.STREAM_NAME_ALREADY_IN_USE_WITH_A_DIFFERENT));
    }
}
