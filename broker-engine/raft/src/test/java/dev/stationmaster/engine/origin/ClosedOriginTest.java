package dev.stationmaster.engine.origin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.PartitionCommand;
import dev.stationmaster.engine.time.WallClock;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Every command gets an outcome, also after its node has stopped or its group was removed. The ticker stands still, so
/// no outcome comes from a timeout.
class ClosedOriginTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int RETRIES = 6;
    private static final Outcome STOPPED = new Outcome.Unknown(false, "this node is shutting down");
    private static final PartitionCommand APPEND = new PartitionCommand.Append(1, "s", new byte[0], new byte[1]);

    private final OriginPump pump = new OriginPump(() -> 0);
    private final AtomicLong waitingBytes = new AtomicLong();
    private final Origin origin = new Origin(
            new GroupId("r3-1"),
            1,
            () -> 1,
            (_, _) -> false,
            () -> 0,
            WallClock.system(),
            waitingBytes,
            this::wake,
            _ -> {});

    @AfterEach
    void stopPump() {
        pump.stop();
    }

    @Test
    void eachKindOfProposalFailsAfterAStop() {
        pump.start(List.of(origin), () -> {});
        pump.stop();
        CompletableFuture<Outcome> raw = new CompletableFuture<>();
        CompletableFuture<Outcome> inParts = new CompletableFuture<>();

        assertThat(propose()).succeedsWithin(TIMEOUT).isEqualTo(STOPPED);
        origin.proposeRaw(new byte[1], raw::complete);
        assertThat(raw).succeedsWithin(TIMEOUT).isEqualTo(STOPPED);
        origin.proposeAll(List.of(APPEND, APPEND), inParts::complete);
        assertThat(inParts).succeedsWithin(TIMEOUT).isEqualTo(STOPPED);
        assertThat(waitingBytes).hasValue(0);
    }

    @Test
    void aRetryByAHandlerFailsAfterAStopThatFoundAFullWindow() {
        pump.attach(List.of(origin), () -> {});
        CompletableFuture<Outcome> retried = new CompletableFuture<>();
        origin.propose(APPEND, true, _ -> origin.propose(APPEND, true, retried::complete));
        for (int i = 0; i < 4; i++) {
            pump.step();
            origin.propose(APPEND, true, _ -> {});
        }

        pump.stop();

        assertThat(retried).succeedsWithin(TIMEOUT).isEqualTo(STOPPED);
    }

    @Test
    void aTaskRunsAfterAStop() {
        pump.start(List.of(origin), () -> {});
        pump.stop();
        CompletableFuture<Long> ran = new CompletableFuture<>();

        pump.execute(ran::complete);

        assertThat(ran).succeedsWithin(TIMEOUT);
    }

    @Test
    void aCommandFailsIfTheLastTurnOutlastsTheStop() {
        CompletableFuture<Void> inTurn = new CompletableFuture<>();
        CompletableFuture<Void> stopped = new CompletableFuture<>();
        CompletableFuture<Outcome> outcome = propose();
        pump.start(List.of(origin), () -> {
            inTurn.complete(null);
            stopped.join();
        });
        assertThat(inTurn).succeedsWithin(TIMEOUT);

        pump.stop();
        stopped.complete(null);

        assertThat(outcome).succeedsWithin(TIMEOUT).isEqualTo(STOPPED);
    }

    @Test
    void commandsForARemovedGroupFailWithThatReason() {
        pump.attach(List.of(origin), () -> {});
        CompletableFuture<Outcome> before = propose();
        pump.replaceOrigins(List.of());
        pump.step();

        CompletableFuture<Outcome> after = propose();
        pump.step();

        Outcome removed = new Outcome.Unknown(false, "the Raft group was removed");
        assertThat(before).isCompletedWithValue(removed);
        assertThat(after).isCompletedWithValue(removed);
    }

    @Test
    void immediateRetriesForARemovedGroupRunOncePerPeriodicTurn() {
        pump.attach(List.of(origin), () -> {});
        pump.replaceOrigins(List.of());
        pump.step();
        Queue<Long> outcomes = new ConcurrentLinkedQueue<>();
        retryUntil(RETRIES, outcomes);

        pump.step();
        assertThat(outcomes).hasSize(1);
        assertThat(pump.nanosToNextStep()).isPositive();
        pump.step();
        assertThat(outcomes).hasSize(2);
    }

    @Test
    void immediateRetriesAfterAStopAreDelayed() {
        pump.start(List.of(origin), () -> {});
        pump.stop();
        Queue<Long> outcomes = new ConcurrentLinkedQueue<>();

        retryUntil(RETRIES, outcomes);

        await().atMost(TIMEOUT).until(() -> outcomes.size() == RETRIES);
        List<Long> times = List.copyOf(outcomes);
        // Two delays of 100 ms at the least: one run of the pump may fail a command and its first retry.
        assertThat(Duration.ofNanos(times.getLast() - times.getFirst())).isGreaterThanOrEqualTo(Duration.ofMillis(200));
    }

    /// Proposes again from the handler, and records the time of each outcome.
    private void retryUntil(int count, Queue<Long> outcomes) {
        origin.propose(APPEND, true, _ -> {
            outcomes.add(System.nanoTime());
            if (outcomes.size() < count) {
                retryUntil(count, outcomes);
            }
        });
    }

    private CompletableFuture<Outcome> propose() {
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        origin.propose(APPEND, true, outcome::complete);
        return outcome;
    }

    private void wake() {
        pump.sendOrWake(origin);
    }
}
