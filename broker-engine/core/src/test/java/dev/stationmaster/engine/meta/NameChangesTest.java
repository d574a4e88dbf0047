package dev.stationmaster.engine.meta;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.error.JetStreamError;
import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.group.FeatureLevel;
import dev.stationmaster.engine.group.GroupClient;
import dev.stationmaster.engine.group.GroupRequest;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.OutcomeHandler;
import dev.stationmaster.engine.replication.PartitionCommand;
import dev.stationmaster.engine.station.StationPlan;
import dev.stationmaster.engine.stream.StreamConfig;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NameChangesTest {
    private static final Outcome UNAVAILABLE =
            new Outcome.Refused(JetStreamErrors.JETSTREAM_SYSTEM_TEMPORARILY_UNAVAILABLE);
    private static final Outcome REFUSED =
            new Outcome.Refused(JetStreamErrors.STREAM_NAME_ALREADY_IN_USE_WITH_A_DIFFERENT);

    private final MetaState state = new MetaState();
    private volatile Outcome groupSays = Outcome.Done.EMPTY;

    /// As the data group has them since the last update.
    private volatile StreamConfig settings = StreamConfig.of("none", List.of());

    private volatile long groupTimeNanos = 1_000;

    /// How many commands no group takes, since it elects a leader.
    private final AtomicInteger electing = new AtomicInteger();

    private final NameChanges changes = changes(new NameChanges.Patience(Duration.ofMinutes(1), Duration.ofMinutes(1)));
    private final NameChanges hasty = changes(new NameChanges.Patience(Duration.ofMillis(1), Duration.ofMillis(1)));
    private final NameChanges once = changes(new NameChanges.Patience(Duration.ZERO, Duration.ZERO));
    private final StreamConfig config = StreamConfig.of("A", List.of("a"));

    private NameChanges changes(NameChanges.Patience patience) {
        return new NameChanges(
                () -> new Placement(1, List.of(new GroupId("r1-1"))),
                this::apply,
                new FeatureLevel(),
                new Groups(),
                index -> CompletableFuture.completedFuture(null),
                NameChanges.GroupChoice.ALL,
                patience);
    }

    private boolean elects() {
        return electing.getAndUpdate(left -> Math.max(0, left - 1)) > 0;
    }

    private synchronized void apply(byte[] command, OutcomeHandler handler) {
        if (elects()) {
            handler.onOutcome(new Outcome.Unknown(true, "the group has no leader"));
            return;
        }
        handler.onOutcome(
                switch (state.apply(MetaCodec.decode(command), groupTimeNanos)) {
                    case MetaState.Answer.Of(MetaState.Owner owner, boolean existed) ->
                        new Outcome.Done(new MetaReply(owner, existed, 1).toBytes());
                    case MetaState.Answer.Nothing() -> new Outcome.Done(new MetaReply(null, false, 1).toBytes());
                    case MetaState.Answer.Refused(JetStreamError error) -> new Outcome.Refused(error);
                });
    }

    private final class Groups implements GroupClient {
        @Override
        public void propose(GroupId group, PartitionCommand command, OutcomeHandler handler) {
            Outcome outcome = elects() ? UNAVAILABLE : groupSays;
            if (outcome instanceof Outcome.Done && command instanceof PartitionCommand.UpdateStream update) {
                settings = update.config();
            }
            handler.onOutcome(outcome);
        }

        @Override
        public void request(GroupId group, GroupRequest request) {
            throw new UnsupportedOperationException("changes of names ask nobody");
        }

        @Override
        public int leader(GroupId group) {
            return 1;
        }
    }

    @Test
    void aCreationThatItsGroupWasNotReadyForSucceedsWhenTriedAgain() {
        groupSays = UNAVAILABLE;
        assertThat(hasty.createStream(config).join())
                .isEqualTo(new MetaClient.Result.Failed<>(JetStreamErrors.JETSTREAM_SYSTEM_TEMPORARILY_UNAVAILABLE));
        groupSays = Outcome.Done.EMPTY;
        assertThat(changes.createStream(config).join()).isInstanceOf(MetaClient.Result.Done.class);
    }

    @Test
    void changesWaitWhileGroupsElect() {
        electing.set(3);
        assertThat(changes.createStream(config).join()).isInstanceOf(MetaClient.Result.Done.class);
        electing.set(3);
        assertThat(changes.updateStream(config).join()).isInstanceOf(MetaClient.Result.Done.class);
        electing.set(3);
        assertThat(changes.deleteStream("A").join()).isInstanceOf(MetaClient.Result.Done.class);
        StationRef.Settings settings = StationPlan.automatic();
        electing.set(3);
        assertThat(changes.createStation("s", settings, StationPlan.streams("s", settings), "root")
                        .join())
                .isInstanceOf(MetaClient.Result.Done.class);
        electing.set(3);
        assertThat(changes.deleteStation("s").join()).isInstanceOf(MetaClient.Result.Done.class);
    }

    @Test
    void aStreamThatIsBeingDeletedDoesNotCountAsExisting() {
        StreamConfig config = StreamConfig.of("A", List.of("a"));
        changes.createStream(config).join();
        state.apply(new MetaCommand.Delete("A", false), groupTimeNanos);

        assertThat(once.createStream(config).join())
                .isEqualTo(new MetaClient.Result.Failed<>(JetStreamErrors.JETSTREAM_SYSTEM_TEMPORARILY_UNAVAILABLE));
    }

    @Test
    void aCreationWaitsForTheInterruptedDeletionOfItsName() {
        StationRef.Settings settings = StationPlan.automatic();
        List<StreamConfig> streams = StationPlan.streams("s", settings);
        changes.createStation("s", settings, streams, "root").join();
        long id = ((MetaState.Answer.Of) state.apply(new MetaCommand.Delete("s", true), groupTimeNanos))
                .owner()
                .id();

        assertThat(once.createStation("s", settings, streams, "root").join())
                .isEqualTo(new MetaClient.Result.Failed<>(JetStreamErrors.JETSTREAM_SYSTEM_TEMPORARILY_UNAVAILABLE));
        var waiting = changes.createStation("s", settings, streams, "root");
        apply(MetaCodec.encode(new MetaCommand.ForgetStation(id)), _ -> {});

        assertThat(waiting.join()).isInstanceOf(MetaClient.Result.Done.class);
    }

    @Test
    void ofSeveralThatMakeOneStationOneSucceeds() {
        StationRef.Settings settings = StationPlan.automatic();
        long made = Stream.generate(
                        () -> changes.createStation("s", settings, StationPlan.streams("s", settings), "root")
                                .join())
                .limit(8)
                .filter(MetaClient.Result.Done.class::isInstance)
                .count();
        assertThat(made).isEqualTo(1);
    }

    @Test
    void aCreationThatItsGroupRefusesIsUndone() {
        groupSays = REFUSED;
        assertThat(changes.createStream(config).join()).isInstanceOf(MetaClient.Result.Failed.class);
        groupSays = Outcome.Done.EMPTY;
        assertThat(changes.deleteStream("A").join()).isInstanceOf(MetaClient.Result.Done.class);
        assertThat(changes.restoreStream(config).join()).isInstanceOf(MetaClient.Result.Done.class);
    }

    @Test
    void anUpdateThatItsGroupRefusesLeavesTheSubjectsAsTheyWere() {
        changes.createStream(config).join();
        groupSays = REFUSED;
        assertThat(changes.updateStream(StreamConfig.of("A", List.of("b"))).join())
                .isInstanceOf(MetaClient.Result.Failed.class);
        groupSays = Outcome.Done.EMPTY;
        assertThat(changes.createStream(StreamConfig.of("B", List.of("b"))).join())
                .isInstanceOf(MetaClient.Result.Done.class);
        assertThat(changes.createStream(StreamConfig.of("C", List.of("a"))).join())
                .isInstanceOf(MetaClient.Result.Failed.class);
    }

    /// The group cannot be reached, or the node that was asked dies before or after the group has the settings.
    @Test
    void anUpdateLeftHalfDoneIsFinishedAndNoOtherStreamGetsItsSubjects() {
        changes.createStream(config).join();
        groupSays = UNAVAILABLE;
        StreamConfig wanted = StreamConfig.of("A", List.of("b"));
        assertThat(once.updateStream(wanted).join()).isInstanceOf(MetaClient.Result.Failed.class);
        groupSays = Outcome.Done.EMPTY;
        assertThat(changes.createStream(StreamConfig.of("B", List.of("b"))).join())
                .isInstanceOf(MetaClient.Result.Failed.class);
        assertThat(state.halfDone(groupTimeNanos - 1)).isEmpty();

        MetaState restarted = new MetaState();
        byte[] image = MetaCodec.JSON.writeValueAsBytes(state.image());
        restarted.restore(MetaCodec.JSON.readValue(image, MetaState.Image.class), 0);
        List<MetaState.Owner> halfDone = restarted.halfDone(groupTimeNanos);
        assertThat(halfDone).hasSize(1).isEqualTo(state.halfDone(groupTimeNanos));
        for (int times = 0; times < 2; times++) {
            assertThat(changes.finish(halfDone.getFirst()).join()).isInstanceOf(MetaClient.Result.Done.class);
            assertThat(state.halfDone(groupTimeNanos)).isEmpty();
            assertThat(state.owners().getFirst().streams().getFirst().subjects())
                    .isEqualTo(settings.subjects())
                    .containsExactly("b");
        }
        assertThat(changes.createStream(StreamConfig.of("C", List.of("a"))).join())
                .isInstanceOf(MetaClient.Result.Done.class);
    }

    @Test
    void aLaterUpdateWaitsForOneUnderWayButNotForADeadOne() {
        changes.createStream(config).join();
        groupSays = UNAVAILABLE;
        once.updateStream(StreamConfig.of("A", List.of("b"))).join();
        groupSays = Outcome.Done.EMPTY;
        MetaState.Owner halfDone = state.halfDone(groupTimeNanos).getFirst();
        StreamConfig wanted = StreamConfig.of("A", List.of("c"));
        CompletableFuture<MetaClient.Result<StreamRef>> waiting = changes.updateStream(wanted);
        assertThat(waiting).isNotDone();
        groupTimeNanos += Duration.ofSeconds(10).toNanos();
        assertThat(waiting.join()).isInstanceOf(MetaClient.Result.Done.class);

        // The end of the first one comes late: it says nothing any more.
        apply(
                MetaCodec.encode(new MetaCommand.EndUpdate(
                        halfDone.id(), halfDone.update().token(), true)),
                outcome -> assertThat(outcome).isInstanceOf(Outcome.Done.class));
        assertThat(state.owners().getFirst().streams().getFirst().subjects())
                .isEqualTo(settings.subjects())
                .containsExactly("c");
    }

    private static StationRef.Change keeping(String type, long value, Long window) {
        return new StationRef.Change(null, null, null, null, new StationRef.Keeping(type, value, window), null, null);
    }

    private CompletableFuture<MetaClient.Result<StationRef>> keep(NameChanges asked, StationRef.Change change) {
        StationRef.Settings after = change.applyTo(state.owners().getFirst().station());
        return asked.updateStation("s", change, StationPlan.streams("s", after).getFirst());
    }

    /// The partition has no leader when it is asked, or the node that was asked dies.
    @Test
    void aPartitionThatWasOutOfReachFollowsItsStationLater() {
        StationRef.Settings before = StationPlan.automatic();
        changes.createStation("s", before, StationPlan.streams("s", before), "root")
                .join();
        groupSays = UNAVAILABLE;
        assertThat(keep(once, keeping("messages", 10, null)).join())
                .isInstanceOfSatisfying(
                        MetaClient.Result.Failed.class,
                        failed -> assertThat(failed.error().description()).contains("once a leader is elected"));
        groupSays = Outcome.Done.EMPTY;
        assertThat(once.updateStation("s", StationRef.Change.ofSchema("order")).join())
                .isInstanceOf(MetaClient.Result.Done.class);

        MetaState restarted = new MetaState();
        byte[] image = MetaCodec.JSON.writeValueAsBytes(state.image());
        restarted.restore(MetaCodec.JSON.readValue(image, MetaState.Image.class), 0);
        MetaState.Owner halfDone = restarted.halfDone(groupTimeNanos).getFirst();
        assertThat(halfDone.station().schema()).isEqualTo("order");
        assertThat(changes.finish(halfDone).join()).isInstanceOf(MetaClient.Result.Done.class);
        assertThat(state.halfDone(groupTimeNanos)).isEmpty();
        assertThat(settings)
                .returns("s$1", StreamConfig::name)
                .returns(10L, StreamConfig::maxMessages)
                .returns(0L, StreamConfig::maxAgeNanos);
        assertThat(state.owners().getFirst().station().retentionType()).isEqualTo("messages");
    }

    @Test
    void changesOfWhatIsKeptAtTheSameTimeKeepEachOthers() {
        StationRef.Settings before = StationPlan.automatic();
        changes.createStation("s", before, StationPlan.streams("s", before), "root")
                .join();
        StationRef.Change window = keeping(null, 0, 5_000L);
        StreamConfig withOldAge =
                StationPlan.streams("s", window.applyTo(before)).getFirst();
        keep(changes, keeping("message_age_sec", 60, 1_000L)).join();
        changes.updateStation("s", window, withOldAge).join();
        assertThat(settings)
                .returns(Duration.ofSeconds(60).toNanos(), StreamConfig::maxAgeNanos)
                .returns(Duration.ofSeconds(5).toNanos(), StreamConfig::duplicateWindowNanos);

        // Allowed when it was asked for, and no longer.
        assertThat(changes.updateStation("s", keeping(null, 0, 61_000L), withOldAge)
                        .join())
                .isInstanceOf(MetaClient.Result.Failed.class);
        assertThat(state.halfDone(groupTimeNanos)).isEmpty();
        assertThat(state.owners().getFirst().station().idempotencyWindowMillis())
                .isEqualTo(5_000);
    }
}
