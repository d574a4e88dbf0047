package dev.stationmaster.desktop.e2e;

import static dev.stationmaster.desktop.e2e.BackupScene.succeed;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.desktop.cluster.Credentials;
import dev.stationmaster.desktop.cluster.DataDirectory;
import dev.stationmaster.testing.StartsProcesses;
import dev.stationmaster.testing.WithCluster;
import io.nats.client.Connection;
import io.nats.client.JetStreamSubscription;
import io.nats.client.Message;
import io.nats.client.Nats;
import io.nats.client.Options;
import io.nats.client.PullSubscribeOptions;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// `ordering`, `trace`, `service` and `snippet`.
@NeedsPosix
@StartsProcesses
class ConsoleViewCommandsTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @WithCluster(shared = true)
    private static ProcessCluster cluster;

    @Test
    void aRedeliveryIsInTheFindingsTheTraceAndTheService() throws Exception {
        succeed(cluster, "station", "create", "viewed");
        Options options = Options.builder()
                .server("nats://127.0.0.1:" + cluster.clientPort(1))
                .userInfo("root", password())
                .connectionName("viewer-1")
                .connectionTimeout(TIMEOUT)
                .build();
        try (Connection nats = Nats.connect(options)) {
            nats.jetStream().publish("viewed$1.final", "first".getBytes(UTF_8));
            nats.jetStream().publish("viewed$1.final", "second".getBytes(UTF_8));
            JetStreamSubscription members = nats.jetStream()
                    .subscribe(
                            "viewed$1.final",
                            PullSubscribeOptions.builder().durable("readers").build());
            List<Message> both = members.fetch(2, TIMEOUT);
            both.getLast().ackSync(TIMEOUT);
            both.getFirst().nak();
            members.fetch(1, TIMEOUT).getFirst().ackSync(TIMEOUT);

            awaitOutput("late redelivery  1 after 2", "ordering", "info", "readers", "--station", "viewed");
            assertThat(succeed(cluster, "ordering", "ls", "viewed")
                            .at("/groups/0/verdict/findings")
                            .asInt())
                    .isPositive();
            assertThat(runAsText("trace", "viewed", "1/1").out())
                    .startsWith("Redelivered in readers: delivery 2")
                    .containsSubsequence("stored", "delivered", "negative ack", "delivered", "acknowledged");
            assertThat(succeed(cluster, "trace", "viewed", "1/2")
                            .path("summary")
                            .asString())
                    .isEmpty();
            awaitOutput("viewer", "service", "ls");
            awaitOutput("viewed  readers", "service", "info", "viewer-1");
            assertThat(succeed(cluster, "service", "info", "viewer")
                            .at("/instances/0/connection/name")
                            .asString())
                    .isEqualTo("viewer-1");
        } finally {
            new ConsoleCalls(cluster).delete("stations/viewed");
        }
    }

    @Test
    void aSnippetHasTheAddressAndThePasswordOnlyOnRequest() {
        Product.Result snippet = runAsText("snippet", "info", "Python");

        assertThat(snippet.out())
                .startsWith("import asyncio")
                .contains("port=" + cluster.clientPort(1), "password=\"YOUR-PASSWORD\"")
                .doesNotContain("pip install");
        assertThat(snippet.err()).contains("pip install memphis-py \"protobuf<6\"");
        assertThat(runAsText("snippet", "info", "node", "--show-password").out())
                .contains('"' + password() + '"');
    }

    @ParameterizedTest
    @CsvSource({
        "service info nosuch, SM-SERVICE-UNKNOWN",
        "snippet info nosuch, SM-SNIPPET-UNKNOWN",
        "ordering ls nosuch, SM-STATION-UNKNOWN",
        "trace nosuch 1/1, SM-STATION-UNKNOWN"
    })
    void anUnknownNameFails(String command, String code) {
        Product.Result result = cluster.run(command.split(" "));

        assertThat(result.exit()).isOne();
        assertThat(result.out()).contains(code, "nosuch");
    }

    private static Product.Result runAsText(String... arguments) {
        return Cli.run(Stream.concat(
                        Stream.of(arguments), Stream.of("--data", cluster.data().toString()))
                .toArray(String[]::new));
    }

    private static String password() {
        return Credentials.read(new DataDirectory(cluster.data())).orElseThrow().rootPassword();
    }

    private static void awaitOutput(String expected, String... arguments) {
        await().atMost(TIMEOUT)
                .pollInSameThread()
                .untilAsserted(() -> assertThat(runAsText(arguments).out()).contains(expected));
    }
}
