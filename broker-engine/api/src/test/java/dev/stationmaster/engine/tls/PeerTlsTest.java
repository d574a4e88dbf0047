package dev.stationmaster.engine.tls;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.engine.contract.PemFiles;
import dev.stationmaster.engine.contract.TlsFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.OptionalInt;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509KeyManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeerTlsTest {
    @TempDir
    Path folder;

    @Test
    void aNodeDoesNotStartWithACertificateThatItsPeersWouldRefuse() throws Exception {
        TestAuthority ca = new TestAuthority(folder.resolve("own"));
        TlsFiles foreign = new TestAuthority(folder.resolve("foreign")).node(1);

        assertThatThrownBy(() -> ofNodeOne(ca.node(2))).hasMessageContaining("is not for node 1, but for node 2");
        assertThatThrownBy(() -> ofNodeOne(ca.client())).hasMessageContaining("urn:stationmaster:node:1");
        assertThatThrownBy(() -> ofNodeOne(ca.expiredNode(1))).hasMessageContaining("is only valid from");
        assertThatThrownBy(() -> ofNodeOne(new TlsFiles(foreign.certificate(), foreign.key(), ca.ca())))
                .hasMessageContaining("is not signed by a CA in " + ca.ca());
    }

    @Test
    void aServerMustBeTheNodeThatWasDialed() throws Exception {
        TestAuthority ca = new TestAuthority(folder);
        var trust = (X509ExtendedTrustManager) ofNodeOne(ca.node(1)).trustManager(engine -> OptionalInt.of(2));
        SSLEngine engine = SSLContext.getDefault().createSSLEngine();

        trust.checkServerTrusted(chain(ca.node(2)), "UNKNOWN", engine);
        assertThatThrownBy(() -> trust.checkServerTrusted(chain(ca.node(3)), "UNKNOWN", engine))
                .hasMessage("certificate CN=node-3 is not for node 2");
        assertThatThrownBy(() -> trust.checkServerTrusted(chain(ca.expiredNode(2)), "UNKNOWN", engine))
                .hasMessageContaining("has expired or is not from this cluster's CA");
    }

    @Test
    void aRenewedCertificateIsUsedWithoutARestartAndAWrongOneIsIgnored() throws Exception {
        TestAuthority ca = new TestAuthority(folder);
        TlsFiles files = ca.node(1);
        var keys = (X509KeyManager) ofNodeOne(files).keyManager();
        X509Certificate[] first = keys.getCertificateChain("node");

        Files.copy(Path.of(ca.node(2).certificate()), Path.of(files.certificate()), REPLACE_EXISTING);
        assertThat(keys.getCertificateChain("node")).isEqualTo(first);

        X509Certificate[] renewed = chain(ca.node(1));
        assertThat(keys.getCertificateChain("node")).isEqualTo(renewed).isNotEqualTo(first);
    }

    private PeerTls ofNodeOne(TlsFiles files) {
        return PeerTls.of(TlsNodes.config(1, folder, List.of(1), files)).orElseThrow();
    }

    private static X509Certificate[] chain(TlsFiles files) {
        return PemFiles.certificates(Path.of(files.certificate()));
    }
}
