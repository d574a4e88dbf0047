package dev.stationmaster.engine.meta;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.error.JetStreamError;
import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.partition.MoveProtocol;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.OutcomeHandler;
import dev.stationmaster.engine.replication.PartitionCommand;
import dev.stationmaster.engine.stream.StreamConfig;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// One move whose groups refuse its steps, on a simulated clock.
class AbandonedMoveTest {
    private static final GroupId SOURCE = new GroupId("r1-1");
    private static final MetaCommand BEGIN =
            new MetaCommand.BeginMoves(List.of(new Move.Goal(1, "s", new GroupId("r1-2"))));

    private record Task(long dueNanos, Runnable work) {}

    private final PriorityQueue<Task> tasks = new PriorityQueue<>(Comparator.comparingLong(Task::dueNanos));
    private final MetaState state = new MetaState();
    private final MetaDirectory directory = new MetaDirectory();
    private final StreamMover mover = new StreamMover(directory, new Host(), Duration.ZERO);
    private JetStreamError refusal = JetStreamErrors.INSUFFICIENT_RESOURCES;
    private long index;
    private long now;

    @BeforeEach
    void beginMove() {
        apply(new MetaCommand.CreateStream(StreamConfig.of("s", List.of("s")), List.of(SOURCE.name())));
        apply(new MetaCommand.Ready(1));
        apply(BEGIN);
        mover.start();
    }

    @Test
    void aMoveThatIsRefusedForMinutesEndsAndKeepsItsReasonUntilTheNextMove() {
        advance(Duration.ofMinutes(1));
        assertThat(directory.moves()).hasSize(1);

        advance(Duration.ofMinutes(2));
        assertThat(directory.moves()).isEmpty();
        assertThat(directory.stream("s").group()).isEqualTo(SOURCE);
        assertThat(mover.abandoned())
                .extracting(StreamMover.Abandoned::problem)
                .containsExactly("group r1-1: insufficient disk space or memory");

        apply(BEGIN);
        advance(Duration.ofSeconds(1));
        apply(new MetaCommand.BeginMoves(List.of(new Move.Goal(1, "s", SOURCE))));
        advance(Duration.ofSeconds(10));
        assertThat(directory.moves()).isEmpty();
        assertThat(mover.abandoned()).isEmpty();
    }

    @Test
    void aMoveWhoseCopyKeepsBreakingEnds() {
        refusal = MoveProtocol.BROKEN_COPY;
        advance(Duration.ofMinutes(1));

        assertThat(directory.moves()).isEmpty();
        assertThat(mover.abandoned()).hasSize(1);
    }

    @Test
    void aMoveWaitsForAGroupWithoutLeader() {
        refusal = ChangeSteps.UNAVAILABLE;
        advance(Duration.ofHours(1));

        assertThat(directory.moves()).hasSize(1);
        assertThat(mover.abandoned()).isEmpty();
    }

    private void apply(MetaCommand command) {
        state.apply(command, 0);
        directory.show(state, ++index);
        mover.wake();
    }

    private void advance(Duration time) {
        long end = now + time.toNanos();
        while (!tasks.isEmpty() && tasks.peek().dueNanos() <= end) {
            Task task = tasks.remove();
            now = task.dueNanos();
            task.work().run();
        }
        now = end;
    }

    private final class Host implements MoveHost {
        @Override
        public void propose(GroupId group, PartitionCommand command, OutcomeHandler handler) {
            boolean isAbort = command instanceof PartitionCommand.MoveStep step
                    && step.step() == PartitionCommand.MoveStep.Step.ABORT;
            handler.onOutcome(isAbort ? Outcome.Done.EMPTY : new Outcome.Refused(refusal));
        }

        @Override
        public void proposeMeta(byte[] command, OutcomeHandler handler) {
            schedule(0, () -> {
                apply(MetaCodec.decode(command));
                handler.onOutcome(Outcome.Done.EMPTY);
            });
        }

        @Override
        public CompletableFuture<byte[]> askLeader(GroupId group, byte[] request) {
            return new CompletableFuture<>();
        }

        @Override
        public void schedule(long delayNanos, Runnable task) {
            tasks.add(new Task(now + delayNanos, task));
        }

        @Override
        public long nanos() {
            return now;
        }
    }
}
