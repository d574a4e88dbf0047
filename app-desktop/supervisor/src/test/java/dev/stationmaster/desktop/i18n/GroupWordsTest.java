package dev.stationmaster.desktop.i18n;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.contract.Diagnosis;
import dev.stationmaster.gateway.contract.Diagnosis.Kind;
import org.junit.jupiter.api.Test;

class GroupWordsTest {
    private static final long NOW = 1_800_000_000_000L;

    private static String words(Diagnosis found) {
        return GroupWords.diagnosis(found, NOW);
    }

    @Test
    void aMemberThatIsKnownIsNamed() {
        Diagnosis gone = Diagnosis.of(Kind.NO_MEMBER).messages(80).time(NOW - 6 * 3_600_000);
        assertThat(words(gone)).isEqualTo("no members for 6 h");
        assertThat(words(gone.by("b-2"))).isEqualTo("no members for 6 h");

        Diagnosis silent = Diagnosis.of(Kind.NO_PULL).messages(80).time(NOW - 60_000);
        assertThat(words(silent)).isEqualTo("no pulls for 60 s");
        assertThat(words(silent.by("b-2"))).isEqualTo("no pulls for 60 s (b-2)");

        Diagnosis full = Diagnosis.of(Kind.ALL_IN_HAND).messages(100);
        assertThat(words(full)).isEqualTo("unacknowledged limit reached (100)");
        assertThat(words(full.by("b-2"))).isEqualTo("unacknowledged limit reached (100), most held by b-2");

        Diagnosis slow = Diagnosis.of(Kind.SLOW_ACKS).messages(128).time(900);
        assertThat(words(slow.by("b-2"))).isEqualTo("slow acks: 0.9 s (b-2)");
    }

    @Test
    void aTimeThatIsNotKnownIsLeftOut() {
        assertThat(words(Diagnosis.of(Kind.NO_MEMBER).messages(80))).isEqualTo("no members");
        assertThat(words(Diagnosis.of(Kind.IDLE).time(NOW - 60_000))).isEqualTo("idle for 60 s");
    }
}
