package dev.stationmaster.desktop.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.desktop.link.Credentials;
import dev.stationmaster.desktop.link.HttpConsoleLink;
import dev.stationmaster.desktop.link.StationClient;
import dev.stationmaster.desktop.link.SupervisedCluster;
import dev.stationmaster.desktop.snippets.Snippets;
import dev.stationmaster.engine.contract.TlsFiles;
import dev.stationmaster.gateway.api.ClusterEndpoints;
import dev.stationmaster.testing.StartsProcesses;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// One cluster with mutual TLS and a connection token, and everything that talks to it.
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@NeedsPosix
@StartsProcesses
class SecuredClusterTest {
    private static final int NOT_HERE = 77;

    private static ProcessCluster cluster;
    private static Credentials root;

    @BeforeAll
    static void start() {
        Path data = Product.newData("secured");
        cluster = ProcessCluster.start(data, "--tls=mutual", "--token", "letmein");
        root = new SupervisedCluster(data).running(data).orElseThrow().credentials();
        ok("user", "add", "shop", "--new-password", "shop-password", "--read", "shop-*", "--write", "shop-*");
        ok("produce", "other", "secret");
    }

    @AfterAll
    static void stop() {
        cluster.close();
        Product.delete(cluster.data());
    }

    private static Product.Result ok(String... words) {
        Product.Result result = cluster.run(words);
        assertThat(result.exit()).as(result.out() + result.err()).isZero();
        return result;
    }

    private static Path file(String name) {
        return cluster.data().resolve("tls").resolve(name + ".pem");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ports", "javascript", "python", "nats"})
    void clientsGetInByPasswordOrTokenAndGetTheirStationsAlone(String part) {
        Path script = Product.root().resolve("app-desktop/system-tests/src/test/promises/secured.mjs");
        Product.Result result = Product.run(
                Duration.ofMinutes(9),
                List.of("node", script.toString(), part, cluster.ready().toString()));

        Assumptions.assumeTrue(result.exit() != NOT_HERE, part + " is not installed");
        assertThat(result.exit()).as(result.out() + result.err()).isZero();
    }

    @Test
    void theOwnerIsToldTheToken() {
        assertThat(ok("user", "token").json().path("token").asString()).isEqualTo("letmein");
    }

    @Test
    void snippetsRunAsTheyAreCopied() throws Exception {
        try (HttpConsoleLink link = new HttpConsoleLink(root)) {
            for (Snippets.Snippet snippet : Snippets.of(link.connect(), link.password())) {
                if (List.of("Node.js", "Java", "curl", "MQTT", "AMQP").contains(snippet.name())) {
                    CopiedSnippets.run(snippet, cluster.data().resolveSibling("snippets"), () -> {});
                }
            }
        }
    }

    @Test
    void fromElsewhereOurClientsNeedTheAuthority() throws Exception {
        try (ApiClient api = new ApiClient(trusting(file("ca")));
                StationClient client = StationClient.connect(api)) {
            assertThat(client.connection().getServerInfo().isTLSRequired()).isTrue();
        }
        try (ApiClient api = new ApiClient(trusting(file("client")))) {
            assertThatThrownBy(() -> api.execute(ClusterEndpoints.GET_CONNECTION.call()))
                    .hasMessageContaining("--tls-ca");
        }
    }

    @Test
    void aNewCertificateIsShownWithoutARestart() throws Exception {
        try (ApiClient before = new ApiClient(root);
                StationClient open = StationClient.connect(before)) {
            Files.delete(file("server"));

            await().atMost(Duration.ofMinutes(2)).ignoreExceptions().untilAsserted(() -> {
                try (ApiClient api = new ApiClient(trusting(file("server")))) {
                    StationClient.connect(api).close();
                }
            });

            open.connection().flush(Duration.ofMinutes(1));
            assertThat(open.connection().getStatistics().getReconnects()).isZero();
        }
    }

    private static Credentials trusting(Path file) {
        return new Credentials(
                root.api(),
                "root",
                "memphis",
                new TlsFiles(root.tls().certificate(), root.tls().key(), file.toString()));
    }
}
