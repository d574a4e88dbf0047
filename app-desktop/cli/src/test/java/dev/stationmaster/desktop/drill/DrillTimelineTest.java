package dev.stationmaster.desktop.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.drill.DrillReport.Sample;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class DrillTimelineTest {
    private final DrillTimeline timeline = new DrillTimeline(0);

    @Test
    void thePauseIsTheLongestGapSinceTheFaultEvenIfItHasNotEnded() {
        LongStream.of(900, 1_000, 1_640, 1_650).forEach(timeline::onAck);
        assertThat(timeline.longestPauseMillis(1_010, 1_700)).isEqualTo(640);
        assertThat(timeline.longestPauseMillis(1_010, 3_650)).isEqualTo(2_000);
    }

    @Test
    void samplesShowTheTimeWithoutALeaderAndTheUndeliveredMessages() {
        timeline.onLeader(3, 10);
        timeline.onLeader(3, 210);
        timeline.onLeader(2, 590);
        LongStream.of(50, 150).forEach(timeline::onAck);
        timeline.onDelivery(60, true);
        timeline.onDelivery(595, false);
        timeline.onDelivery(596, true);
        assertThat(timeline.samples(700))
                .containsExactly(new Sample(2, 1, 1, 3), new Sample(0, 0, 1, 0), new Sample(0, 2, 0, 2));
    }
}
