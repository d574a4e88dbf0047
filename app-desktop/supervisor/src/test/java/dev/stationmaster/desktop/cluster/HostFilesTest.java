package dev.stationmaster.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.NodeConfigFile;
import dev.stationmaster.engine.boot.ClusterStorage;
import dev.stationmaster.engine.contract.PemFiles;
import dev.stationmaster.engine.tls.PeerTls;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.SettingsStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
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
    void aDiskIdIsFormattedOnceAndAReplacementGetsANewOne() {
        SettingsStore settings = MetadataStores.inMemory().settings();
        NodeConfig founder = node(3).config().in(scratch.resolve("first"));
        assertThat(NodeService.needsFormat(founder, false)).isTrue();
        NodeService.format(founder, false, settings);
        assertThat(NodeService.needsFormat(founder, false)).isFalse();
        Path empty = scratch.resolve("second");
        assertThatThrownBy(() -> NodeService.format(founder.in(empty), false, settings))
                .hasMessageContaining("stationmaster hosts replace 3");
        assertThat(empty).doesNotExist();

        new HostFiles(root).replace(3);

        assertThat(node(3).replacement()).isTrue();
        NodeConfig replacement = node(3).config().in(empty);
        NodeService.format(replacement, true, settings);
        assertThat(NodeService.needsFormat(replacement, true)).isFalse();
        assertThat(ClusterStorage.diskId(empty)).isNotEqualTo(ClusterStorage.diskId(founder.directory()));
        assertThatThrownBy(() -> NodeService.format(replacement.in(scratch.resolve("third")), true, settings))
                .hasMessageContaining("has run before");
    }

    @Test
    void aDiskThatWasFormattedElsewhereIsNotFormattedAgain() throws IOException {
        SettingsStore settings = MetadataStores.inMemory().settings();
        NodeConfig owner = node(1).config().in(scratch.resolve("existing"));
        ClusterStorage.format(owner.directory(), owner.members().getFirst().diskId());
        NodeConfig other = node(2).config();

        NodeService.recordExistingDisk(owner, settings);
        NodeService.recordExistingDisk(other.in(owner.directory()), settings);

        assertThatThrownBy(() -> NodeService.format(owner.in(scratch.resolve("empty")), false, settings))
                .hasMessageContaining("has run before");
        NodeService.format(other.in(scratch.resolve("new")), false, settings);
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
            "node" : 1,            | "node":1,"node":2,   | a field is repeated at line 2
            "hidden"               | hidden               | the file is not valid JSON at line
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
