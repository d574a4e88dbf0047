package dev.stationmaster.desktop.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.desktop.shots.Camera;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxToolkit;

class RestingPulseTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @BeforeAll
    static void toolkit() throws Exception {
        FxToolkit.registerPrimaryStage();
    }

    @Test
    void eachWishGetsOneFrameAndThenTheClockStandsStill() throws Exception {
        AtomicInteger frames = new AtomicInteger();
        RestingPulse pulse = Camera.onFx(() -> new RestingPulse(frames::incrementAndGet, 16));
        assertThat(pulse.isBeating()).isFalse();
        pulse.start();
        for (int wishes = 1; wishes <= 3; wishes++) {
            pulse.resume();
            await().atMost(PATIENCE).until(() -> !pulse.isBeating());
            assertThat(frames).hasValue(wishes);
        }

        pulse.stop();
        pulse.resume();
        assertThat(pulse.isBeating()).as("after the toolkit's end").isFalse();
    }

    /// Fails with a JavaFX that has other fields.
    @Test
    void theToolkitIsTheOneThatItKnows() throws Exception {
        boolean isInstalled = Camera.onFx(RestingPulse::install);
        assertThat(isInstalled).as("without GTK").isFalse();
    }
}
