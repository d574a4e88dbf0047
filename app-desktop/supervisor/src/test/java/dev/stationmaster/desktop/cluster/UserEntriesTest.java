package dev.stationmaster.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.engine.contract.PemFiles;
import dev.stationmaster.testing.TestDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What the user puts into a directory that is already Stationmaster's stays as it is.
class UserEntriesTest {
    @TempDir
    Path folder;

    private DataDirectory data;
    private Authority company;

    @BeforeEach
    void create() {
        data = new DataDirectory(folder.resolve("data"));
        data.create();
        company = new Authority(folder.resolve("company"), "company");
        company.provide(Set.of("broker.example"), Instant.now());
    }

    @Test
    void aNamedCertificateAndKeyAreServedAndNeverRenewed() throws IOException {
        Path certificate = copy("server.pem", data.tls());
        Path key = copy("server-key.pem", data.tls());

        ClusterTls tls = prepare(new TlsChoice("on", certificate.toString(), key.toString(), ""));
        tls.refresh(Instant.now().plus(Duration.ofDays(3650)));

        assertThat(certificate).hasSameBinaryContentAs(company.certificate("server"));
        assertThat(key).hasSameBinaryContentAs(company.key("server"));
        assertThat(PemFiles.certificates(Path.of(tls.ofListeners().certificate())))
                .isEqualTo(PemFiles.certificates(certificate));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ca-key.pem", "server-key.pem", "client-key.pem"})
    void aKeyUnderTheNameOfAGeneratedOneIsRefused(String name) throws IOException {
        Path key = Files.writeString(Files.createDirectories(data.tls()).resolve(name), "mine");

        assertThatThrownBy(() -> prepare(new TlsChoice("on", "", "", "")))
                .hasMessageContaining(key + " was not created by Stationmaster");
        assertThat(key).hasContent("mine");
    }

    @Test
    void aCertificateThatIsNotNamedIsNotReplaced() throws IOException {
        Path certificate = copy("server.pem", data.tls());

        assertThatThrownBy(() -> prepare(new TlsChoice("on", "", "", "")))
                .hasMessageContainingAll(certificate.toString(), "--tls-cert");
        assertThat(certificate).hasSameBinaryContentAs(company.certificate("server"));
    }

    @Test
    void aGeneratedCertificateThatWasDeletedIsIssuedAgain() throws IOException {
        prepare(new TlsChoice("on", "", "", ""));
        Files.delete(data.tls().resolve("server.pem"));

        prepare(TlsChoice.UNSAID);

        assertThat(data.tls().resolve("server.pem")).exists();
    }

    @Test
    void anInputAmongTheFilesThatEachStartRewritesIsRefused() throws IOException {
        Path certificate = copy("server.pem", data.run());

        assertThatThrownBy(() -> prepare(new TlsChoice(
                        "on", certificate.toString(), company.key("server").toString(), "")))
                .hasMessageContaining(certificate + " is in " + data.run());
        assertThat(certificate).hasSameBinaryContentAs(company.certificate("server"));
    }

    @Test
    void aRemovedNodeLeavesTheUsersFiles() throws IOException {
        Files.createDirectories(data.node(2).resolve("raft/groups"));
        Files.writeString(data.node(2).resolve("notes.txt"), "mine");

        data.deleteNode(2);

        assertThat(data.node(2).toFile().list()).containsExactly("notes.txt");
    }

    @Test
    void secretsWithoutAFieldAreReportedAsDamaged() throws IOException {
        Files.writeString(data.secretsFile(), "{\"mine\":true}");

        assertThatThrownBy(() -> Secrets.loadOrMake(ClusterOptions.builder(data).build()))
                .hasMessageContaining(data.secretsFile() + " is damaged");
    }

    @Test
    void theFilesOfHostsReplaceAndDeleteOnlyTheirOwn() throws IOException {
        Path hosts = createHosts();
        Path taken =
                Files.writeString(Files.createDirectory(hosts.resolve("node-3")).resolve("node.json"), "{}");
        HostChanges changes = new HostChanges(hosts);

        changes.rotateSecrets();
        assertThatThrownBy(() -> changes.addNodes(List.of("b.example", "c.example"), Instant.now()))
                .hasMessageContaining(taken + " was not created by Stationmaster");
        assertThat(taken).hasContent("{}");

        Path notes = Files.writeString(hosts.resolve("ca/notes.txt"), "mine");
        HostCertificates certificates = new HostCertificates(hosts);
        certificates.trustNext(Instant.now());
        certificates.issueFromNext(Instant.now());
        certificates.retirePrevious();
        assertThat(hosts.resolve("ca-previous").toFile().list())
                .containsExactly(notes.getFileName().toString());
    }

    @Test
    void aCopyOfTheCaIsNotTakenForThatOfARotation() throws IOException {
        Path hosts = createHosts();
        TestDirectories.copy(hosts.resolve("ca"), hosts.resolve("ca-previous"));
        HostCertificates certificates = new HostCertificates(hosts);

        assertThatThrownBy(() -> certificates.trustNext(Instant.now()))
                .hasMessageContaining("ca-previous is not part of a rotation");
        certificates.retirePrevious();

        assertThat(hosts.resolve("ca-previous/ca-key.pem")).hasSameBinaryContentAs(hosts.resolve("ca/ca-key.pem"));
    }

    @Test
    void aRemovalOfHostsThatCannotFinishChangesNothing() throws IOException {
        Path hosts = createHosts();
        HostChanges changes = new HostChanges(hosts);
        changes.addNodes(List.of("b.example", "c.example"), Instant.now());
        Files.writeString(Files.createDirectory(hosts.resolve("removed-node-3")).resolve("notes.txt"), "mine");

        assertThatThrownBy(() -> changes.keepNodes(1)).hasMessageContaining("removed-node-3 contains notes.txt");

        assertThat(hosts.resolve("node-2/node.json")).exists();
    }

    private Path createHosts() {
        Path hosts = folder.resolve("hosts");
        new HostFiles(hosts)
                .create(
                        new HostsPlan(
                                List.of("a.example"),
                                List.of(),
                                List.of(),
                                "jdbc:postgresql://127.0.0.1:1/sm?user=sm",
                                "correct horse",
                                true),
                        Instant.now());
        return hosts;
    }

    private Path copy(String name, Path directory) throws IOException {
        return Files.copy(
                company.folder().resolve(name),
                Files.createDirectories(directory).resolve(name));
    }

    private ClusterTls prepare(TlsChoice choice) {
        Optional<ClusterTls> tls =
                ClusterTls.prepare(ClusterOptions.builder(data).tls(choice).build(), "test");
        return tls.orElseThrow();
    }
}
