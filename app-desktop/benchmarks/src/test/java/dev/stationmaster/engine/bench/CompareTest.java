package dev.stationmaster.engine.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompareTest {
    @Test
    void aWorkloadUsesTheChosenClientsOrItsFallback() {
        Options options = parse("--client nats.go,jnats");

        assertThat(options.clientsOf(new PullAckWork())).containsExactly(Client.NATS_GO, Client.JNATS);
        assertThat(options.clientsOf(new PublishConsumeWork())).containsExactly(Client.JNATS);
        assertThat(options.clientsOf(new CoreWork())).containsExactly(Client.RAW);
        assertThat(parse("--warm-up 0").clientsOf(new FanOutWork())).containsExactly(Client.JNATS);
    }

    @Test
    void invalidValuesAreNamed() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> parse("--client jnats,go"))
                .withMessage("--client go (expected: jnats, nats.go or raw)");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> parse("--warm-up 5s"))
                .withMessage("--warm-up 5s (expected: a whole number, 0 or more)");
    }

    @Test
    void aMissingProgramIsNamed(@TempDir Path directory) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Compare.requireExecutable(directory.resolve("nats-server")))
                .withMessageEndingWith("nats-server was not found. Install it with .ci/install-tools nats-server");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Compare.requireExecutable(Path.of("stationmaster-missing")))
                .withMessage("The program stationmaster-missing was not found");
    }

    @Test
    void aBrokerUrlNeedsAHost() {
        assertThat(BrokerUrl.parse("mqtt://127.0.0.1:1884")).hasPort(1884);
        for (String url : List.of("", "localhost:1884", "mqtt://:1884", "mqtt://a b")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> BrokerUrl.parse(url))
                    .withMessageStartingWith("The URL '" + url + "' is invalid");
        }
    }

    private static Options parse(String arguments) {
        return Options.parse((". " + arguments).split(" ", -1));
    }

    @Test
    void aDelayIsReportedOnlyIfItWasMeasured() {
        assertThat(Compare.describeFsync(150, 0)).isEqualTo("an fsync takes 150 µs");
        assertThat(Compare.describeFsync(10_200, 10)).endsWith("with 10 ms added on both sides");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Compare.describeFsync(150, 1))
                .withMessageContaining("--fsync-delay is 1 ms, but an fsync takes 150 µs");
    }
}
