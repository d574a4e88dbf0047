package dev.stationmaster.desktop.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.testing.StartsProcesses;
import dev.stationmaster.testing.WithCluster;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/// `consume --reject` creates dead letters, and `consume --resent` receives them again.
@StartsProcesses
class ConsumeDeadLettersTest {
    private static final String STATION = "consume.rejected";
    private static final String GROUP = "--group=Billing.EU";
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @WithCluster(shared = true)
    private static ProcessCluster cluster;

    @Test
    void aRejectedMessageIsFixedResentToItsGroupAndAcknowledged() {
        output("produce", STATION, "{\"amount\":\"5\"}");
        output("produce", STATION, "{\"amount\":6}");

        assertThat(output("consume", STATION, GROUP, "--count=1", "--wait=2m", "--reject=Betrag ist ungültig"))
                .isEqualToIgnoringNewLines("{\"amount\":\"5\"}");
        assertThat(output("consume", STATION, GROUP, "--count=1", "--wait=2m"))
                .isEqualToIgnoringNewLines("{\"amount\":6}");
        JsonNode deadLetters = await().atMost(TIMEOUT).until(this::deadLetters, found -> !found.isEmpty());
        assertThat(deadLetters).hasSize(1);
        assertThat(deadLetters.get(0).path("reason").asString()).isEqualTo("Betrag ist ungültig");
        String id = deadLetters.get(0).path("id").asString();
        Product.Result summary = run("dls", "ls", "--station=" + STATION, "--causes", "--cause=other");
        assertThat(summary.out()).contains(STATION);
        assertThat(summary.err()).contains("The summary by cause ignores");

        CompletableFuture<Product.Result> member = CompletableFuture.supplyAsync(
                () -> Product.run(
                        "consume",
                        STATION,
                        GROUP,
                        "--resent",
                        "--count=1",
                        "--wait=2m",
                        "--json",
                        "--data=" + cluster.data()),
                Thread::startVirtualThread);
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(500))
                .until(() ->
                        run("dls", "resend", id, "--set=amount=number(amount)").exit() == 0);

        JsonNode received = Product.JSON.readTree(member.join().out());
        assertThat(received.path("deadLetter").asString()).isEqualTo(id);
        assertThat(Base64.getDecoder().decode(received.path("payload").asString()))
                .asString(StandardCharsets.UTF_8)
                .isEqualTo("{\"amount\":5}");
        await().atMost(TIMEOUT).until(this::deadLetters, JsonNode::isEmpty);
        output("station", "rm", STATION, "--yes");
    }

    @ParameterizedTest
    @CsvSource({
        "--reject=bad --count=1, --reject requires --group and --count",
        "--reject=bad --group=g, --reject requires --group and --count",
        "--reject= --group=g --count=1, --reject requires a reason",
        "--reject=bad --group=g --count=1 --resent, cannot be combined",
        "--resent, --resent requires --group"
    })
    void incompleteOptionsAreRefused(String options, String error) {
        Product.Result result = run(("consume consume-refused " + options).split(" "));

        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.err()).contains(error);
    }

    private JsonNode deadLetters() {
        return Product.JSON
                .readTree(output("dls", "ls", "--station=" + STATION, "--json"))
                .path("deadLetters");
    }

    private String output(String... arguments) {
        Product.Result result = run(arguments);
        assertThat(result.exit()).as(result.err()).isZero();
        return result.out();
    }

    private Product.Result run(String... arguments) {
        return Cli.run(Stream.concat(Stream.of(arguments), Stream.of("--data=" + cluster.data()))
                .toArray(String[]::new));
    }
}
