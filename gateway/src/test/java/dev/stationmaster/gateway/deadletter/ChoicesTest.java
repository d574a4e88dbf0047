package dev.stationmaster.gateway.deadletter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.gateway.contract.LetterSelection;
import org.junit.jupiter.api.Test;

class ChoicesTest {
    @Test
    void theSearchTextHasALimit() {
        assertThat(Choices.of(searching("ä".repeat(256))).text()).hasSize(256);
        assertThatThrownBy(() -> Choices.of(searching("ä".repeat(1_200))))
                .hasMessage("Search text of 1,200 characters exceeds the limit of 256");
    }

    private static LetterSelection searching(String text) {
        return new LetterSelection(null, null, null, null, text);
    }
}
