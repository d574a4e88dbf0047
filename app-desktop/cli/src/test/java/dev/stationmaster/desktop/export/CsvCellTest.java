package dev.stationmaster.desktop.export;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CsvCellTest {
    @ParameterizedTest
    @ValueSource(strings = {"=A1*2", "+B2", "-2+3", "@SUM(A1:A9)", "  =A1", "\u00a0=A1", "＝A1", "'=A1", "-", "+/8="})
    void aFormulaBecomesText(String value) {
        assertThat(CsvCell.of(value)).isEqualTo("'" + value);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "12", "-12", "+0.5", "-1.5e-3", "a=b", "'quoted'", "2026-03-02T13:02:10Z"})
    void numbersAndOtherTextStayAsTheyAre(String value) {
        assertThat(CsvCell.of(value)).isEqualTo(value);
    }

    @Test
    void noSeparatorStartsANewCell() {
        assertThat(CsvCell.of("x;=A1")).isEqualTo("\"x;=A1\"");
        assertThat(CsvCell.of("\t=A1")).isEqualTo("\"'\t=A1\"");
        assertThat(CsvCell.of("=T(\"a\",1)")).isEqualTo("\"'=T(\"\"a\"\",1)\"");
    }
}
