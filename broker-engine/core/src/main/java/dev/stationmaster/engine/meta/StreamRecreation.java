package dev.stationmaster.engine.meta;

import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.group.FeatureLevel;
import dev.stationmaster.engine.group.GroupClient;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.PartitionCommand;
import java.time.Duration;
import java.util.List;

/// Creates the streams that the meta group lists again in data groups that have lost them. They start empty, with their
/// settings and without consumers; a stream that still exists is left as it is. Confined to one thread.
public final class StreamRecreation {
    /// Ids start at 1, so this command changes nothing. Its index tells how far the meta group has committed.
    private static final MetaCommand BARRIER = new MetaCommand.Ready(0);

    private final MetaDirectory directory;
    private final ChangeSteps steps;
    private long barrierIndex = -1;

    public StreamRecreation(
            MetaDirectory directory, FeatureLevel features, GroupClient groups, NameChanges.MetaProposer meta) {
        this.directory = directory;
        this.steps = new ChangeSteps(meta, features, groups, Duration.ZERO);
    }

    /// Blocks for the commands' outcomes.
    ///
    /// @return false if it must be repeated, because a group is unavailable or this node's meta replica is behind
    public boolean tryRecreate(List<GroupId> groups) {
        if (barrierIndex < 0 && steps.meta(BARRIER).join() instanceof Outcome.Done done) {
            barrierIndex = MetaReply.of(done.reply()).index();
        }
        if (barrierIndex < 0 || directory.version() < barrierIndex) {
            return false;
        }
        return directory.owners().stream()
                .allMatch(owner -> owner.streams().stream()
                        .filter(stream -> groups.contains(stream.group()))
                        .allMatch(stream -> tryCreate(owner, stream)));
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
