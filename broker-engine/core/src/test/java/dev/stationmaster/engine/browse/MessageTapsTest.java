package dev.stationmaster.engine.browse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.contract.BrowseRequest;
import dev.stationmaster.engine.delivery.FakeGroup;
import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.partition.PartitionView;
import dev.stationmaster.engine.partition.Settings;
import dev.stationmaster.engine.partition.StoredMessage;
import dev.stationmaster.engine.stream.StreamConfig;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class MessageTapsTest {
    private static final BrowseRequest PLAIN =
            new BrowseRequest(BrowseRequest.Direction.UP, BrowseRequest.Start.END, 0, 10, 1000, 0);
    private static final BrowseRequest WATCHING =
            PLAIN.toBuilder().includesAcknowledged(true).build();
    private static final long PERIOD_MILLIS = TimeUnit.NANOSECONDS.toMillis(MessageTaps.PERIOD_NANOS);

    private final FakeGroup group = new FakeGroup();
    private final MessageTaps taps = new MessageTaps(group);
    private final PartitionView queue = queue("jobs");

    @Test
    void onlyAWatchedQueueHasATap() {
        assertThat(taps.of(queue, PLAIN)).isSameAs(MessageTap.NONE);
        assertThat(taps.of(group.create(StreamConfig.of("log", List.of("log"))), WATCHING))
                .isSameAs(MessageTap.NONE);
    }

    @Test
    void aTapEndsWhenNoPageAsksForIt() {
        MessageTap tap = taps.of(queue, WATCHING);
        for (int i = 0; i < 4; i++) {
            group.advance(PERIOD_MILLIS - 1);
            assertThat(taps.of(queue, WATCHING)).isSameAs(tap);
        }
        group.advance(PERIOD_MILLIS);
        group.advance(PERIOD_MILLIS);

        assertThat(taps.of(queue, WATCHING)).isNotSameAs(tap);
    }

    @Test
    void theTapOfAnEarlierTermEndsWithoutDetachingTheCurrentOne() {
        taps.of(queue, WATCHING);
        group.advance(PERIOD_MILLIS - 1);
        MessageTap current = new MessageTaps(group).of(queue, WATCHING);

        group.advance(2);
        assertThat(queue.tap()).isSameAs(current);

        group.advance(PERIOD_MILLIS);
        assertThat(queue.tap()).isNull();
    }

    @Test
    void theTapsOfAGroupShareOneLimit() {
        MessageTap tap = taps.of(queue, WATCHING);
        byte[] tenth = new byte[(int) (MessageTaps.BYTES_MAX / 10)];
        for (int sequence = 1; sequence <= 20; sequence++) {
            tap.onStored(new StoredMessage(sequence, sequence, "jobs", HeaderBlock.NONE, tenth));
        }
        assertThat(tap.next(queue, 1, true)).isEqualTo(12);

        taps.of(queue("mails"), WATCHING);

        assertThat(tap.next(queue, 1, true)).isEqualTo(17);
    }

    private PartitionView queue(String name) {
        return group.create(Settings.queue(name));
    }
}
