package dev.stationmaster.desktop.cli;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.gateway.contract.ScalePlan;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ScaleCommandTest {
    @Test
    void aStationThatWasNotRaisedFailsTheCommand() {
        assertThatThrownBy(() -> ScaleCommand.requireRaised(raising("orders", "audit"), raising("audit", "new")))
                .hasMessageContaining("still have 1 replica: audit.");
    }

    @Test
    void aStationThatWasCreatedMeanwhileDoesNot() {
        assertThatCode(() -> ScaleCommand.requireRaised(raising("orders"), raising("new")))
                .doesNotThrowAnyException();
    }

    private static ScalePlan raising(String... stations) {
        return new ScalePlan(
                3,
                3,
                Stream.of(stations)
                        .map(name -> new ScalePlan.Move(name, 1, 1, 3, 0))
                        .toList(),
                0,
                0);
    }
}
