package dev.stationmaster.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.engine.contract.PemFiles;
import dev.stationmaster.engine.contract.TlsFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a cluster keeps of TLS and of its token, and whom its own clients trust.
class ClusterTlsTest {
    @TempDir
    Path folder;

    private ClusterOptions options(String host, Optional<String> token, TlsChoice tls) {
        DataDirectory data = new DataDirectory(folder.resolve("data"));
        data.create();
        return new ClusterOptions(
                data,
                Optional.empty(),
                host,
                true,
                PortBases.NONE,
                Optional.of("a password"),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                token,
                tls,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    private Optional<ClusterTls> up(TlsChoice tls) {
        return ClusterTls.prepare(options("127.0.0.1", Optional.empty(), tls), "test");
    }

    private Optional<ClusterTls> up(String mode) {
        return up(new TlsChoice(mode, "", "", ""));
    }

    @Test
    void theCertificateFollowsTheMachinesAddress() throws Exception {
        ClusterOptions options = options("127.0.0.1", Optional.empty(), new TlsChoice("on", "", "", ""));
        ClusterTls tls = ClusterTls.prepare(options, "test", () -> List.of(new MachineAddress("192.0.2.7", "wlan0")))
                .orElseThrow();

        tls.refresh(Instant.now());

        assertThat(PemFiles.certificates(Path.of(tls.ofListeners().certificate()))[0].getSubjectAlternativeNames())
                .anyMatch(name -> name.contains("192.0.2.7"));
    }

    private Authority another(String host) {
        Authority authority = new Authority(folder.resolve(host), host);
        authority.provide(Set.of(host), Instant.now());
        return authority;
    }

    private static TlsChoice given(Authority certificate, Authority key) {
        return new TlsChoice(
                "",
                certificate.certificate("server").toString(),
                key.key("server").toString(),
                "");
    }

    private static X509Certificate shown(ClusterTls tls) {
        return PemFiles.certificates(Path.of(tls.ofListeners().certificate()))[0];
    }

    @Test
    void nothingGetsWeakerUnlessItIsSaid() {
        assertThat(up("")).isEmpty();
        X509Certificate first = shown(up("mutual").orElseThrow());

        assertThat(shown(up("").orElseThrow())).isEqualTo(first);
        assertThat(up(TlsChoice.SOME).orElseThrow().ofListeners().trusted()).isNotEmpty();
        assertThat(up("on").orElseThrow().ofListeners().trusted()).isEmpty();
        assertThat(up("off")).isEmpty();
        assertThat(up("")).isEmpty();
    }

    @Test
    void itsCertificateIsRenewedBeforeItEnds() throws Exception {
        ClusterTls tls = up("on").orElseThrow();
        PublicKey authority = PemFiles.certificates(Path.of(tls.ofOtherClients().trusted()))[0].getPublicKey();
        Date end = shown(tls).getNotAfter();

        tls.refresh(end.toInstant().minus(Duration.ofDays(20)));

        assertThat(shown(tls).getNotAfter()).isAfter(end);
        shown(tls).verify(authority);
    }

    @Test
    void givenFilesCountOnlyAsAPair() throws Exception {
        Authority old = another("old.example");
        Authority next = another("next.example");
        assertThatThrownBy(() -> up(given(old, next))).hasMessageContaining("does not match the certificate");
        assertThat(up("")).as("what failed is not kept").isEmpty();
        ClusterTls tls = up(given(old, old)).orElseThrow();

        Files.write(old.certificate("server"), Files.readAllBytes(next.certificate("server")));
        tls.refresh(Instant.now());
        assertThat(shown(tls).getSubjectX500Principal().getName()).contains("old.example");

        Files.write(old.key("server"), Files.readAllBytes(next.key("server")));
        tls.refresh(Instant.now());
        assertThat(shown(tls).getSubjectX500Principal().getName()).contains("next.example");
    }

    @Test
    void theNameCountsUnlessTheCertificateItselfIsKnown() throws Exception {
        Authority given = another("broker.example");
        ClusterTls tls = up(given(given, given)).orElseThrow();
        TlsFiles byAuthority = new TlsFiles("", "", given.certificate("ca").toString());

        shakeHands(tls, tls.ofOwnClients(), "127.0.0.1");
        shakeHands(tls, byAuthority, "broker.example");
        assertThatThrownBy(() -> shakeHands(tls, byAuthority, "shop.example")).hasMessageContaining("shop.example");
    }

    private static void shakeHands(ClusterTls tls, TlsFiles client, String name) throws IOException {
        InetAddress here = InetAddress.getLoopbackAddress();
        try (var listener = tls.ofListeners()
                        .clientContext()
                        .getServerSocketFactory()
                        .createServerSocket(0, 1, here);
                var threads = Executors.newVirtualThreadPerTaskExecutor();
                Socket plain = new Socket(here, listener.getLocalPort())) {
            threads.submit(() -> {
                try (Socket accepted = listener.accept()) {
                    return accepted.getInputStream().read();
                }
            });
            ((SSLSocket) client.clientContext().getSocketFactory().createSocket(plain, name, plain.getPort(), true))
                    .startHandshake();
        }
    }

    @Test
    void aTokenIsKeptAndAShortOneStaysOnTheLoopback() {
        assertThat(token("127.0.0.1", Optional.of("memphis"))).isEqualTo("memphis");
        assertThat(token("127.0.0.1", Optional.empty())).isEqualTo("memphis");
        assertThatThrownBy(() -> token("0.0.0.0", Optional.empty())).hasMessageContaining("at least 16");
        assertThat(token("0.0.0.0", Optional.of(""))).isEmpty();
    }

    private String token(String host, Optional<String> given) {
        return Secrets.loadOrMake(options(host, given, TlsChoice.UNSAID)).connectionToken();
    }
}
