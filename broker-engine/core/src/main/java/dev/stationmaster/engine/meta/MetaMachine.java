package dev.stationmaster.engine.meta;

import dev.stationmaster.engine.group.GroupMachine;
import dev.stationmaster.engine.group.GroupRequest;
import dev.stationmaster.engine.group.GroupScope;
import dev.stationmaster.engine.group.RollingHash;
import dev.stationmaster.engine.replication.Outcome;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The meta group's state as a machine of its loop: decides names, shows the result to the node's [MetaDirectory], and
/// runs the [Leading] part while this node leads. Confined to the group loop.
public final class MetaMachine implements GroupMachine {
    /// What the meta group's leader does beside: finishing half-done changes, copying users.
    public interface Leading {
        /// Called on the loop; must not block.
        void start();

        void stop();

        /// Answers a request that came to the leader.
        default void answer(String reply, byte[] body) {}
    }

    private static final Logger log = LoggerFactory.getLogger(MetaMachine.class);

    private final GroupScope context;
    private final MetaDirectory directory;
    private final LongConsumer onApplied;
    private final Leading leading;
    private final MetaState state = new MetaState();
    private final FeatureLevelRaiser raiser;
    private volatile boolean startedEmpty;
    private boolean changed;
    private long lastIndex;

    /// @param onApplied hears the index of the last applied change of names, on the loop
    /// @param survey asks the members for their feature levels
    public MetaMachine(
            GroupScope context,
            MetaDirectory directory,
            LongConsumer onApplied,
            Leading leading,
            Supplier<CompletableFuture<FeatureSurvey.Result>> survey) {
        this.raiser = new FeatureLevelRaiser(context, survey);
        this.context = context;
        this.directory = directory;
        this.onApplied = onApplied;
        this.leading = leading;
    }

    @Override
    public boolean understands(int kind, int version) {
        return MetaCodec.understands(kind, version);
    }

    @Override
    public Outcome apply(ByteBuffer command, ByteBuffer payload, long groupTimeNanos, long index) {
        byte[] bytes = new byte[command.remaining()];
        command.get(bytes);
        MetaState.Answer answer = state.apply(MetaCodec.decode(bytes), groupTimeNanos);
        lastIndex = index;
        changed = true;
        return switch (answer) {
            case MetaState.Answer.Of(MetaState.Owner owner, boolean existed) ->
                new Outcome.Done(new MetaReply(owner, existed, index).toBytes());
            case MetaState.Answer.Nothing() -> new Outcome.Done(new MetaReply(null, false, index).toBytes());
            case MetaState.Answer.Refused(var error) -> new Outcome.Refused(error);
        };
    }

    @Override
    public void endOfEntry() {
        if (changed) {
            changed = false;
            if (!context.features().allows(state.featureLevel())) {
                log.info("The cluster's feature level is now {}", state.featureLevel());
                // An older program then refuses the checkpoint at its start, before it opens any other group.
                context.requestCheckpoint();
            }
            show();
        }
    }

    private void show() {
        directory.show(state, lastIndex);
        context.features().raiseTo(state.featureLevel());
        onApplied.accept(lastIndex);
    }

    @Override
    public void hashState(RollingHash hash) {
        hash.add(lastIndex).add(state.featureLevel()).add(state.users().version());
        for (MetaState.Owner owner : state.owners()) {
            hash.add(owner.id()).add(owner.name()).add(owner.phase().name()).add(owner.createdNanos());
            owner.streams()
                    .forEach(stream -> hash.add(stream.id()).add(stream.group().name()));
        }
        state.users().byName().keySet().forEach(hash::add);
        new TreeMap<>(state.schemas()).forEach((name, schema) -> hash.add(name).add(schema.number()));
    }

    @Override
    public void writeImage(DataOutput out) throws IOException {
        MetaImage.write(out, state, lastIndex);
    }

    @Override
    public void startEmpty() {
        startedEmpty = true;
    }

    /// Whether this replica started without a checkpoint. From any thread.
    public boolean startedEmpty() {
        return startedEmpty;
    }

    @Override
    public void restore(DataInput in) throws IOException {
        lastIndex = MetaImage.read(in, state);
        directory.onRestored(state, context.health().status().snapshotsInstalled());
        show();
    }

    @Override
    public void onLeaderReady() {
        raiser.onLeaderReady();
        leading.start();
    }

    @Override
    public void onLeaderLost() {
        raiser.onLeaderLost();
        leading.stop();
    }

    /// The one request there is: that another node leads.
    @Override
    public void onRequest(GroupRequest request) {
        String reply = request.message().reply();
        context.handOver(0, worked -> {
            if (!reply.isEmpty()) {
                String body = "{\"type\":\"io.nats.jetstream.api.v1.meta_leader_stepdown_response\",\"success\":"
                        + worked + "}";
                leading.answer(reply, body.getBytes(StandardCharsets.UTF_8));
            }
        });
    }

    /// Changes that are half done since before `sinceNanos`, read on the loop and handed over.
    public void halfDone(long olderThanNanos, java.util.function.Consumer<List<HalfDone>> taker) {
        boolean queued = context.execute(() -> {
            long now = context.leaderTimeNanos();
            // A change from the future began before group time was set back.
            taker.accept(state.halfDone(Long.MAX_VALUE).stream()
                    .filter(owner -> owner.isHalfDone(now - olderThanNanos) || !owner.isHalfDone(now))
                    .map(HalfDone::new)
                    .toList());
        });
        if (!queued) {
            taker.accept(List.of());
        }
    }

    /// A stream or station between two phases, or between two settings.
    public static final class HalfDone {
        private final MetaState.Owner owner;

        private HalfDone(MetaState.Owner owner) {
            this.owner = owner;
        }

        MetaState.Owner owner() {
            return owner;
        }
    }
}
