package dev.stationmaster.desktop.cluster;

import java.util.ArrayList;
import java.util.List;

/// What was asked of TLS; `""` stands for what was not said. The cluster keeps it in `tls.json`.
///
/// @param mode `on`; `mutual`: clients must show a certificate; `off`; or [#SOME]
/// @param certificate file of the listeners, instead of one that the cluster makes
/// @param authorities file of those who vouch for clients, besides the cluster's own
public record TlsChoice(String mode, String certificate, String key, String authorities) {
    /// On, and mutual if it was so.
    public static final String SOME = "true";

    public static final TlsChoice UNSAID = new TlsChoice("", "", "", "");

    public TlsChoice {
        if (!List.of("", SOME, "on", "mutual", "off").contains(mode)) {
            throw ClusterException.wrongUsage("--tls must be on, mutual or off, got '" + mode + "'");
        }
        if (certificate.isEmpty() != key.isEmpty()) {
            throw ClusterException.wrongUsage("--tls-cert and --tls-key must be used together");
        }
        if (mode.equals("off") && !certificate.isEmpty()) {
            throw ClusterException.wrongUsage("--tls-cert requires --tls=on or --tls=mutual");
        }
        if (List.of("on", "off").contains(mode) && !authorities.isEmpty()) {
            throw ClusterException.wrongUsage(
                    "--tls-ca verifies client certificates and requires --tls=mutual, got --tls=" + mode);
        }
    }

    /// What holds when this is asked of a cluster that has kept the other: nothing gets weaker unless it is said.
    TlsChoice over(TlsChoice kept) {
        if (equals(UNSAID)) {
            return kept;
        }
        if (mode.equals("off")) {
            return UNSAID;
        }
        TlsChoice shown = certificate.isEmpty() ? kept : this;
        return isMutual() || !authorities.isEmpty() || (kept.isMutual() && !mode.equals("on"))
                ? new TlsChoice(
                        "mutual", shown.certificate, shown.key, authorities.isEmpty() ? kept.authorities : authorities)
                : new TlsChoice("on", shown.certificate, shown.key, "");
    }

    boolean isMutual() {
        return mode.equals("mutual");
    }

    /// As `up` takes it.
    List<String> words() {
        List<String> words = new ArrayList<>();
        if (!mode.isEmpty()) {
            words.add("--tls=" + mode);
        }
        if (!certificate.isEmpty()) {
            words.addAll(List.of("--tls-cert", certificate, "--tls-key", key));
        }
        if (!authorities.isEmpty()) {
            words.addAll(List.of("--tls-ca", authorities));
        }
        return words;
    }
}
