package dev.stationmaster.gateway.auth;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.gateway.Refusal;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ThrottleTest {
    private final MovingClock clock = new MovingClock();
    private final Throttle throttle = new Throttle(clock);

    private void fail(String address, String name, int times) {
        for (int i = 0; i < times; i++) {
            throttle.failed(address, name);
        }
    }

    @Test
    void makesAGuesserWaitAndForgetsItAfterASuccess() {
        fail("10.0.0.2", "root", 5);
        assertThatThrownBy(() -> throttle.check("10.0.0.2", "root"))
                .isInstanceOf(Refusal.class)
                .hasMessage("Too many failed login attempts for root from 10.0.0.2; try again in 1 s");
        clock.now = clock.now.plus(Duration.ofSeconds(1));
        throttle.check("10.0.0.2", "root");
        throttle.succeeded("10.0.0.2", "root");
        throttle.failed("10.0.0.2", "root");
        throttle.check("10.0.0.2", "root");
    }

    @Test
    void aGuesserKeepsNobodyElseOut() {
        fail("10.0.0.2", "root", 20);
        throttle.check("10.0.0.1", "root");
        throttle.check("10.0.0.2", "other");
    }

    @Test
    void theWaitEndsHoweverOftenSomebodyGuesses() {
        fail("10.0.0.2", "root", 100);
        clock.now = clock.now.plus(Duration.ofSeconds(30));
        throttle.check("10.0.0.2", "root");
    }

    @Test
    void aClockThatIsSetBackLocksNobodyOut() {
        fail("10.0.0.2", "root", 1);
        clock.now = clock.now.minus(Duration.ofDays(30));

        assertThatCode(() -> throttle.check("10.0.0.2", "root")).doesNotThrowAnyException();
    }
}
