package dev.stationmaster.desktop.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.testing.StartsProcesses;
import dev.stationmaster.testing.WithCluster;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// Commands as scripts written against earlier releases use them.
@NeedsPosix
@StartsProcesses
class CommandCompatibilityTest {

    @WithCluster(shared = true)
    private static ProcessCluster cluster;

    @Test
    void stationCreateTakesTheIdempotencyWindowInMilliseconds() {
        Product.Result created = cluster.run("station", "create", "compatible-window", "--idempotency-ms", "45000");
        assertThat(created.exit()).as(created.out()).isZero();
        Product.Result info = await().atMost(Duration.ofMinutes(1))
                .until(() -> cluster.run("station", "info", "compatible-window"), result -> result.exit() == 0);
        assertThat(info.json().at("/settings/idempotencyWindowMillis").longValue())
                .isEqualTo(45_000);
    }

    @Test
    void stationCreateRefusesBothSpellingsOfTheWindow() {
        Product.Result result =
                cluster.run("station", "create", "two-windows", "--idempotency-ms=1000", "--idempotency-window=2s");
        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.out()).contains("cannot be combined");
    }
}
