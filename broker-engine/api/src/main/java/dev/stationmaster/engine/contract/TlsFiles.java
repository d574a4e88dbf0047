package dev.stationmaster.engine.contract;

import dev.stationmaster.engine.input.UserPaths;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/// The PEM files of one end of a connection with TLS, as the supervisor names them to the other programs.
///
/// @param certificate that this end shows, with those that vouch for it behind; `""` for a client without one
/// @param trusted who may vouch for the other end; `""` makes a listener ask for no certificate, and a client trust
///     those that the JDK does
public record TlsFiles(String certificate, String key, String trusted) {
    public static final TlsFiles NONE = new TlsFiles("", "", "");

    public List<Path> paths() {
        return Stream.of(certificate, key, trusted)
                .filter(file -> !file.isEmpty())
                .distinct()
                .map(Path::of)
                .toList();
    }

    /// The same files, with `~` expanded and relative paths starting from `directory`.
    ///
    /// @throws dev.stationmaster.engine.input.InvalidInputException if a path is invalid
    public TlsFiles resolvedIn(Path directory) {
        return new TlsFiles(resolve(directory, certificate), resolve(directory, key), resolve(directory, trusted));
    }

    private static String resolve(Path directory, String file) {
        return file.isEmpty() ? "" : UserPaths.resolve(directory, file).toString();
    }

    public Optional<Path> trustedPath() {
        return trusted.isEmpty() ? Optional.empty() : Optional.of(Path.of(trusted));
    }

    /// For the end that connects.
    ///
    /// @throws IllegalArgumentException naming the file that cannot be used
    public SSLContext clientContext() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys(), new TrustManager[] {ServerTrust.of(trustedPath())}, null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalArgumentException("Failed to set up TLS with " + paths() + ": " + e.getMessage(), e);
        }
    }

    private KeyManager[] keys() throws GeneralSecurityException, IOException {
        if (certificate.isEmpty()) {
            return new KeyManager[0];
        }
        X509Certificate[] chain = PemFiles.certificates(Path.of(certificate));
        // It stays in memory, where the slow encryption of PKCS #12 guards nothing.
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry("own", PemFiles.keyOf(chain[0], Path.of(key)), new char[0], chain);
        KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(store, new char[0]);
        return factory.getKeyManagers();
    }
}
