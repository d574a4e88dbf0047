package dev.stationmaster.desktop.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.gateway.contract.DefinitionsRequest.Change;
import dev.stationmaster.gateway.contract.DefinitionsRequest.Changes;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class DefinitionsCommandTest {
    private static final Changes PREVIEW = Changes.builder(List.of(new Change("create", "queue", "a", List.of())))
            .build();

    private static Supplier<Changes> failingWith(String... codes) {
        Iterator<String> failures = List.of(codes).iterator();
        return () -> {
            if (failures.hasNext()) {
                throw LinkException.refused(failures.next(), "stopped");
            }
            return Changes.builder(List.of()).build();
        };
    }

    @Test
    void anIncompleteRequestIsRepeatedUntilItSucceedsOrFails() {
        String incomplete = "SM-DEFINITIONS-INCOMPLETE";

        assertThat(DefinitionsCommand.applyAll(failingWith(incomplete, incomplete), PREVIEW))
                .isEqualTo(PREVIEW);
        assertThatThrownBy(() -> DefinitionsCommand.applyAll(failingWith(incomplete, "SM-DEFINITIONS-FAILED"), PREVIEW))
                .isInstanceOf(LinkException.class);
    }
}
