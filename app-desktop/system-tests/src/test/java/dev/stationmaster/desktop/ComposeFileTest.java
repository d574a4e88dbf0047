package dev.stationmaster.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class ComposeFileTest {
    private static final String COMPOSE = "installers/container/compose.yaml";
    private static final Pattern VERSION = Pattern.compile("Docker ([0-9]+)");

    @Test
    void theMinimumDockerVersionIsStatedOnceAndHasVolumeSubpaths() throws IOException {
        assertThat(Files.readString(Checkout.path(COMPOSE))).contains("subpath:");
        List<Integer> stated = new ArrayList<>();
        for (String file : List.of(
                COMPOSE, "installers/container/Containerfile", "docs/deployment.md", "docs/development/packaging.md")) {
            VERSION.matcher(Files.readString(Checkout.path(file)))
                    .results()
                    .forEach(version -> stated.add(Integer.parseInt(version.group(1))));
        }

        assertThat(stated).hasSize(1).allMatch(version -> version >= 26);
    }
}
