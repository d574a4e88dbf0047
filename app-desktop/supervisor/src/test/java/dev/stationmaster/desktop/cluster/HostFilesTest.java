package dev.stationmaster.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.NodeConfigFile;
import dev.stationmaster.engine.contract.CertificateExpiry;
import dev.stationmaster.engine.contract.PemFiles;
import dev.stationmaster.engine.contract.TlsFiles;
import dev.stationmaster.engine.tls.PeerTls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostFilesTest {
    private static final HostsPlan PLAN = new HostsPlan(
            List.of("a.example", "192.0.2.2", "2001:db8::3"),
            List.of("a.example"),
            List.of("all.example"),
            "jdbc:postgresql://127.0.0.1:1/sm?user=sm&password=hidden",
            "correct horse",
            true);

    @TempDir
    static Path root;

    @TempDir
    Path scratch;

    @BeforeAll
    static void create() {
        new HostFiles(root).create(PLAN, Instant.now());
    }

    @Test
    void nodesServeMqttAndAmqpUnlessOthersAreChosen() {
        new HostFiles(scratch)
                .create(
                        new HostsPlan(
                                List.of("a.example"),
                                List.of(),
                                List.of(),
                                PLAN.postgresUrl(),
                                PLAN.rootPassword(),
                                true,
                                ClusterFixture.choice("mqtt,grpc", "devices")),
                        Instant.now());

        assertThat(NodeService.read(root.resolve("node-3/node.json")).config().protocols())
                .isEqualTo(new NodeConfig.Protocols(1883, 5672, -1, ""));
        assertThat(NodeService.read(scratch.resolve("node-1/node.json"))
                        .config()
                        .protocols())
                .isEqualTo(new NodeConfig.Protocols(1883, -1, 8444, "devices"));
    }

    @Test
    void anExistingClusterIsNotOverwritten() {
        assertThatThrownBy(() -> new HostFiles(root).create(PLAN, Instant.now()))
                .hasMessageContaining("is not empty");
    }

    @Test
    void aMalformedDatabaseUrlIsRefusedBeforeAnyFileIsWritten() {
        String url = PLAN.postgresUrl() + "%off";

        assertThatThrownBy(() -> new HostFiles(scratch)
                        .create(
                                new HostsPlan(PLAN.nodes(), List.of(), List.of(), url, PLAN.rootPassword(), true),
                                Instant.now()))
                .hasMessageContainingAll("--postgres", "%25")
                .hasMessageNotContaining("hidden");
        assertThat(scratch).isEmptyDirectory();
    }

    @Test
    void renewalKeepsTheNamesAndTheCa() throws Exception {
        X509Certificate before = PemFiles.certificates(root.resolve("node-2/host.pem"))[0];
        String ca = Files.readString(root.resolve("node-2/ca.pem"));

        assertThat(new HostFiles(root).renew(Instant.now())).hasSize(4);

        X509Certificate after = PemFiles.certificates(root.resolve("node-2/host.pem"))[0];
        assertThat(after.getPublicKey()).isNotEqualTo(before.getPublicKey());
        assertThat(after.getSubjectAlternativeNames().stream().map(name -> String.valueOf(name.get(1))))
                .containsExactly("192.0.2.2", "all.example", "urn:stationmaster:node:2");
        assertThat(root.resolve("node-2/ca.pem")).hasContent(ca);
        assertThat(PeerTls.of(node(2).config())).isPresent();
        assertThatThrownBy(() -> new HostFiles(root).renew(Instant.now().plus(Duration.ofDays(3650))))
                .hasMessageContaining("the CA is only valid until");
    }

    @Test
    void addedNodesHaveTheSharedNamesAndSettingsAndCanBeRemovedAgain() throws Exception {
        new HostFiles(scratch).create(PLAN, Instant.now());
        Path first = scratch.resolve("node-1/node.json");
        Path gateway = scratch.resolve("gateway-1/gateway.json");
        Files.writeString(first, Files.readString(first).replace("8388608", "4096"));
        String gatewayBefore = Files.readString(gateway);
        HostChanges changes = new HostChanges(scratch);

        assertThatThrownBy(() -> changes.addNodes(List.of("d.example"), Instant.now()))
                .hasMessage("the files are for 3 nodes, and --nodes adds 1, but a cluster has 1, 3 or 5");
        assertThatThrownBy(() -> changes.addNodes(List.of("d.example", "A.example"), Instant.now()))
                .hasMessageContaining("a.example, which has node 1");
        changes.addNodes(List.of("d.example", "e.example"), Instant.now());

        NodeConfig fifth = NodeService.read(scratch.resolve("node-5/node.json")).config();
        assertThat(fifth.members())
                .hasSize(5)
                .isEqualTo(NodeService.read(first).config().members());
        assertThat(fifth.maxPayload()).isEqualTo(4096);
        assertThat(PeerTls.of(fifth)).isPresent();
        assertThat(PemFiles.certificates(scratch.resolve("node-5/host.pem"))[0].getSubjectAlternativeNames().stream()
                        .map(name -> String.valueOf(name.get(1))))
                .containsExactly("e.example", "all.example", "urn:stationmaster:node:5");
        assertThat(gateway).content().contains("nats://e.example:6666", "e.example:8222");

        changes.keepNodes(3);

        assertThat(scratch.resolve("node-4")).doesNotExist();
        assertThat(NodeService.read(first).config().members()).hasSize(3);
        assertThat(gateway).hasContent(gatewayBefore);
    }

    @Test
    void hostsOfTwoSuccessiveStepsOfARotationTrustEachOther() throws Exception {
        new HostFiles(scratch).create(PLAN, Instant.now());
        HostCertificates certificates = new HostCertificates(scratch);
        assertThatThrownBy(() -> certificates.issueFromNext(Instant.now())).hasMessageContaining("rotate-ca trust");

        HostTrust original = HostTrust.read(scratch);
        certificates.trustNext(Instant.now());
        certificates.trustNext(Instant.now());
        HostTrust trusting = HostTrust.read(scratch);
        assertThatThrownBy(certificates::retirePrevious).hasMessageContaining("rotate-ca issue");
        certificates.issueFromNext(Instant.now());
        HostTrust issued = HostTrust.read(scratch);
        assertThatThrownBy(() -> certificates.trustNext(Instant.now())).hasMessageContaining("rotate-ca retire");
        certificates.retirePrevious();
        HostTrust retired = HostTrust.read(scratch);

        List<HostTrust> steps = List.of(original, trusting, issued, retired);
        for (int step = 1; step < steps.size(); step++) {
            assertThat(steps.get(step).accepts(steps.get(step - 1))).isTrue();
            assertThat(steps.get(step - 1).accepts(steps.get(step))).isTrue();
        }
        assertThat(retired.accepts(original)).isFalse();
        assertThat(scratch.resolve("clients/ca.pem")).hasSameTextualContentAs(scratch.resolve("ca/ca.pem"));
        assertThat(PeerTls.of(
                        NodeService.read(scratch.resolve("node-2/node.json")).config()))
                .isPresent();
    }

    private record HostTrust(X509Certificate certificate, List<X509Certificate> trusted) {
        static HostTrust read(Path root) {
            return new HostTrust(
                    PemFiles.certificates(root.resolve("node-2/host.pem"))[0],
                    List.of(PemFiles.certificates(root.resolve("node-2/ca.pem"))));
        }

        boolean accepts(HostTrust peer) {
            return trusted.stream()
                    .anyMatch(ca -> catchThrowable(() -> peer.certificate.verify(ca.getPublicKey())) == null);
        }
    }

    @Test
    void anExpiryIsReported30DaysAheadAndFollowsARenewal() {
        Instant now = Instant.now();
        HostFiles files = new HostFiles(scratch);
        files.create(PLAN, now.minus(Duration.ofDays(780)));
        Supplier<Optional<CertificateExpiry>> expiry = CertificateExpiry.watch(
                List.of(new TlsFiles("host.pem", "host.pem", "ca.pem").resolvedIn(scratch.resolve("node-1"))));

        CertificateExpiry soon = expiry.get().orElseThrow();
        assertThat(soon.problem(now.minus(Duration.ofDays(11)))).isEmpty();
        assertThat(soon.problem(now)).get().asString().matches("its certificate expires at \\S+; renew it");
        assertThat(soon.problem(now.plus(Duration.ofDays(21)))).get().asString().contains("expired at");

        files.renew(now);
        assertThat(expiry.get().orElseThrow().problem(now)).isEmpty();

        Instant late = now.plus(Duration.ofDays(2800));
        files.renew(late);
        assertThat(expiry.get().orElseThrow().problem(late.plus(Duration.ofDays(50))))
                .get()
                .asString()
                .endsWith("replace the CA");
        assertThat(CertificateExpiry.watch(List.of()).get()).isEmpty();
    }

    @Test
    void aFieldCanComeFromTheEnvironment() throws IOException {
        Path file = edit("node-1/node.json", "\"hidden\"", "{\"env\": \"PATH\"}");

        assertThat(NodeService.read(file).config().metadata().orElseThrow().password())
                .isEqualTo(System.getenv("PATH"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            "peerTls" : \\{[^}]*}  | "peerTls": null      | peerTls is required, because Raft and the link use 0.0.0.0
            "peerTls"              | "peerTLS"            | unknown field peerTLS
            "client" : 6666        | "client": "6666"     | ports.client must be a whole number
            "client" : 6666        | "client": 66666      | ports.client must be between 1 and 65535, but is 66666
            "link" : 7222          | "link": 7223         | are 6222 and 7223, but members lists 6222 and 7222
            "ALWAYS"               | "sometimes"          | sync must be ALWAYS or INTERVAL
            "serverName" : [^,]*,  | ``                   | serverName is missing
            "serverName" : [^,]*,  | /* a comment */      | serverName is missing
            "node" : 1,            | "node":1,"node":2,   | a field is repeated at line 2
            "hidden"               | hidden               | the file is not valid JSON at line
            "hidden"               | {"env": "SM_UNSET"}  | metadata.password refers to the environment variable SM_UNSET
            "node" : 1,            | "node":1,"recovery":-1, | recovery must be 0 or more, but is -1
            "192.0.2.2"            | "192.0.2.2:6222"     | members[1].host must be a host name or an IP address
            "192.0.2.2"            | "a.example"          | lists the address a.example:6222 twice
            """)
    void aMistakeInANodesFileIsNamed(String pattern, String replacement, String message) throws IOException {
        Path file = edit("node-1/node.json", pattern, replacement);
        assertThatThrownBy(() -> NodeService.read(file))
                .hasMessageContainingAll(file.toString(), message)
                .hasMessageNotContaining("hidden");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "api" : 9000   | "api": 90000  | ports.api is 90000
            "monitors"     | "monitor"     | unknown field monitor
            "monitors"     | "rootPassword": "long enough", "monitors" | exactly one of rootPasswordHash and rootPassword
            nats://a       | http://a      | each of brokers must be nats://host:port
            """)
    void aMistakeInAGatewaysFileIsNamed(String pattern, String replacement, String message) throws IOException {
        Path file = edit("gateway-1/gateway.json", pattern, replacement);
        assertThatThrownBy(() -> GatewayService.run(file, Optional.empty()))
                .hasMessageContainingAll(file.toString(), message);
    }

    private Path edit(String name, String pattern, String replacement) throws IOException {
        String text = Files.readString(root.resolve(name)).replaceFirst(pattern, replacement);
        return Files.writeString(scratch.resolve("edited.json"), text);
    }

    private static NodeConfigFile.Service node(int node) {
        return NodeService.read(root.resolve("node-" + node + "/node.json"));
    }
}
