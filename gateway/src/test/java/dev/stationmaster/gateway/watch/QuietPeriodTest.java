package dev.stationmaster.gateway.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.broker.BrokerLink;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuietPeriodTest {
    private boolean isConnected = true;
    private final BrokerLink link = (BrokerLink) Proxy.newProxyInstance(
            BrokerLink.class.getClassLoader(), new Class<?>[] {BrokerLink.class}, (_, _, _) -> isConnected);
    private final QuietPeriod quiet = new QuietPeriod(link, Sample.NONE);

    @Test
    void theTimeUntilASecondBeforeItsEndIsCoveredOnce() {
        continueUntil(10);
        isConnected = false;

        assertThat(continuesAt(11, 11)).isFalse();
        assertThat(quiet.takeSamples()).extracting(Sample::atMillis).containsExactly(1000L, 4000L, 7000L, 10_000L);
        assertThat(quiet.takeSamples()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"20, 20", "6, 3600"})
    void aPauseOrSleepOfTheGatewayStaysAGap(long monotonicSeconds, long wallSeconds) {
        continueUntil(5);

        assertThat(continuesAt(monotonicSeconds, wallSeconds)).isFalse();
        assertThat(quiet.takeSamples()).extracting(Sample::atMillis).containsExactly(1000L, 4000L);
    }

    @Test
    void nodesThatNeverRespondLeaveAGap() {
        continueUntil(32);

        assertThat(continuesAt(33, 33)).isFalse();
        assertThat(quiet.takeSamples()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true, , 25", "true, '', 25", "true, paused, 0", "false, , 0", "false, '', 15", "false, paused, 0"})
    void onlyTimeInWhichAllNodesWereResponsiveIsConfirmed(boolean isHealthy, String response, long expectedSeconds) {
        continueUntil(25);
        if (response != null) {
            quiet.onResponse(response.getBytes(StandardCharsets.US_ASCII));
        }

        assertThat(quiet.confirmedNanos(isHealthy)).isEqualTo(TimeUnit.SECONDS.toNanos(expectedSeconds));
    }

    private void continueUntil(int lastSecond) {
        for (int second = 1; second <= lastSecond; second++) {
            assertThat(continuesAt(second, second)).isTrue();
        }
    }

    private boolean continuesAt(long monotonicSeconds, long wallSeconds) {
        return quiet.continues(TimeUnit.SECONDS.toNanos(monotonicSeconds), wallSeconds * 1000);
    }
}
