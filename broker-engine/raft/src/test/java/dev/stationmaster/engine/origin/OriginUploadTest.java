package dev.stationmaster.engine.origin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.origin.OriginSessions.Verdict;
import dev.stationmaster.engine.replication.CommandCodec;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.LargeMessage;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.OutcomeCodec;
import dev.stationmaster.engine.replication.OutcomeHandler;
import dev.stationmaster.engine.replication.PartitionCommand;
import dev.stationmaster.engine.replication.PartitionCommand.Append;
import dev.stationmaster.engine.replication.Payloads;
import dev.stationmaster.engine.time.WallClock;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// An origin whose batches reach the leader one after another over a slow link, in simulated time.
class OriginUploadTest {
    private static final int MEBIBYTE = 1 << 20;
    private static final long LARGE_STREAM = 1;
    private static final long OTHER_STREAM = 2;
    private static final Duration RESPONSE_MAX = Duration.ofMillis(4500);

    private record Transfer(long endTicks, Batch batch) {}

    private final ArrayDeque<Transfer> link = new ArrayDeque<>();
    private final OriginSessions sessions = new OriginSessions();
    private final AtomicLong waitingBytes = new AtomicLong();
    private final List<Publish> publishes = new ArrayList<>();

    /// Bytes by upload ID.
    private final Map<Long, Integer> missing = new HashMap<>();

    private long bytesPerSecond = MEBIBYTE;
    private long roundTripNanos;
    private long linkFreeTicks;
    private long sentBytes;
    private long lastSequence;
    private int leader = 2;
    private boolean isLinkDown;
    private long now;

    private final Origin origin = new Origin(
            new GroupId("r3-1"),
            1,
            () -> leader,
            (_, batch) -> send(batch),
            () -> now,
            WallClock.system(),
            waitingBytes,
            () -> {},
            _ -> {});

    private final class Publish implements OutcomeHandler {
        final long startTicks = now;
        Outcome outcome;
        Duration took;

        @Override
        public void onOutcome(Outcome result) {
            assertThat(outcome).isNull();
            outcome = result;
            took = Duration.ofNanos(now - startTicks);
        }

        long sequence() {
            assertThat(outcome).isInstanceOf(Outcome.Stored.class);
            return ((Outcome.Stored) outcome).sequence();
        }
    }

    @AfterEach
    void everyPublishHasAResponseAndNothingWaits() {
        assertThat(publishes).allMatch(publish -> publish.outcome != null);
        assertThat(waitingBytes).hasValue(0);
    }

    @Test
    void aLargeMessageThatMakesProgressIsStoredAndSentOnce() {
        Publish large = publish(LARGE_STREAM, 8 * MEBIBYTE);

        run(Duration.ofSeconds(30));

        assertThat(large.sequence()).isOne();
        assertThat(large.took).isGreaterThan(RESPONSE_MAX);
        assertThat(sentBytes).isLessThan(9 * MEBIBYTE);
    }

    @Test
    void smallMessagesOfAnotherStreamPassIt() {
        publish(LARGE_STREAM, 8 * MEBIBYTE);
        publish(LARGE_STREAM, 8 * MEBIBYTE);
        List<Publish> small = new ArrayList<>();

        for (int i = 0; i < 100; i++) {
            small.add(publish(OTHER_STREAM, 100));
            run(Duration.ofMillis(200));
            // Beyond this, the node would slow all of its publishers.
            assertThat(Duration.ofNanos(origin.oldestAge(now))).isLessThan(Duration.ofMillis(1500));
        }

        assertThat(small).extracting(Publish::sequence).isSorted();
        assertThat(small).allSatisfy(publish -> assertThat(publish.took).isLessThan(Duration.ofSeconds(2)));
    }

    @Test
    void whatHasGatheredBehindALargeMessageDoesNotTimeOut() {
        publish(LARGE_STREAM, 8 * MEBIBYTE);
        for (int i = 0; i < 80; i++) {
            publish(LARGE_STREAM, 80_000);
            run(Duration.ofMillis(100));
        }

        run(Duration.ofSeconds(30));

        assertThat(publishes).extracting(Publish::sequence).isSorted();
    }

    @Test
    void messagesOfOneStreamKeepTheirOrder() {
        for (int bytes : new int[] {100, 8 * MEBIBYTE, 100, 100, MEBIBYTE, 100}) {
            publish(LARGE_STREAM, bytes);
        }
        run(Duration.ofMillis(8500));
        publish(LARGE_STREAM, 100);

        run(Duration.ofSeconds(30));

        assertThat(publishes).extracting(Publish::sequence).containsExactly(1L, 2L, 3L, 4L, 5L, 6L, 7L);
    }

    @Test
    void aFastLinkIsFilledWithinAFewRoundTrips() {
        bytesPerSecond = 1000L * MEBIBYTE;
        roundTripNanos = Duration.ofMillis(100).toNanos();
        Publish medium = publish(LARGE_STREAM, MEBIBYTE);
        run(Duration.ofSeconds(1));
        Publish large = publish(LARGE_STREAM, 8 * MEBIBYTE);
        run(Duration.ofSeconds(1));

        assertThat(medium.took).isLessThan(Duration.ofMillis(250));
        assertThat(large.took).isLessThan(Duration.ofMillis(550));
    }

    @Test
    void anUploadWithinTheWindowTakesOneRoundTrip() {
        bytesPerSecond = 1000L * MEBIBYTE;
        roundTripNanos = Duration.ofMillis(100).toNanos();

        Publish publish = publish(LARGE_STREAM, 960 * 1024);
        run(Duration.ofSeconds(1));

        assertThat(publish.took).isLessThan(Duration.ofMillis(150));
    }

    @Test
    void whenProgressStopsEveryPublishFailsInTime() {
        publish(LARGE_STREAM, 8 * MEBIBYTE);
        publish(LARGE_STREAM, 100);
        publish(OTHER_STREAM, 8 * MEBIBYTE);
        publish(OTHER_STREAM, 100);
        run(Duration.ofSeconds(2));

        isLinkDown = true;
        link.clear();
        run(RESPONSE_MAX);

        assertThat(publishes)
                .allMatch(publish -> publish.outcome != null && !(publish.outcome instanceof Outcome.Stored));

        isLinkDown = false;
        Publish later = publish(LARGE_STREAM, 2 * MEBIBYTE);
        run(RESPONSE_MAX);
        assertThat(later.sequence()).isOne();
    }

    @Test
    void withoutALeaderEveryPublishIsRefused() {
        leader = 0;
        publish(LARGE_STREAM, 8 * MEBIBYTE);
        publish(LARGE_STREAM, 100);
        publish(OTHER_STREAM, 8 * MEBIBYTE);

        run(RESPONSE_MAX);

        assertThat(publishes).allMatch(publish -> publish.outcome instanceof Outcome.Refused);
    }

    @Test
    void aShutdownRespondsToWhatWasNotSent() {
        publish(LARGE_STREAM, 8 * MEBIBYTE);
        publish(LARGE_STREAM, 100);
        publish(OTHER_STREAM, 8 * MEBIBYTE);
        run(Duration.ofSeconds(1));

        origin.close("this node is shutting down");

        assertThat(publishes).allMatch(publish -> publish.outcome instanceof Outcome.Unknown);
    }

    private Publish publish(long stream, int bytes) {
        Publish publish = new Publish();
        publishes.add(publish);
        Append append = new Append(stream, "s", new byte[0], new byte[bytes]);
        if (LargeMessage.isLarge(append)) {
            origin.proposeAll(LargeMessage.cut(append, 1), publish);
        } else {
            origin.propose(append, true, publish);
        }
        return publish;
    }

    private boolean send(Batch batch) {
        if (!isLinkDown) {
            sentBytes += batch.bytes();
            linkFreeTicks = Math.max(now, linkFreeTicks) + batch.bytes() * 1_000_000_000L / bytesPerSecond;
            link.add(new Transfer(linkFreeTicks + roundTripNanos, batch));
        }
        return true;
    }

    private void run(Duration duration) {
        for (long end = now + duration.toNanos(); now < end; now += 5_000_000) {
            while (!link.isEmpty() && link.peek().endTicks() <= now) {
                origin.onReply(apply(link.poll().batch()), now);
            }
            origin.pump(now);
        }
    }

    private BatchReply apply(Batch batch) {
        return switch (sessions.judge(batch.origin(), batch.session(), batch.number(), 0)) {
            case Verdict.Apply(boolean isNewSession) -> {
                if (isNewSession) {
                    missing.clear();
                }
                sessions.begin(batch.origin(), batch.session());
                byte[] outcomes = applyCommands(batch);
                sessions.applied(batch.origin(), batch.number(), 0, batch.acknowledgedUpTo(), outcomes);
                yield BatchReply.applied(batch, outcomes);
            }
            case Verdict.Known(byte[] outcomes) -> BatchReply.applied(batch, outcomes);
            case Verdict.OutOfOrder(long expected) -> BatchReply.of(batch, BatchReply.Kind.OUT_OF_ORDER, expected);
            case Verdict.Ended(long current) -> BatchReply.of(batch, BatchReply.Kind.SESSION_ENDED, current);
        };
    }

    private byte[] applyCommands(Batch batch) {
        OutcomeCodec.Writer outcomes = new OutcomeCodec.Writer();
        ByteBuffer commands = ByteBuffer.wrap(batch.commands());
        Payloads.Reader payloads = batch.payloads().reader();
        for (int i = 0; i < batch.count(); i++) {
            byte[] header = new byte[commands.getInt()];
            ByteBuffer payload = payloads.next(commands.getInt());
            commands.get(header);
            outcomes.add(apply(CommandCodec.read(ByteBuffer.wrap(header), payload)));
        }
        return outcomes.toBytes();
    }

    private Outcome apply(PartitionCommand command) {
        switch (command) {
            case PartitionCommand.UploadBegin begin -> missing.put(begin.uploadId(), begin.payloadLength());
            case PartitionCommand.UploadPart part ->
                missing.computeIfPresent(part.uploadId(), (_, bytes) -> bytes - part.bytes().length);
            case PartitionCommand.UploadCommit commit
            when !missing.remove(commit.uploadId(), 0) -> {
                return new Outcome.Refused(JetStreamErrors.INSUFFICIENT_RESOURCES);
            }
            default -> {
                return new Outcome.Stored(++lastSequence);
            }
        }
        return Outcome.Done.EMPTY;
    }
}
