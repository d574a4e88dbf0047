package dev.stationmaster.desktop.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.time.Duration;
import java.util.List;
import tools.jackson.databind.JsonNode;

/// The Python interpreter that has the Memphis SDK and nats-py, installed on first use.
final class PythonSdk {
    private PythonSdk() {}

    /// Returns the path of the interpreter. Skips the calling test, with the reason, if the SDK cannot be installed.
    static String interpreter() {
        String script = Product.root()
                .resolve("app-desktop/system-tests/src/test/promises/python.mjs")
                .toString();
        Product.Result result = Product.run(Duration.ofMinutes(9), List.of("node", script));
        assertThat(result.exit()).as(result.err()).isZero();
        JsonNode installation = result.json();
        assumeTrue(installation.has("program"), () -> installation.get("reason").asString());
        return installation.get("program").asString();
    }
}
