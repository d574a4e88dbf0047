package dev.stationmaster.engine.delivery;

import dev.stationmaster.engine.consumer.ConsumerProgress.Range;
import dev.stationmaster.engine.consumer.Resends;
import dev.stationmaster.engine.message.Disposition;
import dev.stationmaster.engine.partition.PartitionView.ConsumerView;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.PartitionCommand.ResolveDeadLetters;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/// Deletes the dead letters whose resent copies a stream's consumers have finished, and then lets the replicas
/// forget them. Confined to the group loop.
final class FinishedResends {
    private static final int BATCH_MAX = 1_000;
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final StreamDelivery stream;

    /// The consumers that have a batch in progress.
    private final Set<String> busy = new HashSet<>();

    private boolean isClosed;

    FinishedResends(StreamDelivery stream) {
        this.stream = stream;
    }

    void drain(String consumer) {
        ConsumerView view = stream.partition().consumer(consumer);
        Resends resends = view == null ? null : view.resends();
        if (isClosed || view == null || resends == null || resends.finished().isEmpty() || !busy.add(consumer)) {
            return;
        }
        List<Long> batch = LongStream.iterate(
                        resends.finished().first(),
                        at -> at != 0,
                        at -> resends.finished().next(at + 1))
                .limit(BATCH_MAX)
                .boxed()
                .toList();
        // Without a new dead letter for the copy that failed, the earlier one stays.
        List<Long> replaced = stream.keepsGivenUp()
                ? batch
                : batch.stream()
                        .filter(origin -> view.disposition(origin) != Disposition.REPUBLISHED)
                        .toList();
        var _ = stream.deadLetters()
                .removeResent(stream.partition(), consumer, replaced)
                .whenComplete((_, failure) -> stream.context().execute(() -> {
                    if (failure == null && !isClosed) {
                        forget(consumer, batch);
                    } else {
                        resume(consumer, RETRY_NANOS);
                    }
                }));
    }

    private void forget(String consumer, List<Long> batch) {
        List<Range> ranges = batch.stream().map(at -> new Range(at, at)).toList();
        stream.context()
                .propose(
                        new ResolveDeadLetters(stream.partition().streamId(), consumer, Disposition.RESENT, ranges),
                        outcome -> resume(consumer, outcome instanceof Outcome.Done ? 0 : RETRY_NANOS));
    }

    private void resume(String consumer, long delayNanos) {
        if (!isClosed) {
            stream.context().schedule(delayNanos, () -> {
                busy.remove(consumer);
                drain(consumer);
            });
        }
    }

    void close() {
        isClosed = true;
    }
}
