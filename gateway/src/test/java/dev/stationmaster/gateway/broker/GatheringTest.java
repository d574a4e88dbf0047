package dev.stationmaster.gateway.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A rest that should not be would last an hour.
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class GatheringTest {
    private static final Duration HOUR = Duration.ofHours(1);

    @Test
    void aFewCallersWaitForNobody() {
        withUnanswered(HOUR, Gathering.CROWD - 1).rest(100);
    }

    @Test
    void aFullWriteIsFollowedAtOnce() {
        withUnanswered(HOUR, 100).rest(Gathering.FULL_BYTES);
    }

    @Test
    void answersThatDoNotComeHoldUpOthersOnlyForAMoment() {
        withUnanswered(Duration.ofMillis(5), 100).rest(100);
    }

    @Test
    void theWriterRestsUntilAsManyHaveGatheredAsAreUnanswered() throws InterruptedException {
        Gathering gathering = withUnanswered(HOUR, 10);
        for (int i = 0; i < 9; i++) {
            gathering.asked();
        }
        Thread writer = resting(gathering);

        gathering.asked();

        writer.join();
    }

    @Test
    void answersEndTheRest() throws InterruptedException {
        Gathering gathering = withUnanswered(HOUR, Gathering.CROWD);
        Thread writer = resting(gathering);

        gathering.ended();

        writer.join();
    }

    private static Gathering withUnanswered(Duration restMax, int count) {
        Gathering gathering = new Gathering(restMax);
        for (int i = 0; i < count; i++) {
            gathering.asked();
        }
        gathering.rest(Gathering.FULL_BYTES);
        return gathering;
    }

    private static Thread resting(Gathering gathering) throws InterruptedException {
        Thread writer = Thread.ofPlatform().daemon().start(() -> gathering.rest(100));
        while (writer.getState() != Thread.State.TIMED_WAITING) {
            assertThat(writer.join(Duration.ofMillis(5)))
                    .as("the writer went on without a rest")
                    .isFalse();
        }
        return writer;
    }
}
