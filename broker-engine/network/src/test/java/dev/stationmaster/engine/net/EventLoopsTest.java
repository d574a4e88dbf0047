package dev.stationmaster.engine.net;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EventLoopsTest {
    @ParameterizedTest
    @CsvSource({"1, 2", "2, 2", "5, 2", "6, 3", "16, 8", "128, 8"})
    void aNodeHasAnEventLoopForEverySecondCore(int cores, int threads) {
        assertThat(EventLoops.threadsFor(cores)).isEqualTo(threads);
    }
}
