package dev.stationmaster.desktop.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class CliReferenceTest {
    private static final Path PAGE = Checkout.path("docs/reference/cli.md");

    @Test
    void referencePageIsCurrent() throws IOException {
        String rendered = CliReference.render();
        if ("true".equals(System.getenv("STATIONMASTER_RECORD_API"))) {
            Files.writeString(PAGE, rendered);
        }
        assertThat(Files.readString(PAGE))
                .as("docs/reference/cli.md; to update it, run this test with STATIONMASTER_RECORD_API=true")
                .isEqualToNormalizingNewlines(rendered);
    }

    @Test
    void everyArgumentAndOptionHasADescription() {
        assertThat(CliReference.leaves(CommandLineMain.commandLine().getCommandSpec())
                        .flatMap(command -> command.args().stream()
                                .filter(argument -> !argument.hidden() && argument.description().length == 0)
                                .map(argument -> command.qualifiedName() + " " + argument.paramLabel())))
                .isEmpty();
    }
}
