package dev.stationmaster.desktop.feature.stations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.Texts;
import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.testing.TestRun;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TypedAmountTest {
    @Test
    void whatTheConsolePrintsCanBeTypedBack() {
        Random random = new Random(TestRun.seed());
        for (int i = 0; i < 500; i++) {
            long value = random.nextLong(1L << random.nextInt(1, 56));
            assertThat(parse(Figures.count(value), Unit.MESSAGES, Unit.MESSAGES))
                    .isEqualTo(value);
            assertThat(parse(Texts.t("cluster.node", value).substring("node ".length()), Unit.MESSAGES, Unit.MESSAGES))
                    .isEqualTo(value);
            String size = Figures.bytes(value);
            assertThat(Figures.bytes(parse(size, Unit.GIGABYTES, Unit.BYTES))).isEqualTo(size);
            String span = Figures.span(value);
            assertThat(Figures.span(parse(span, Unit.HOURS, Unit.MILLISECONDS))).isEqualTo(span);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2.5    | HOURS     | SECONDS | 9000000
            1h 30m | DAYS      | SECONDS | 5400000
            2 500  | MEGABYTES | BYTES   | 2500000000
            3 KiB  | MEGABYTES | BYTES   | 3072
            """)
    void aTypedUnitOverridesTheSelectedOne(String text, Unit selected, Unit resolution, long expected) {
        assertThat(parse(text, selected, resolution)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2,5    | HOURS     | SECONDS  | ambiguous
            2,500  | MEGABYTES | BYTES    | ambiguous
            2,5    | MESSAGES  | MESSAGES | not a whole number
            2.500  | MESSAGES  | MESSAGES | not a whole number
            -3     | DAYS      | SECONDS  | Invalid duration
            3 GB   | DAYS      | SECONDS  | Invalid duration
            750 ms | DAYS      | SECONDS  | must be a multiple of 1 s
            """)
    void invalidAmountsAreRejected(String text, Unit selected, Unit resolution, String reason) {
        assertThatThrownBy(() -> parse(text, selected, resolution))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageContainingAll("Retention", text, reason);
    }

    private static long parse(String text, Unit selected, Unit resolution) {
        return TypedAmount.parse("Retention", text, selected, resolution);
    }
}
