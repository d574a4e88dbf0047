package dev.stationmaster.engine.mqtt;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class FilterBudgetTest {
    @Test
    void largeSessionsShareOneLimitThatSmallOnesDoNotNeed() {
        FilterBudget budget = new FilterBudget();
        FilterBudget.Account large = budget.open();
        FilterBudget.Account other = budget.open();
        TopicFilter filter = TopicFilter.parse("t".repeat(1000));

        assertThatThrownBy(() -> {
                    for (int count = 0; count < 100_000; count++) {
                        large.charge(filter, count);
                    }
                })
                .hasMessageContaining("limit of " + FilterBudget.BYTES_MAX);

        assertThatCode(() -> other.charge(filter, 0)).doesNotThrowAnyException();
        assertThatThrownBy(() -> other.charge(filter, 1000)).isInstanceOf(MqttException.class);
        large.close();
        assertThatCode(() -> other.charge(filter, 1000)).doesNotThrowAnyException();
    }
}
