package dev.stationmaster.engine.session;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.auth.Authenticator;
import dev.stationmaster.engine.auth.Credentials;
import dev.stationmaster.engine.auth.Verdict;
import dev.stationmaster.engine.protocol.ProtocolError;
import java.util.function.Consumer;

/// The login of one NATS connection.
///
/// @param isLocalSocket whether it is TCP on loopback; a WebSocket may be a web page's
record NatsLogin(Authenticator authenticator, Credentials shown, boolean isLocalSocket) {
    private static final String SEPARATOR = "::";

    /// Calls `done` once, on any thread.
    void check(Consumer<Verdict> done) {
        if (isLocalProgramWith(Authenticator.LocalLogin.ON)) {
            done.accept(authenticator.impersonate(NodeConfig.Protocols.LOCAL_USER));
        } else {
            authenticator.authenticate(shown, done);
        }
    }

    /// Clients recognize it by its beginning.
    String refusal() {
        return ProtocolError.AUTHORIZATION.text()
                + (isLocalProgramWith(Authenticator.LocalLogin.OFF)
                        ? ": no credentials; pass a user and a password, or start the broker with --local-login"
                        : "");
    }

    private boolean isLocalProgramWith(Authenticator.LocalLogin setting) {
        return isLocalSocket && authenticator.localLogin() == setting && shown.isEmpty() && !shown.hasSdkName();
    }

    /// The name in the client's identity, in which `::` before a user's name marks an SDK. Other clients may
    /// call themselves `Billing::Worker`.
    String identityName(Verdict.Granted user) {
        String name = shown.name();
        int separator = name.indexOf(SEPARATOR);
        if (separator < 0) {
            return name;
        }
        boolean isSdk = user.known() == null
                || shown.hasSdkName()
                || authenticator.impersonate(name.substring(separator + SEPARATOR.length())) instanceof Verdict.Granted;
        return isSdk ? name : name.replaceAll(SEPARATOR + "+", ":");
    }
}
