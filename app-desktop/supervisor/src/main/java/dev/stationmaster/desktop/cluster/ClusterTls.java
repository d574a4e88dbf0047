package dev.stationmaster.desktop.cluster;

import dev.stationmaster.engine.contract.PemFiles;
import dev.stationmaster.engine.contract.TlsFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The TLS of a cluster: which files each of its programs uses.
///
/// Nodes and gateway read copies in `run`, certificate and key in one file, which is replaced at once and only by a
/// pair that fits: files that are half renewed harm nobody, not even a node that starts just then. Our own clients
/// trust exactly what that copy holds, and show the certificate of the cluster's own [Authority].
///
/// [#refresh] is confined to the supervisor's loop.
final class ClusterTls {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterTls.class);
    private static final Duration ADDRESS_CHECK_PERIOD = Duration.ofSeconds(30);

    private final Path run;
    private final TlsChoice choice;
    private final Authority authority;
    private final Set<String> names;
    private final Map<Path, String> written = new HashMap<>();
    private final Supplier<List<MachineAddress>> addresses;
    private Instant addressesCheckedAt = Instant.EPOCH;
    private String problem = "";

    private ClusterTls(
            Path run,
            TlsChoice choice,
            Authority authority,
            Set<String> names,
            Supplier<List<MachineAddress>> addresses) {
        this.addresses = addresses;
        this.run = run;
        this.choice = choice;
        this.authority = authority;
        this.names = names;
    }

    /// Makes all files, and keeps the choice once they are there. Empty for a cluster without TLS.
    static Optional<ClusterTls> prepare(ClusterOptions options, String cluster) {
        return prepare(options, cluster, options.isLocal() ? List::of : MachineAddress::all);
    }

    static Optional<ClusterTls> prepare(
            ClusterOptions options, String cluster, Supplier<List<MachineAddress>> addresses) {
        DataDirectory data = options.data();
        TlsChoice kept = JsonFile.read(data.tlsFile(), TlsChoice.class).orElse(TlsChoice.UNSAID);
        TlsChoice choice = options.tls().over(kept);
        Optional<ClusterTls> tls = choice.equals(TlsChoice.UNSAID)
                ? Optional.empty()
                : Optional.of(new ClusterTls(
                        data.run(), choice, new Authority(data.tls(), cluster), names(options), addresses));
        Stream.of(choice.certificate(), choice.key(), choice.authorities())
                .forEach(file -> requireOutside(data.run(), file));
        tls.ifPresent(made -> made.provide(Instant.now()));
        if (!choice.equals(kept)) {
            JsonFile.write(data.tlsFile(), choice);
        }
        return tls;
    }

    private static void requireOutside(Path run, String file) {
        try {
            if (!file.isEmpty() && Path.of(file).toRealPath().startsWith(run.toRealPath())) {
                throw ClusterException.failed(
                        "SM-TLS",
                        file + " is in " + run + ", whose files each start rewrites; move it to another directory");
            }
        } catch (IOException _) {
            // Reading the file reports why it is unusable.
        }
    }

    /// Under which clients may know this machine.
    private static Set<String> names(ClusterOptions options) {
        Set<String> names = new LinkedHashSet<>(List.of("localhost", ClusterOptions.LOOPBACK, "::1", options.host()));
        if (!options.isLocal()) {
            try {
                NetworkInterface.networkInterfaces()
                        .flatMap(NetworkInterface::inetAddresses)
                        .forEach(address -> names.add(address.getHostAddress().replaceFirst("%.*", "")));
                names.add(MachineAddress.FROM_DOCKER);
                names.add(InetAddress.getLocalHost().getHostName());
            } catch (IOException unknown) {
                LOG.warn(
                        "Failed to list this machine's addresses; the certificate covers only {}: {}",
                        names,
                        unknown.getMessage());
            }
        }
        return names;
    }

    /// Takes over files that have changed; what is wrong with them is logged once.
    void refresh(Instant now) {
        // A laptop gets other addresses as it moves between networks.
        if (Duration.between(addressesCheckedAt, now).abs().compareTo(ADDRESS_CHECK_PERIOD) >= 0) {
            addressesCheckedAt = now;
            addresses.get().forEach(address -> names.add(address.host()));
        }
        try {
            provide(now);
            problem = "";
        } catch (ClusterException unusable) {
            if (!problem.equals(unusable.text())) {
                problem = unusable.text();
                LOG.warn("Failed to reload the TLS certificates; keeping the previous ones: {}", problem);
            }
        }
    }

    private void provide(Instant now) {
        try {
            if (isGiven()) {
                authority.provideWithoutServer(now);
            } else {
                authority.provide(names, now);
            }
            copyServer();
            if (choice.isMutual()) {
                copyAuthorities();
            }
        } catch (IllegalArgumentException | CertificateException unusable) {
            throw ClusterException.failed("SM-TLS", String.valueOf(unusable.getMessage()));
        }
    }

    private void copyServer() throws CertificateException {
        X509Certificate[] chain = PemFiles.certificates(
                isGiven() ? Path.of(choice.certificate()) : authority.certificate(Authority.SERVER));
        String shown = pem(chain);
        if (!shown.equals(written.get(server()))) {
            PrivateKey key =
                    PemFiles.keyOf(chain[0], isGiven() ? Path.of(choice.key()) : authority.key(Authority.SERVER));
            JsonFile.writeText(server(), shown + Authority.pem("PRIVATE KEY", key.getEncoded()));
            written.put(server(), shown);
        }
    }

    private void copyAuthorities() throws CertificateException {
        String all = pem(PemFiles.certificates(authority.certificate(Authority.CA)))
                + (choice.authorities().isEmpty() ? "" : pem(PemFiles.certificates(Path.of(choice.authorities()))));
        if (!all.equals(written.get(authorities()))) {
            JsonFile.writeText(authorities(), all);
            written.put(authorities(), all);
        }
    }

    private static String pem(X509Certificate[] certificates) throws CertificateException {
        StringBuilder text = new StringBuilder();
        for (X509Certificate certificate : certificates) {
            text.append(Authority.pem("CERTIFICATE", certificate.getEncoded()));
        }
        return text.toString();
    }

    TlsFiles ofListeners() {
        return new TlsFiles(
                server().toString(),
                server().toString(),
                choice.isMutual() ? authorities().toString() : "");
    }

    /// Of gateway, command line and console.
    TlsFiles ofOwnClients() {
        return trusting(server().toString());
    }

    /// Who vouches for a given certificate is not known here.
    TlsFiles ofOtherClients() {
        return trusting(isGiven() ? "" : authority.certificate(Authority.CA).toString());
    }

    private TlsFiles trusting(String file) {
        return new TlsFiles(
                authority.certificate(Authority.CLIENT).toString(),
                authority.key(Authority.CLIENT).toString(),
                file);
    }

    private boolean isGiven() {
        return !choice.certificate().isEmpty();
    }

    private Path server() {
        return run.resolve("server.pem");
    }

    private Path authorities() {
        return run.resolve("authorities.pem");
    }
}
