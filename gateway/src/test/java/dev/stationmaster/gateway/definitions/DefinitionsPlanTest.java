package dev.stationmaster.gateway.definitions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DefinitionsPlanTest {
    @Test
    void aPlanThatTakesTooLongStopsAfterMakingProgress() {
        List<String> created = new ArrayList<>();
        DefinitionsPlan plan = new DefinitionsPlan();
        List.of("a", "b").forEach(name -> plan.create("queue", name, List.of(), () -> created.add(name)));

        assertThatThrownBy(() -> plan.execute(Duration.ZERO)).hasMessageContaining("stopped before queue b");
        assertThat(created).containsExactly("a");
    }
}
