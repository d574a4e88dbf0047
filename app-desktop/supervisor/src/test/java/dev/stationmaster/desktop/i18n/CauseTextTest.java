package dev.stationmaster.desktop.i18n;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CauseTextTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Schema validation has failed: region is missing|schema: region is missing",
                "Message rejected by version # of schema order: id is missing|schema: id is missing",
                "unknown currency|unknown currency"
            })
    void theViolationComesFirst(String cause, String shown) {
        assertThat(CauseText.of(cause)).isEqualTo(shown);
    }
}
