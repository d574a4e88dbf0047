package dev.stationmaster.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class RestartPolicyTest {
    private boolean diskFull;
    private final RestartPolicy policy = RestartPolicy.ofNode(() -> diskFull);

    @Test
    void exitsOnAFullDiskNeitherCountNorLengthenTheWait() {
        diskFull = true;
        for (int i = 0; i < 20; i++) {
            assertThat(policy.onEnd(at(i))).contains(Duration.ofSeconds(10));
        }
        diskFull = false;
        assertThat(policy.onEnd(at(20))).contains(Duration.ofSeconds(1));
    }

    @Test
    void waitsDoubleAndTheSixthEndInTenMinutesIsTheLast() {
        for (int i = 0; i < 5; i++) {
            assertThat(policy.onEnd(at(i * 60))).contains(Duration.ofSeconds(1L << i));
        }
        assertThat(policy.onEnd(at(300))).isEmpty();
    }

    @Test
    void aServiceComesBackHoweverOftenItEnds() {
        RestartPolicy service = RestartPolicy.ofService(() -> false);
        for (int seconds : new int[] {1, 2, 4, 8, 16, 32, 60, 60, 60}) {
            assertThat(service.onEnd(at(0))).contains(Duration.ofSeconds(seconds));
        }
    }

    @Test
    void endsOlderThanTenMinutesDoNotCount() {
        for (int i = 0; i < 5; i++) {
            policy.onEnd(at(0));
        }
        assertThat(policy.onEnd(at(601))).contains(Duration.ofSeconds(1));
    }

    @Test
    void aStartOnRequestBeginsAnew() {
        for (int i = 0; i < 5; i++) {
            policy.onEnd(at(0));
        }
        policy.forget();
        assertThat(policy.onEnd(at(1))).contains(Duration.ofSeconds(1));
    }

    private static long at(int seconds) {
        return Duration.ofSeconds(seconds).toNanos();
    }
}
