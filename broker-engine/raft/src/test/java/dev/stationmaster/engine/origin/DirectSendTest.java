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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// When a publisher's own thread sends its command. Each test begins after one acknowledged publish.
class DirectSendTest {
    private final List<Batch> sent = new ArrayList<>();
    private long now;
    private final OriginPump pump = new OriginPump(() -> now);
    private Origin origin;
    private int leader = 1;
    private boolean isSenderBroken;

    @BeforeEach
    void publishOnce() {
        origin = new Origin(
                new GroupId("r3-1"),
                1,
                () -> leader,
                (_, batch) -> send(batch),
                () -> now,
                WallClock.system(),
                new AtomicLong(),
                () -> pump.sendOrWake(origin),
                _ -> {});
        pump.attach(List.of(origin), () -> {});
        publish();
        pump.step();
        acknowledgeAll();
    }

    @Test
    void aSequentialPublisherDoesNotWakeThePump() {
        publish();

        assertThat(sent).hasSize(1);
        assertThat(pump.nanosToNextStep()).isPositive();
    }

    @Test
    void thePumpResendsSuchABatch() {
        publish();

        while (now <= TimeUnit.SECONDS.toNanos(1)) {
            now += pump.nanosToNextStep();
            pump.step();
        }

        assertThat(sent).extracting(Batch::number).containsExactly(2L, 2L);
    }

    @Test
    void afterABurstTheNextOneSharesABatch() {
        publish();
        publish();
        pump.step();
        acknowledgeAll();

        publish();
        publish();
        pump.step();

        assertThat(sent).extracting(Batch::count).containsExactly(2);
    }

    @Test
    void aLeaderChangeIsLeftToThePump() {
        leader = 2;

        publish();

        assertThat(sent).isEmpty();
        assertThat(pump.nanosToNextStep()).isZero();
    }

    @Test
    void thePumpRepeatsAFailedSend() {
        isSenderBroken = true;
        publish();
        assertThat(pump.nanosToNextStep()).isZero();

        isSenderBroken = false;
        pump.step();

        assertThat(sent).extracting(Batch::number).containsExactly(2L);
    }

    @Test
    void aStoppedPumpSendsNothing() {
        pump.stop();

        publish();

        assertThat(sent).isEmpty();
    }

    private boolean send(Batch batch) {
        if (isSenderBroken) {
            throw new IllegalStateException("broken");
        }
        return sent.add(batch);
    }

    private void publish() {
        origin.propose(new PartitionCommand.Append(1, "s", new byte[0], new byte[1]), true, _ -> {});
    }

    private void acknowledgeAll() {
        for (Batch batch : sent) {
            OutcomeCodec.Writer outcomes = new OutcomeCodec.Writer();
            outcomes.add(new Outcome.Stored(batch.number()));
            pump.execute(ticks -> origin.onReply(BatchReply.applied(batch, outcomes.toBytes()), ticks));
        }
        sent.clear();
        pump.step();
    }
}
