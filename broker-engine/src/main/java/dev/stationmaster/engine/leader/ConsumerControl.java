package dev.stationmaster.engine.leader;

import dev.stationmaster.engine.consumer.ConsumerConfig;
import dev.stationmaster.engine.consumer.ConsumerPosition;
import dev.stationmaster.engine.delivery.ConsumerDelivery;
import dev.stationmaster.engine.delivery.StreamDelivery;
import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.jsapi.ConsumerDraft;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.PartitionCommand;
import dev.stationmaster.engine.replication.PartitionCommand.Action;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Pauses and resets consumers, for the JetStream API and the management API. Confined to the group loop.
final class ConsumerControl {
    private ConsumerControl() {}

    /// @param untilNanos since 1970; 0 resumes
    static void pause(StreamDelivery stream, ConsumerDelivery consumer, long untilNanos, Consumer<Outcome> then) {
        ConsumerDraft draft = new ConsumerDraft(consumer.config());
        draft.pauseUntil(untilNanos);
        ConsumerConfig paused = draft.build();
        if (consumer.isReplicated()) {
            long streamId = stream.partition().streamId();
            stream.context()
                    .propose(
                            new PartitionCommand.PutConsumer(streamId, paused.name(), paused, Action.UPDATE),
                            then::accept);
        } else {
            consumer.configure(paused);
            then.accept(Outcome.Done.EMPTY);
        }
    }

    /// Stops a replicated consumer's deliveries and moves it. Refused while another reset of it is in progress.
    ///
    /// @param position is called once the acks so far are replicated
    static void reset(
            StreamDelivery stream,
            ConsumerDelivery consumer,
            Supplier<ConsumerPosition> position,
            Consumer<Outcome> then) {
        if (consumer.isRetired()) {
            then.accept(new Outcome.Refused(JetStreamErrors.INVALID_RESET.with("err", "another reset is in progress")));
            return;
        }
        consumer.retire(() -> {
            PartitionCommand move =
                    new PartitionCommand.MoveConsumer(stream.partition().streamId(), consumer.name(), position.get());
            stream.context().propose(move, outcome -> {
                if (!(outcome instanceof Outcome.Done)) {
                    stream.reopen(consumer.name());
                }
                then.accept(outcome);
            });
        });
    }
}
