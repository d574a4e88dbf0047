package dev.stationmaster.gateway.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.boot.StartupGate.Progress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StartupGateTest {
    private final AtomicInteger polls = new AtomicInteger();

    private static Optional<Progress> nodes(String... states) {
        return Optional.of(new Progress(List.of(states), false));
    }

    @ParameterizedTest
    @CsvSource({"8,0,0", "0,8,0", "0,0,8"})
    void waitsForTheLastOfNodesConnectionAndDatabase(int node, int connection, int database) {
        StartupGate gate = new StartupGate(
                () -> nodes("healthy", "crashed", polls.incrementAndGet() >= node ? "healthy" : "starting"),
                () -> polls.get() >= connection);

        gate.awaitDependencies(() -> polls.get() >= database);

        assertThat(polls).hasValueBetween(8, 10);
    }

    @Test
    void stopsWaitingWhenTheClusterIsNoLongerStarting() {
        StartupGate gate =
                new StartupGate(() -> polls.incrementAndGet() < 3 ? nodes("starting") : Optional.empty(), () -> false);

        gate.awaitDependencies(() -> false);
        gate.awaitRunning();

        assertThat(polls).hasValue(3);
    }
}
