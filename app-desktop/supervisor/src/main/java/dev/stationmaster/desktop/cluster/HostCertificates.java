package dev.stationmaster.desktop.cluster;

import dev.stationmaster.engine.contract.NodeCertificates;
import dev.stationmaster.engine.contract.PemFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateParsingException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x509.GeneralName;

/// The certificates among the [HostFiles], and the replacement of their CA.
///
/// `ca` has the CA that issues them. During a rotation, hosts and clients also trust `ca-next` or `ca-previous`. Each
/// step
/// can be repeated.
public final class HostCertificates {
    static final String CERTIFICATE = "host.pem";
    static final String TRUSTED = "ca.pem";

    private final HostDirectories directories;
    private final Path current;
    private final Path next;
    private final Path previous;

    public HostCertificates(Path root) {
        this.directories = new HostDirectories(root);
        this.current = root.resolve("ca");
        this.next = root.resolve("ca-next");
        this.previous = root.resolve("ca-previous");
    }

    /// Creates the CA, and returns the name that it gives to the cluster.
    String createAuthority(Instant now) {
        Authority authority = newAuthority(current);
        authority.provideWithoutServer(now);
        writeClient(authority);
        return authority.cluster();
    }

    void issueToNode(int node, List<String> names, Instant now) {
        issue(directories.node(node), names, List.of(NodeCertificates.uri(node)), now);
    }

    void issue(Path directory, List<String> names, List<String> uris, Instant now) {
        String certificate =
                Authority.existing(current, now).issueHost(HostDirectories.name(directory), names, uris, now);
        JsonFile.writeText(directory.resolve(CERTIFICATE), certificate);
        writeTrusted(directory);
    }

    /// The host names and addresses in the certificate of node 1, but for its own, which comes first.
    List<String> sharedNames() {
        Path file = directories.node(1).resolve(CERTIFICATE);
        try {
            return PemFiles.certificates(file)[0].getSubjectAlternativeNames().stream()
                    .filter(name -> !name.getFirst().equals(GeneralName.uniformResourceIdentifier))
                    .skip(1)
                    .map(name -> String.valueOf(name.get(1)))
                    .toList();
        } catch (CertificateParsingException | IllegalArgumentException cause) {
            throw ClusterException.failed("SM-TLS", "failed to read " + file + ": " + cause.getMessage());
        }
    }

    /// Gives each node and gateway a new key and a certificate for the same names.
    ///
    /// @return the files that changed
    public List<Path> renew(Instant now) {
        Authority authority = Authority.existing(current, now);
        List<Path> renewed = new ArrayList<>();
        for (Path directory : directories.hosts()) {
            Path file = directory.resolve(CERTIFICATE);
            JsonFile.writeText(file, authority.renewHost(HostDirectories.name(directory), file, now));
            writeTrusted(directory);
            renewed.add(file);
        }
        return renewed;
    }

    /// The first step of a rotation: creates the next CA, and adds it to every `ca.pem`.
    public void trustNext(Instant now) {
        directories.requireCluster();
        if (hasPrevious()) {
            throw outOfOrder("the last rotation is not finished", "retire");
        }
        requireNoOtherPrevious();
        (exists(next) ? Authority.existing(next, now) : newAuthority(next)).provideWithoutServer(now);
        writeAllTrusted();
    }

    /// The second step: replaces all certificates with those of the next CA.
    public void issueFromNext(Instant now) {
        directories.requireCluster();
        if (exists(next)) {
            if (Files.exists(current)) {
                requireNoOtherPrevious();
                HostDirectories.move(current, previous);
            }
            HostDirectories.move(next, current);
        } else if (!hasPrevious()) {
            throw outOfOrder("no new CA is trusted yet", "trust");
        }
        renew(now);
        writeClient(Authority.existing(current, now));
    }

    /// The last step: removes the previous CA from every `ca.pem`, and deletes it.
    public void retirePrevious() {
        directories.requireCluster();
        if (exists(next) || directories.hosts().stream().anyMatch(this::hasEarlierIssuer)) {
            throw outOfOrder("the hosts still have certificates of the old CA", "issue");
        }
        if (hasPrevious()) {
            HostDirectories.delete(previous);
        }
        writeAllTrusted();
    }

    /// Whether a rotation has put a CA there, which the hosts still trust. The user's copy of a CA does not count.
    private boolean hasPrevious() {
        if (!exists(previous)) {
            return false;
        }
        String certificate = read(previous.resolve(TRUSTED));
        return !(exists(current) && certificate.equals(read(current.resolve(TRUSTED))))
                && read(directories.node(1).resolve(TRUSTED)).contains(certificate);
    }

    private void requireNoOtherPrevious() {
        if (Files.exists(previous)) {
            throw HostDirectories.inTheWay(previous, "is not part of a rotation");
        }
    }

    private boolean hasEarlierIssuer(Path directory) {
        return !PemFiles.certificates(directory.resolve(CERTIFICATE))[0]
                .getIssuerX500Principal()
                .equals(PemFiles.certificates(current.resolve(TRUSTED))[0].getSubjectX500Principal());
    }

    /// Some TLS libraries cannot tell two CAs of the same name apart.
    private static Authority newAuthority(Path directory) {
        return new Authority(directory, "stationmaster-" + ClusterIdentity.randomHex(4));
    }

    private static boolean exists(Path authority) {
        return Files.exists(authority.resolve(TRUSTED));
    }

    private void writeClient(Authority authority) {
        Path clients = directories.create("clients");
        for (Path file : List.of(authority.certificate(Authority.CLIENT), authority.key(Authority.CLIENT))) {
            JsonFile.writeTextIfChanged(clients.resolve(HostDirectories.name(file)), read(file));
        }
        writeTrusted(clients);
    }

    private void writeAllTrusted() {
        directories.hosts().forEach(this::writeTrusted);
        writeTrusted(directories.create("clients"));
    }

    private void writeTrusted(Path directory) {
        JsonFile.writeTextIfChanged(
                directory.resolve(TRUSTED),
                Stream.of(previous, current, next)
                        .filter(authority -> authority.equals(previous) ? hasPrevious() : exists(authority))
                        .map(authority -> read(authority.resolve(TRUSTED)))
                        .collect(Collectors.joining()));
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException cause) {
            throw HostDirectories.failed("read " + file, cause);
        }
    }

    private static ClusterException outOfOrder(String problem, String step) {
        return ClusterException.failed("SM-TLS", problem + "; run `stationmaster hosts rotate-ca " + step + "` first");
    }
}
