package dev.stationmaster.desktop.link;

import dev.stationmaster.gateway.Patience;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
/// The certificate that a server presents, for the user to inspect and trust.

public record ServerCertificate(X509Certificate certificate) {
    private static final int HTTPS_PORT = 443;
    private static final int PEM_LINE_LENGTH = 64;

    /// Starts a handshake and aborts it at the certificate. Empty if the server presents none.
    static Optional<ServerCertificate> fetch(URI api) {
        Recorder recorder = new Recorder();
        int port = api.getPort() < 0 ? HTTPS_PORT : api.getPort();
        int timeoutMillis = (int) Patience.READ.toMillis();
        try (Socket plain = new Socket()) {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {recorder}, null);
            plain.connect(new InetSocketAddress(api.getHost(), port), timeoutMillis);
            plain.setSoTimeout(timeoutMillis);
            try (SSLSocket socket =
                    (SSLSocket) context.getSocketFactory().createSocket(plain, api.getHost(), port, true)) {
                socket.startHandshake();
            }
        } catch (IOException | GeneralSecurityException _) {
            // Expected: the recorder rejects every certificate.
        }
        return recorder.seen;
    }

    /// The SHA-256 fingerprint, as `openssl x509 -fingerprint -sha256` prints it.
    public String fingerprint() {
        try {
            return HexFormat.ofDelimiter(":")
                    .withUpperCase()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(certificate.getEncoded()));
        } catch (GeneralSecurityException cause) {
            throw new IllegalStateException("Failed to compute the certificate's fingerprint", cause);
        }
    }

    /// Writes a PEM file that, used as a CA file, trusts this certificate.
    public Path saveIn(Path directory) throws IOException, GeneralSecurityException {
        String body =
                Base64.getMimeEncoder(PEM_LINE_LENGTH, new byte[] {'\n'}).encodeToString(certificate.getEncoded());
        return Files.writeString(
                Files.createDirectories(directory).resolve(fingerprint().replace(":", "") + ".pem"),
                "-----BEGIN CERTIFICATE-----\n" + body + "\n-----END CERTIFICATE-----\n");
    }

    private static final class Recorder implements X509TrustManager {
        private Optional<ServerCertificate> seen = Optional.empty();

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
            seen = Optional.of(new ServerCertificate(chain[0]));
            throw new CertificateException("The certificate is only recorded");
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
            throw new CertificateException("Client certificates are not verified");
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
