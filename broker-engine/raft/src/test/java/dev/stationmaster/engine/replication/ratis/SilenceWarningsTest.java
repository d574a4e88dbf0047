package dev.stationmaster.engine.replication.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.worker.LoggedWarnings;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SilenceWarningsTest {
    private final SilenceWarnings silence = new SilenceWarnings(Duration.ofSeconds(10));

    @Test
    void aPeerThatStartsLateIsNoWarningButOneThatStaysAwayIs() {
        try (LoggedWarnings warnings = new LoggedWarnings(SilentPeers.class)) {
            silence.update(Set.of(2, 3), Duration.ofSeconds(20));
            assertThat(warnings.messages()).isEmpty();

            silence.update(Set.of(3), Duration.ofSeconds(60));
            silence.update(Set.of(3), Duration.ofSeconds(70));
            assertThat(warnings.messages()).singleElement().asString().startsWith("Node 3 has not accepted");
        }
    }

    @Test
    void eachOutageIsWarnedOf() {
        try (LoggedWarnings warnings = new LoggedWarnings(SilentPeers.class)) {
            silence.update(Set.of(2), Duration.ofMinutes(2));
            silence.update(Set.of(), Duration.ofMinutes(3));
            silence.update(Set.of(2), Duration.ofMinutes(4));
            assertThat(warnings.messages()).hasSize(2);
        }
    }
}
