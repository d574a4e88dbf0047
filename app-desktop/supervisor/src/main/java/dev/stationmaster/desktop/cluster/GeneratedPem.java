package dev.stationmaster.desktop.cluster;

import dev.stationmaster.engine.contract.PemFiles;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.Optional;

/// Tells the certificates and keys that an [Authority] has written from those that the user has put in its folder.
final class GeneratedPem {
    /// How the JDK begins a P-256 key. Unlike OpenSSL, it leaves out the public key.
    private static final String KEY_PREFIX = "3041020100301306072a8648ce3d020106082a8648ce3d030107042730250201010420";

    private GeneratedPem() {}

    /// The first of the two files that exists and was not generated.
    ///
    /// @param cluster names the authority; that of another cluster counts too, since its folder may be a copy
    static Optional<Path> findForeign(Path certificate, Path key, String cluster) {
        boolean hasCertificate = Files.exists(certificate, LinkOption.NOFOLLOW_LINKS);
        if (hasCertificate && !isGeneratedCertificate(certificate, cluster)) {
            return Optional.of(certificate);
        }
        boolean isForeign = Files.exists(key, LinkOption.NOFOLLOW_LINKS)
                && !isGeneratedKey(key, Optional.of(certificate).filter(_ -> hasCertificate));
        return isForeign ? Optional.of(key) : Optional.empty();
    }

    static boolean isIssuedByCluster(Path certificate) {
        return isGeneratedCertificate(certificate, "");
    }

    private static boolean isGeneratedCertificate(Path file, String cluster) {
        try {
            X509Certificate[] chain = PemFiles.certificates(file);
            String issuer = chain[0].getIssuerX500Principal().getName();
            return chain.length == 1
                    && (issuer.equals("CN=" + cluster + " " + Authority.CA)
                            || issuer.matches("CN=stationmaster-[0-9a-f]{8} " + Authority.CA));
        } catch (IllegalArgumentException unreadable) {
            return false;
        }
    }

    /// An interrupted renewal leaves a key without its certificate.
    private static boolean isGeneratedKey(Path file, Optional<Path> certificate) {
        try {
            certificate.ifPresent(path -> PemFiles.keyOf(PemFiles.certificates(path)[0], file));
            return HexFormat.of().formatHex(PemFiles.key(file).getEncoded()).startsWith(KEY_PREFIX);
        } catch (IllegalArgumentException unreadable) {
            return false;
        }
    }
}
