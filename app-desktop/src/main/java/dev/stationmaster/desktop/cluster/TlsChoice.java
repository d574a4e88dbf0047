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
            throw ClusterException.wrongUsage("--tls=" + mode + " (expected: on, mutual or off)");
        }
        if (certificate.isEmpty() != key.isEmpty()) {
            throw ClusterException.wrongUsage("only one of --tls-cert and --tls-key is given (expected: both or none)");
        }
        if (mode.equals("off") && !certificate.isEmpty()) {
            throw ClusterException.wrongUsage("--tls=off with --tls-cert (expected: on or mutual)");
        }
        if (List.of("on", "off").contains(mode) && !authorities.isEmpty()) {
            throw ClusterException.wrongUsage(
                    "--tls=" + mode + " with --tls-ca, which is for the certificates of clients (expected: mutual)");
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
