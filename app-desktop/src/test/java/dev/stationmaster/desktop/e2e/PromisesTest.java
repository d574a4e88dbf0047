package dev.stationmaster.desktop.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/// What is promised to clients, line by line: `src/test/promises` tries each with the unmodified SDKs against one
/// started cluster. A promise that is still open passes here and is named; one that begins to hold fails until its list
/// says so.
@Timeout(value = 20, unit = TimeUnit.MINUTES)
@NeedsPosix
class PromisesTest {
    private static final Path FOLDER = Product.root().resolve("app-desktop/src/test/promises");
    private static final Duration LIMIT = Duration.ofMinutes(15);

    @TestFactory
    Stream<DynamicTest> oneNode() throws IOException {
        return promises("1");
    }

    @TestFactory
    Stream<DynamicTest> threeNodes() throws IOException {
        return promises("3");
    }

    private static Stream<DynamicTest> promises(String nodes) throws IOException {
        Path data = Product.newData("promises");
        List<JsonNode> rows;
        try (RunningCluster cluster = RunningCluster.start(data, "--nodes", nodes, "--token", "letmein")) {
            Path ready = data.resolveSibling("ready.json");
            Files.writeString(ready, cluster.ready().toString());
            Product.Result result = Product.run(
                    LIMIT,
                    List.of(
                            "env",
                            "STATIONMASTER=" + Product.program(),
                            "node",
                            FOLDER.resolve("promises.mjs").toString(),
                            "--ready",
                            ready.toString(),
                            "--data",
                            data.toString()));
            assertThat(result.exit()).as(result.out() + result.err()).isZero();
            rows = result.out().lines().map(Product.JSON::readTree).toList();
        }
        assertThat(rows).isNotEmpty();
        Product.delete(data);
        return rows.stream()
                .map(row -> DynamicTest.dynamicTest(row.get("number").asString(), () -> judge(row)));
    }

    /// Fails with every reason of a client that saw the promise broken; is skipped where no client could try it.
    private static void judge(JsonNode row) {
        String name = row.get("number").asString() + ", " + row.get("text").asString();
        assertThat(told(row, "fails")).as(name).isEmpty();
        String open = told(row, "open");
        if (!open.isEmpty()) {
            System.out.println("open: " + name + ": " + open);
        }
        if (told(row, "passes").isEmpty() && open.isEmpty()) {
            abort(name + ": " + told(row, "skipped"));
        }
    }

    private static String told(JsonNode row, String outcome) {
        return row.get("cells")
                .propertyStream()
                .filter(cell -> outcome.equals(cell.getValue().get("is").asString()))
                .map(cell -> cell.getKey() + ": " + cell.getValue().path("why").asString("held"))
                .collect(Collectors.joining("; "));
    }
}
