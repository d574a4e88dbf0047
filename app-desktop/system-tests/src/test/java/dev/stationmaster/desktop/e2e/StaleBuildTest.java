package dev.stationmaster.desktop.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.testing.Checkout;
import dev.stationmaster.testing.StartsProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NeedsPosix
@StartsProcesses
class StaleBuildTest {
    @Test
    void aBuildWhoseLibrariesAreGoneIsStale(@TempDir Path checkout) throws IOException {
        Files.createFile(checkout.resolve("pom.xml"));
        Path library = Files.createFile(checkout.resolve("library.jar"));
        Path target = Files.createDirectory(checkout.resolve("target"));
        Files.writeString(target.resolve("libraries.txt"), library + "\n");
        Files.createFile(target.resolve("run.args"));
        List<String> isStale = List.of(
                "sh",
                "-c",
                "home=$1 && . \"$0\" && build_is_stale",
                Checkout.path(".mvn/build.sh").toString(),
                checkout.toString());

        assertThat(Product.run(Duration.ofMinutes(1), isStale).exit()).isEqualTo(1);
        Files.delete(library);
        assertThat(Product.run(Duration.ofMinutes(1), isStale).exit()).isZero();
    }
}
