package dev.stationmaster.desktop.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValueAxisTest {
    @ParameterizedTest
    @CsvSource({"21.2, 22.9, 21, 23", "-3.5, 4, -5, 5", "0, 1, 0, 1", "230, 230, 220, 240", "0, 0, -1, 1"})
    void theAxisIsRoundAndCloseToTheValues(double least, double most, double floor, double ceiling) {
        assertThat(ValueAxis.around(DoubleStream.of(least, most))).isEqualTo(new ValueAxis(floor, ceiling));
    }

    @Test
    void theLargestNumbersStayInside() {
        assertThat(ValueAxis.around(DoubleStream.of(-Double.MAX_VALUE, Double.MAX_VALUE))
                        .fraction(0))
                .isEqualTo(0.5);
    }
}
