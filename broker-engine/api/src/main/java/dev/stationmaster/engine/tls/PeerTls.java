package dev.stationmaster.engine.tls;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.contract.NodeCertificates;
import dev.stationmaster.engine.contract.PemFiles;
import dev.stationmaster.engine.contract.Reloaded;
import dev.stationmaster.engine.contract.TlsFiles;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/// A node's certificate and the CA that its peers' certificates must come from. Changed files apply to the next
/// handshake; established connections stay. Thread-safe.
public final class PeerTls {
    public static final String PROTOCOL = "TLSv1.3";

    private final Reloaded<X509TrustManager> authorities;
    private final Reloaded<NodeKeyManager.Identity> identity;

    private PeerTls(int node, TlsFiles files) {
        Path trusted = Path.of(files.trusted());
        this.authorities = Reloaded.of(List.of(trusted), () -> NodeTrustManager.authorities(trusted));
        this.identity = Reloaded.of(files.paths(), () -> readIdentity(node, files));
    }

    /// Empty if the nodes of this cluster connect without TLS.
    ///
    /// @throws IllegalArgumentException naming the file, if the peers would refuse this node's certificate
    public static Optional<PeerTls> of(NodeConfig config) {
        return config.network().peerTls().map(files -> new PeerTls(config.node(), files));
    }

    /// The node at the other end of a connection whose handshake is complete; 0 if it is not authenticated.
    public static int peerNode(SSLSession session) {
        try {
            return NodeCertificates.node((X509Certificate) session.getPeerCertificates()[0])
                    .orElse(0);
        } catch (SSLPeerUnverifiedException unauthenticated) {
            return 0;
        }
    }

    public KeyManager keyManager() {
        return new NodeKeyManager(identity::current);
    }

    /// Accepts the certificates of this cluster's nodes. Host names are not compared: the node number is the identity.
    ///
    /// @param dialed the node that an outgoing connection must reach; empty if the caller checks that itself
    public TrustManager trustManager(Function<SSLEngine, OptionalInt> dialed) {
        return new NodeTrustManager(authorities::current, dialed);
    }

    private NodeKeyManager.Identity readIdentity(int node, TlsFiles files) {
        X509Certificate[] chain = PemFiles.certificates(Path.of(files.certificate()));
        OptionalInt owner = NodeCertificates.node(chain[0]);
        if (!owner.equals(OptionalInt.of(node))) {
            throw new IllegalArgumentException("certificate " + files.certificate() + " is not for node " + node
                    + (owner.isPresent()
                            ? ", but for node " + owner.getAsInt()
                            : ": it lacks the subject alternative name " + NodeCertificates.uri(node)));
        }
        try {
            chain[0].checkValidity();
        } catch (CertificateException outOfDate) {
            throw new IllegalArgumentException(
                    "certificate " + files.certificate() + " is only valid from "
                            + chain[0].getNotBefore().toInstant() + " to "
                            + chain[0].getNotAfter().toInstant() + "; run `stationmaster hosts renew`",
                    outOfDate);
        }
        try {
            authorities
                    .current()
                    .checkClientTrusted(chain, chain[0].getPublicKey().getAlgorithm());
        } catch (CertificateException untrusted) {
            throw new IllegalArgumentException(
                    "certificate " + files.certificate() + " is not signed by a CA in " + files.trusted()
                            + ", or does not allow client authentication",
                    untrusted);
        }
        return new NodeKeyManager.Identity(List.of(chain), PemFiles.keyOf(chain[0], Path.of(files.key())));
    }
}
