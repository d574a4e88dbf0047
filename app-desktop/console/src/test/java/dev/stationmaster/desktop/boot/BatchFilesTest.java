package dev.stationmaster.desktop.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Mistakes in batch files that are easy to make without Windows. The long run executes the files under Wine.
class BatchFilesTest {
    static List<Path> files() {
        return List.of(
                Checkout.path("stationmaster.cmd"),
                Checkout.path("verify.cmd"),
                Checkout.path(".mvn/find-jdk.cmd"),
                Checkout.path("installers/build.cmd"));
    }

    /// A backslash escapes nothing in cmd.exe, and after an unmatched quote `&&` and `>` are text.
    @ParameterizedTest
    @MethodSource("files")
    void quotesAreBalanced(Path file) throws IOException {
        assertThat(commands(file))
                .allMatch(line -> line.chars().filter(c -> c == '"').count() % 2 == 0);
    }

    /// A plain `for` matches only files.
    @ParameterizedTest
    @MethodSource("files")
    void wildcardsForDirectoriesUseForD(Path file) throws IOException {
        assertThat(commands(file)).noneMatch(line -> line.matches("(?i)for %%\\w in \\([^)]*\\*.*"));
    }

    @ParameterizedTest
    @MethodSource("files")
    void spacesAndExclamationMarksSurvive(Path file) throws IOException {
        assertThat(commands(file)).noneMatch(line -> line.matches("(?i).*(call %|EnableDelayedExpansion).*"));
    }

    private static List<String> commands(Path file) throws IOException {
        return Files.readAllLines(file).stream()
                .map(String::strip)
                .filter(line -> !line.startsWith("rem "))
                .toList();
    }
}
