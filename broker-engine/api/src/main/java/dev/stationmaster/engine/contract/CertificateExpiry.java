package dev.stationmaster.engine.contract;

import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// When the first of the certificates that a process depends on expires. Times are since 1970.
///
/// @param warningMillis from when that is a problem: 30 days before, or a tenth of a shorter certificate's lifetime
/// @param authority whether it is the certificate of a CA, which renewing the process's own does not replace
public record CertificateExpiry(long expiryMillis, long warningMillis, boolean authority) {
    private static final Duration WARNING_MAX = Duration.ofDays(30);

    /// Follows the certificates in these files, and the CAs among the trusted ones that issued them. The result is
    /// empty
    /// if there are none. Thread-safe; each call reads the files' attributes.
    ///
    /// @throws IllegalArgumentException naming a file that cannot be used
    public static Supplier<Optional<CertificateExpiry>> watch(List<TlsFiles> files) {
        List<Path> paths =
                files.stream().flatMap(each -> each.paths().stream()).distinct().toList();
        return Reloaded.of(paths, () -> earliest(files))::current;
    }

    private static Optional<CertificateExpiry> earliest(List<TlsFiles> files) {
        return files.stream()
                .filter(each -> !each.certificate().isEmpty())
                .flatMap(each -> chain(each).stream())
                .min(Comparator.comparing(X509Certificate::getNotAfter))
                .map(CertificateExpiry::of);
    }

    /// Bundles often hold CAs that are not in use, also expired ones.
    private static List<X509Certificate> chain(TlsFiles files) {
        X509Certificate[] presented = PemFiles.certificates(Path.of(files.certificate()));
        List<X509Certificate> chain = new ArrayList<>(List.of(presented[0]));
        Stream.concat(
                        Stream.of(presented).skip(1),
                        files.trustedPath().map(PemFiles::certificates).stream().flatMap(Stream::of))
                .filter(issuer -> issuer.getSubjectX500Principal().equals(presented[0].getIssuerX500Principal()))
                .max(Comparator.comparing(X509Certificate::getNotAfter))
                .ifPresent(chain::add);
        return chain;
    }

    private static CertificateExpiry of(X509Certificate certificate) {
        long expiry = certificate.getNotAfter().toInstant().toEpochMilli();
        long lifetime = expiry - certificate.getNotBefore().toInstant().toEpochMilli();
        return new CertificateExpiry(
                expiry,
                expiry - Math.min(WARNING_MAX.toMillis(), lifetime / 10),
                certificate.getBasicConstraints() >= 0);
    }

    /// A clause about the process, such as "its certificate expires at …"; empty while the expiry is not near.
    public Optional<String> problem(Instant now) {
        if (now.toEpochMilli() < warningMillis) {
            return Optional.empty();
        }
        Instant expiry = Instant.ofEpochMilli(expiryMillis).truncatedTo(ChronoUnit.SECONDS);
        return Optional.of((authority ? "the certificate of its CA " : "its certificate ")
                + (now.isBefore(expiry) ? "expires" : "expired") + " at " + expiry
                + (authority ? "; replace the CA" : "; renew it"));
    }
}
