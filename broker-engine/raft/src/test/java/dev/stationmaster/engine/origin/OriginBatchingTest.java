package dev.stationmaster.engine.origin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.OutcomeCodec;
import dev.stationmaster.engine.replication.PartitionCommand;
import dev.stationmaster.engine.time.WallClock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The origin of node 1. It is pumped only when it asks for that, so a lost wake-up shows as a missing batch.
class OriginBatchingTest {
    private final List<Batch> sent = new ArrayList<>();
    private Origin origin;
    private int wakeUps;
    private long now;

    @Test
    void smallCommandsForALocalLogWaitForTheBatchInFlight() {
        open("r1-1");
        publish(5, 128);
        assertThat(sent).extracting(Batch::count).containsExactly(1);
        assertThat(wakeUps).isOne();

        acknowledge(0);
        acknowledge(1);
        publish(1, 128);
        assertThat(sent).extracting(Batch::count).containsExactly(1, 4, 1);
    }

    @Test
    void aDiskBlockOfCommandsDoesNotWait() {
        open("r1-1");
        publish(10, 1024);
        assertThat(sent).extracting(Batch::count).containsExactly(1, 4);
    }

    @ParameterizedTest
    @ValueSource(strings = {"r1-2", "r3-1", "meta"})
    void twoSmallBatchesOverlapARoundTrip(String group) {
        open(group);
        publish(5, 128);
        assertThat(sent).extracting(Batch::count).containsExactly(1, 1);
        assertThat(wakeUps).isEqualTo(2);
    }

    @Test
    void atMostSixteenBatchesAreInFlight() {
        open("r1-1");
        publish(20, 256 * 1024);
        assertThat(sent).hasSize(16);

        acknowledge(0);
        assertThat(sent).hasSize(17);
    }

    @Test
    void batchesGrowWithTheBytesInFlight() {
        open("r3-1");

        publish(80, 32 * 1024);

        assertThat(sent).extracting(Batch::count).containsExactly(1, 1, 2, 4, 8, 16, 21, 21);
    }

    @Test
    void batchesForALocalLogStaySmaller() {
        open("r1-1");

        publish(32, 32 * 1024);

        assertThat(sent).extracting(Batch::count).containsExactly(1, 1, 2, 4, 8, 8, 8);
    }

    @Test
    void aCommandIsSentAtOnceAfterATimeout() {
        open("r1-1");
        publish(1, 128);
        now = TimeUnit.SECONDS.toNanos(5);
        origin.pump(now);

        publish(1, 128);
        assertThat(sent).extracting(Batch::session).hasSize(2).doesNotHaveDuplicates();
    }

    private void open(String group) {
        Runnable wake = () -> {
            wakeUps++;
            origin.pump(now);
        };
        origin = new Origin(
                new GroupId(group),
                1,
                () -> 1,
                (_, batch) -> sent.add(batch),
                () -> now,
                WallClock.system(),
                new AtomicLong(),
                wake,
                _ -> {});
    }

    private void publish(int count, int bytes) {
        for (int i = 0; i < count; i++) {
            origin.propose(new PartitionCommand.Append(1, "s", new byte[0], new byte[bytes]), true, _ -> {});
        }
    }

    private void acknowledge(int index) {
        Batch batch = sent.get(index);
        OutcomeCodec.Writer outcomes = new OutcomeCodec.Writer();
        for (int i = 1; i <= batch.count(); i++) {
            outcomes.add(new Outcome.Stored(i));
        }
        origin.onReply(BatchReply.applied(batch, outcomes.toBytes()), now);
        origin.pump(now);
    }
}
