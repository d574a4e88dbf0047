package dev.stationmaster.engine.meta;

import dev.stationmaster.engine.group.FeatureLevel;
import dev.stationmaster.engine.group.GroupClient;
import dev.stationmaster.engine.group.GroupRequest;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.LargeMessage;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.OutcomeHandler;
import dev.stationmaster.engine.replication.PartitionCommand;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/// A meta group without threads. Its state goes through an image before each command, as after a restart.
final class MetaWorld implements GroupClient {
    final FeatureLevel features = new FeatureLevel();
    final MetaDirectory directory = new MetaDirectory();
    final CopyProblems problems = new CopyProblems();
    final List<MetaCommand> applied = new ArrayList<>();
    final NameChanges changes = new NameChanges(
            () -> new Placement(1, List.of(new GroupId("r1-1"))),
            this::propose,
            features,
            this,
            _ -> CompletableFuture.completedFuture(null),
            NameChanges.GroupChoice.ALL);

    /// Commands that never reach the log.
    Predicate<MetaCommand> lost = _ -> false;

    private MetaState state = new MetaState();

    void raiseLevel() {
        propose(MetaCodec.encode(new MetaCommand.RaiseFeatureLevel(FeatureLevel.SUPPORTED)), _ -> {});
    }

    private void propose(byte[] bytes, OutcomeHandler handler) {
        MetaCommand command = MetaCodec.decode(bytes);
        if (bytes.length > LargeMessage.WHOLE_BYTES_MAX || lost.test(command)) {
            handler.onOutcome(new Outcome.Unknown(false, "not proposed"));
            return;
        }
        state = restore(image(state));
        MetaState.Answer answer = state.apply(command, 1);
        applied.add(command);
        directory.show(state, applied.size());
        features.raiseTo(state.featureLevel());
        handler.onOutcome(
                switch (answer) {
                    case MetaState.Answer.Of of ->
                        new Outcome.Done(new MetaReply(of.owner(), of.existed(), 1).toBytes());
                    case MetaState.Answer.Nothing _ -> new Outcome.Done(new MetaReply(null, false, 1).toBytes());
                    case MetaState.Answer.Refused refused -> new Outcome.Refused(refused.error());
                });
    }

    static byte[] image(MetaState state) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            MetaImage.write(new DataOutputStream(bytes), state, 7);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    static MetaState restore(byte[] image) {
        MetaState state = new MetaState();
        try {
            MetaImage.read(new DataInputStream(new ByteArrayInputStream(image)), state);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return state;
    }

    @Override
    public void propose(GroupId group, PartitionCommand command, OutcomeHandler handler) {
        handler.onOutcome(Outcome.Done.EMPTY);
    }

    @Override
    public void request(GroupId group, GroupRequest request) {
        throw new UnsupportedOperationException("the meta group sends no requests");
    }

    @Override
    public int leader(GroupId group) {
        return 1;
    }
}
