package dev.stationmaster.engine.tls;

import dev.stationmaster.engine.contract.NodeCertificates;
import dev.stationmaster.engine.contract.PemFiles;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;

/// Accepts only certificates that the cluster's CA issued to a node. Those of gateways and clients come from the same
/// CA, but have no node number.
final class NodeTrustManager extends X509ExtendedTrustManager {
    private final Supplier<X509TrustManager> authorities;
    private final Function<SSLEngine, OptionalInt> dialed;

    NodeTrustManager(Supplier<X509TrustManager> authorities, Function<SSLEngine, OptionalInt> dialed) {
        this.authorities = authorities;
        this.dialed = dialed;
    }

    /// Validates certificate paths against the CAs in a PEM file.
    static X509TrustManager authorities(Path file) {
        try {
            KeyStore store = KeyStore.getInstance("JKS");
            store.load(null, null);
            for (X509Certificate authority : PemFiles.certificates(file)) {
                store.setCertificateEntry("ca-" + store.size(), authority);
            }
            TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
            factory.init(store);
            return (X509TrustManager) factory.getTrustManagers()[0];
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalArgumentException("failed to load the CA certificates in " + file + ": " + e, e);
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        try {
            authorities.get().checkClientTrusted(chain, type);
        } catch (CertificateException cause) {
            throw untrusted(chain[0], cause);
        }
        requireNode(chain[0]);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        checkClientTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        checkClientTrusted(chain, type);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        try {
            authorities.get().checkServerTrusted(chain, type);
        } catch (CertificateException cause) {
            throw untrusted(chain[0], cause);
        }
        requireNode(chain[0]);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        checkServerTrusted(chain, type);
        OptionalInt expected = dialed.apply(engine);
        if (expected.isPresent() && !expected.equals(NodeCertificates.node(chain[0]))) {
            throw new CertificateException(describe(chain[0]) + " is not for node " + expected.getAsInt());
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        checkServerTrusted(chain, type);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return authorities.get().getAcceptedIssuers();
    }

    private static void requireNode(X509Certificate certificate) throws CertificateException {
        if (NodeCertificates.node(certificate).isEmpty()) {
            throw new CertificateException(describe(certificate) + " is not a node's certificate");
        }
    }

    private static CertificateException untrusted(X509Certificate certificate, CertificateException cause) {
        return new CertificateException(
                describe(certificate) + ", valid until "
                        + certificate.getNotAfter().toInstant() + ", has expired or is not from this cluster's CA",
                cause);
    }

    private static String describe(X509Certificate certificate) {
        return "certificate " + certificate.getSubjectX500Principal();
    }
}
