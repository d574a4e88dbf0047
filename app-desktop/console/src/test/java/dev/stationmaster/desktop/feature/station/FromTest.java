package dev.stationmaster.desktop.feature.station;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.engine.input.InvalidInputException;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class FromTest {
    private static final long MINUTE = Instant.parse("2031-07-15T09:41:00Z").toEpochMilli();

    @Test
    void printedTimesAndSequencesCanBeTypedBack() {
        assertThat(From.SEQUENCE.asked(Figures.count(7_654_321))).isEqualTo("seq:7654321");
        assertThat(From.TIME.asked(Figures.day(MINUTE))).isEqualTo("time:" + MINUTE);
        assertThat(From.TIME.asked(Figures.dayMillis(MINUTE + 5_067))).isEqualTo("time:" + (MINUTE + 5_067));
        assertThat(From.TIME.asked(From.TIME.typed("time:" + MINUTE))).isEqualTo("time:" + MINUTE);
        assertThat(From.TIME.asked("2031-07-15T11:41+02:00")).isEqualTo("time:" + MINUTE);
    }

    @Test
    void ambiguousInputIsRejected() {
        assertThatThrownBy(() -> From.SEQUENCE.asked("7 5")).isInstanceOf(InvalidInputException.class);
        assertThatThrownBy(() -> From.SEQUENCE.asked("-7")).isInstanceOf(InvalidInputException.class);
        assertThatThrownBy(() -> From.TIME.asked("03/04/2031")).isInstanceOf(InvalidInputException.class);
    }
}
