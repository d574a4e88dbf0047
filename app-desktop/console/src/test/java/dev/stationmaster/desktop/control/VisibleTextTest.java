package dev.stationmaster.desktop.control;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class VisibleTextTest {
    @Test
    void aLineHasNoBreaksOrDirectionChanges() {
        assertThat(VisibleText.line("a\r\nb\u2028c\u202ed\u001b[0m\u009b")).isEqualTo("a␍␊b␤c⇄d␛[0m\ufffd");
    }

    @Test
    void aParagraphKeepsItsLineBreaks() {
        assertThat(VisibleText.lines("a\r\nb\u2067c")).isEqualTo("a\nb⇄c");
    }

    @Test
    void ordinaryTextInAnyScriptIsUnchanged() {
        String text = "שלום 東京 \uD83D\uDC69\u200d\uD83D\uDCBB\tend";
        assertThat(VisibleText.line(text)).isEqualTo(text);
    }
}
