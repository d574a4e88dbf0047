package dev.stationmaster.desktop.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.engine.input.UserPaths;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TypedPathTest {
    @Test
    void outerSpacesAreIgnoredAndATildeIsExpanded() {
        assertThat(TypedPath.parse(" ~/a.json ")).isEqualTo(UserPaths.home().resolve("a.json"));
        assertThat(TypedPath.parse("a.json")).isEqualTo(Path.of("a.json").toAbsolutePath());
    }

    @ParameterizedTest
    @CsvSource({"' ', Enter a file.", "~bob/a, Invalid file name: the path"})
    void anInvalidPathHasAMessageForTheForm(String text, String message) {
        assertThatThrownBy(() -> TypedPath.parse(text))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageStartingWith(message);
    }
}
