package dev.stationmaster.engine.contract;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/// Which servers our own clients trust: one that a certificate of the file vouches for, under the name that it was
/// called by; and one that shows a certificate of the file itself, under any name. So the programs of a cluster reach
/// it at the loopback though its certificate is for `broker.example`. Thread-safe.
final class ServerTrust extends X509ExtendedTrustManager {
    private record Known(List<X509Certificate> certificates, X509ExtendedTrustManager judge) {}

    private final Reloaded<Known> known;

    private ServerTrust(Reloaded<Known> known) {
        this.known = known;
    }

    /// @param file empty: the JDK's authorities
    static ServerTrust of(Optional<Path> file) {
        return new ServerTrust(Reloaded.of(file.stream().toList(), () -> read(file)));
    }

    private static Known read(Optional<Path> file) {
        List<X509Certificate> certificates =
                file.map(PemFiles::certificates).map(Arrays::asList).orElse(List.of());
        try {
            KeyStore store = KeyStore.getInstance("JKS");
            store.load(null, null);
            for (X509Certificate certificate : certificates) {
                store.setCertificateEntry(Integer.toString(store.size()), certificate);
            }
            TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
            factory.init(file.isPresent() ? store : null);
            return new Known(certificates, (X509ExtendedTrustManager) factory.getTrustManagers()[0]);
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("JKS or PKIX is not available in this JDK", e);
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        Known now = known.current();
        if (!now.certificates.contains(chain[0])) {
            // The NATS client does not ask for the name to be compared.
            SSLSocket secured = (SSLSocket) socket;
            SSLParameters parameters = secured.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            secured.setSSLParameters(parameters);
            now.judge.checkServerTrusted(chain, type, socket);
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        Known now = known.current();
        if (!now.certificates.contains(chain[0])) {
            now.judge.checkServerTrusted(chain, type, engine);
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw new CertificateException("Cannot verify the certificate: the server's host name is unknown");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        checkClientTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        checkClientTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw new CertificateException("This trust manager does not verify client certificates");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return known.current().judge.getAcceptedIssuers();
    }
}
