package dev.stationmaster.engine.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.consumer.ConsumerConfig.AckPolicy;
import dev.stationmaster.engine.consumer.ConsumerConfig.DeliverPolicy;
import dev.stationmaster.engine.consumer.ConsumerProgress;
import dev.stationmaster.engine.consumer.ConsumerStart;
import dev.stationmaster.engine.consumer.ConsumerState;
import dev.stationmaster.engine.partition.Settings;
import dev.stationmaster.engine.replication.CommandCodec;
import dev.stationmaster.engine.replication.CommandLimits;
import dev.stationmaster.engine.replication.PartitionCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// A large draft becomes several records that each fit a log entry and together say the same.
class ProgressDraftTest {
    /// High, so that each sequence takes nine bytes.
    private static final long FIRST = 1L << 60;

    private static final long LAST = FIRST + 99_999;

    private final ProgressDraft draft = new ProgressDraft();
    private final List<Long> deadLetters = new ArrayList<>();

    @Test
    void scatteredAcknowledgementsDelaysAndCountsAreSplit() {
        for (long sequence = FIRST; sequence <= LAST; sequence += 4) {
            draft.settled(sequence);
            draft.delivered(sequence + 1, 2);
            draft.delayed(sequence + 2, 3, 77);
            draft.exhausted(sequence + 3, 5, sequence < FIRST + 800 ? "€".repeat(1_000) : "");
        }
        ConsumerState state = applyAll(AckPolicy.EXPLICIT);

        assertThat(deadLetters).hasSize(25_000);
        assertThat(LongStream.iterate(FIRST, sequence -> sequence <= LAST, sequence -> sequence + 4))
                .allMatch(sequence -> !state.isPending(sequence)
                        && state.deliveries(sequence + 1) == 2
                        && state.deliveries(sequence + 2) == 3
                        && state.dueNanos(sequence + 2) == 77);
    }

    @Test
    void acknowledgementOfAllDoesNotOvertakeDeadLetters() {
        LongStream.range(FIRST, LAST).forEach(sequence -> draft.exhausted(sequence, 1, ""));
        draft.settled(LAST);

        assertThat(applyAll(AckPolicy.ALL).ackFloorStreamSequence()).isEqualTo(LAST);
        assertThat(deadLetters).hasSize(99_999);
    }

    private ConsumerState applyAll(AckPolicy policy) {
        ConsumerState state =
                ConsumerState.create(Settings.consumer("c", policy, DeliverPolicy.ALL, 0), 0, ConsumerStart.at(FIRST));
        while (!draft.isEmpty()) {
            ConsumerProgress record = draft.take(LAST, 100_000);
            assertThat(CommandCodec.header(new PartitionCommand.Progress(1, "c", record)).length)
                    .isLessThan(CommandLimits.BYTES_MAX);
            state.apply(
                    record,
                    (from, to, action) -> LongStream.rangeClosed(from, to).forEach(action),
                    LAST,
                    exhausted -> deadLetters.add(exhausted.sequence()),
                    _ -> {},
                    true);
        }
        return state;
    }
}
