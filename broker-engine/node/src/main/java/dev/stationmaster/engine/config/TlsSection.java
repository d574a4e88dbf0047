package dev.stationmaster.engine.config;

import dev.stationmaster.engine.contract.PemFiles;
import dev.stationmaster.engine.net.TlsSettings;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/// `tls: {cert_file, key_file, ca_file, verify, timeout, allow_non_tls, handshake_first}`.
final class TlsSection {
    /// What nats-server waits with `auto`.
    private static final Duration AUTO = Duration.ofMillis(50);

    /// Longer than any client stays silent: INFO never comes first.
    private static final Duration ALWAYS_FIRST = Duration.ofDays(1);

    private TlsSection() {}

    /// Empty if the section has no `tls`. The files are read, so that an error in one names its key and line.
    static Optional<TlsSettings> read(Section parent) {
        Setting setting = parent.get("tls");
        boolean allowPlainText = parent.get("allow_non_tls").flag();
        if (!setting.isPresent()) {
            return Optional.empty();
        }
        Section section = setting.strictSection();
        section.reject(
                "verify_and_map",
                "verify_cert_and_check_known_urls",
                "insecure",
                "cipher_suites",
                "allow_insecure_cipher_suites",
                "curve_preferences",
                "pinned_certs",
                "connection_rate_limit",
                "ocsp_peer",
                "certs",
                "certificates",
                "cert_store",
                "cert_match",
                "cert_match_by",
                "cert_match_skip_invalid",
                "ca_certs_match");
        Setting minVersion = section.get("min_version");
        if (minVersion.isPresent() && !minVersion.is("1.2")) {
            minVersion.mustBe("\"1.2\" (TLS 1.2 and 1.3 are always enabled)");
        }
        Setting certificate = required(section.get("cert_file"));
        Setting key = required(section.get("key_file"));
        Setting authorities = section.get("ca_file");
        Optional<X509Certificate[]> chain = load(certificate, PemFiles::certificates);
        load(key, file -> chain.isPresent() ? PemFiles.keyOf(chain.get()[0], file) : PemFiles.key(file));
        load(authorities, PemFiles::certificates);
        return Optional.of(new TlsSettings(
                certificate.path().orElse(Path.of("")),
                key.path().orElse(Path.of("")),
                authorities.path(),
                section.get("verify").flag(),
                section.get("timeout").duration().orElse(Duration.ofSeconds(2)),
                section.get("allow_non_tls").flag() || allowPlainText,
                helloWithin(section.get("handshake_first", "first", "immediate"))));
    }

    private static Setting required(Setting setting) {
        if (setting.text().isEmpty()) {
            setting.error("is required");
        }
        return setting;
    }

    private static <T> Optional<T> load(Setting setting, Function<Path, T> reader) {
        try {
            return setting.path().map(reader);
        } catch (IllegalArgumentException e) {
            setting.error("is invalid: " + e.getMessage());
            return Optional.empty();
        }
    }

    /// true, false, `auto` or how long INFO waits for the client's hello.
    private static Duration helloWithin(Setting setting) {
        if (setting.isTrue() || setting.isFalse()) {
            return setting.isTrue() ? ALWAYS_FIRST : Duration.ZERO;
        }
        return setting.is("auto", "auto_fallback") ? AUTO : setting.duration().orElse(Duration.ZERO);
    }
}
