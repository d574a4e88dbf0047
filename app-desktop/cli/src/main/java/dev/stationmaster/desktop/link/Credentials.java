package dev.stationmaster.desktop.link;

import dev.stationmaster.engine.contract.TlsFiles;
import java.net.URI;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/// Where a cluster's management API is and who asks.
///
/// @param tls counts where the address begins with `https`
public record Credentials(URI api, String user, String password, TlsFiles tls) {

    /// With the JDK's authorities and no certificate.
    public Credentials(URI api, String user, String password) {
        this(api, user, password, TlsFiles.NONE);
    }

    /// For the gateway and the brokers alike; empty for a cluster without TLS.
    Optional<SSLContext> context() {
        try {
            return "https".equals(api.getScheme()) ? Optional.of(tls.clientContext()) : Optional.empty();
        } catch (IllegalArgumentException unusable) {
            throw LinkException.refused("SM-TLS", String.valueOf(unusable.getMessage()));
        }
    }

    /// Without the password.
    @Override
    public String toString() {
        return user + " at " + api;
    }
}
