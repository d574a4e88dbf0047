package dev.stationmaster.desktop.remote;

import dev.stationmaster.desktop.link.Credentials;
import dev.stationmaster.engine.contract.TlsFiles;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// A cluster that the console can open. Holds no password.
public sealed interface KnownCluster {
    /// The command-line options that select this cluster.
    List<String> options();

    /// A cluster of this computer, by its data directory.
    record Local(Path data) implements KnownCluster {
        public Local {
            data = data.toAbsolutePath().normalize();
        }

        @Override
        public List<String> options() {
            return List.of("--data", data.toString());
        }
    }

    /// A cluster by the address of its management API.
    record Remote(URI api, String user, TlsFiles tls) implements KnownCluster {
        private static final int DEFAULT_PORT = 9000;
        private static final int PORT_MAX = 65_535;

        /// Parses a URL, or `host[:port]`, which stands for HTTPS and by default port 9000.
        public static Optional<URI> parseAddress(String text) {
            String address = text.strip().replaceFirst("/+$", "");
            boolean hasScheme = address.contains("://");
            try {
                URI uri = new URI(hasScheme ? address : "https://" + address);
                String scheme = String.valueOf(uri.getScheme()).toLowerCase(Locale.ROOT);
                boolean isValid = scheme.matches("https?")
                        && uri.getHost() != null
                        && uri.getUserInfo() == null
                        && uri.getPort() <= PORT_MAX
                        && uri.getPath().isEmpty()
                        && uri.getQuery() == null;
                int port = uri.getPort() < 0 && !hasScheme ? DEFAULT_PORT : uri.getPort();
                return isValid
                        ? Optional.of(
                                new URI(scheme, null, uri.getHost().toLowerCase(Locale.ROOT), port, null, null, null))
                        : Optional.empty();
            } catch (URISyntaxException _) {
                return Optional.empty();
            }
        }

        public Credentials credentials(String password) {
            return new Credentials(api, user, password, tls);
        }

        /// Identifies the login, such as `ada@https://broker.example:9000`.
        public String account() {
            return user + "@" + api;
        }

        @Override
        public List<String> options() {
            List<String> options = new ArrayList<>(List.of("--api", api.toString(), "--user", user));
            addFile(options, "--tls-ca", tls.trusted());
            addFile(options, "--tls-cert", tls.certificate());
            addFile(options, "--tls-key", tls.key());
            return options;
        }

        private static void addFile(List<String> options, String name, String file) {
            if (!file.isEmpty()) {
                options.addAll(List.of(name, Path.of(file).toAbsolutePath().toString()));
            }
        }
    }
}
