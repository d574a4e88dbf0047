package dev.stationmaster.engine.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows ignores HOME")
class UserPathsTest {
    private static final Map<String, String> VARIABLES = Map.of("HOME", "/home/ada");

    @TempDir
    Path base;

    @ParameterizedTest
    @CsvSource({
        "~, /home/ada",
        "~/, /home/ada",
        "~/a/b, /home/ada/a/b",
        "~/../b, /home/ada/../b",
        "a/~/b, a/~/b",
        "./~/b, ./~/b",
        "~draft.txt, ~draft.txt",
        "/a b, /a b"
    })
    void onlyALeadingTildeIsExpanded(String text, Path expected) {
        assertThat(UserPaths.parse(text, VARIABLES)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"'', is empty", "' ', is empty", "'a ', ends with a space", "~bob/a, only ~ is expanded"})
    void aLikelyMistakeIsRefused(String text, String message) {
        assertThatThrownBy(() -> UserPaths.parse(text, VARIABLES))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageContaining(message);
    }

    @Test
    void aCharacterThatNoPathCanHaveIsRefused() {
        assertThatThrownBy(() -> UserPaths.parse("a\0b", VARIABLES))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageContaining("is not a valid path");
    }

    @ParameterizedTest
    @ValueSource(strings = {"~/data", "~bob/data", "data "})
    void aPathThatExistsAsWrittenIsTakenLiterally(String text) throws IOException {
        Path literal = Files.createDirectories(base.resolve(text));

        assertThat(UserPaths.resolve(base, text, VARIABLES)).isEqualTo(literal);
        assertThat(UserPaths.resolve(base, "~/other", VARIABLES)).isEqualTo(Path.of("/home/ada/other"));
    }

    @Test
    void aPathOfAConfigurationFileStartsFromItsBase() {
        assertThat(UserPaths.resolve(base, "a/b")).isEqualTo(base.resolve("a/b"));
        assertThat(UserPaths.resolve(base, "/a")).isEqualTo(Path.of("/a"));
        assertThat(UserPaths.resolve(base, "")).isEqualTo(base);
    }

    @Test
    void aLiteralTildeGetsANoticeWithBothPaths() {
        Path literal = Path.of("~/data");

        assertThat(UserPaths.literalTildeNotice(literal, VARIABLES).orElseThrow())
                .contains("Using " + literal.toAbsolutePath(), "/home/ada/data");
        assertThat(UserPaths.literalTildeNotice(Path.of("~draft.txt"), VARIABLES))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "relative", "~"})
    void aHomeThatIsNotAbsoluteIsIgnored(String home) {
        assertThat(UserPaths.home(Map.of("HOME", home))).isEqualTo(UserPaths.accountHome());
    }

    @Test
    void aVariableIsUnsetIfBlankAndNamedIfInvalid() {
        assertThat(Variables.path(Map.of("A", " "), "A")).isEmpty();
        assertThatThrownBy(() -> Variables.path(Map.of("A", "~bob/a"), "A"))
                .hasMessageStartingWith("Invalid A: the path '~bob/a'");
    }
}
