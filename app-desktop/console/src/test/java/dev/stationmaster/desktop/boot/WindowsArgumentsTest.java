package dev.stationmaster.desktop.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class WindowsArgumentsTest {
    private static final String MAIN = Launcher.class.getName();
    private static final List<String> CONVERTED = List.of("produce", "?? Lódz", "a.txt", "b.txt");

    @Test
    void takesWhatFollowsTheMainClassOfJava() {
        String line = "\"C:\\Program Files\\jdk\\bin\\java.exe\" -cp a.jar " + MAIN + " produce \"日本 Łódź\" * " + MAIN;
        assertThat(WindowsArguments.select(WindowsArguments.split(line), false, CONVERTED))
                .containsExactly("produce", "日本 Łódź", "*", MAIN);
    }

    @Test
    void takesAllArgumentsOfTheNativeLauncher() {
        assertThat(WindowsArguments.select(List.of("stationmaster.exe", "produce", MAIN), true, CONVERTED))
                .containsExactly("produce", MAIN);
        assertThat(WindowsArguments.select(List.of("stationmaster.exe"), true, List.of()))
                .isEmpty();
    }

    @Test
    void keepsArgumentsThatCameFromAFile() {
        assertThat(WindowsArguments.select(List.of("java", "@arguments"), false, CONVERTED))
                .isEqualTo(CONVERTED);
    }

    @Test
    void splitsAtBlanksOutsideQuotes() {
        assertThat(WindowsArguments.split(" a\t \"b c\"d \"\" e\u3000f \"open ended"))
                .containsExactly("a", "b cd", "", "e\u3000f", "open ended");
    }

    @Test
    void backslashesEscapeOnlyBeforeAQuote() {
        assertThat(WindowsArguments.split("\\\\host\\share\\ \"C:\\my data\\\\\" a\\\\\\\"b"))
                .containsExactly("\\\\host\\share\\", "C:\\my data\\", "a\\\"b");
    }

    @Test
    void jsonSurvivesBothWaysOfEscapingAQuote() {
        assertThat(WindowsArguments.split("\"{\\\"id\\\": 1}\" \"{\"\"id\"\": 1}\""))
                .containsExactly("{\"id\": 1}", "{\"id\": 1}");
    }
}
