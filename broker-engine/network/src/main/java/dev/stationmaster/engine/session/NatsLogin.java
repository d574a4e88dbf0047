package dev.stationmaster.engine.session;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.auth.Authenticator;
import dev.stationmaster.engine.auth.Credentials;
import dev.stationmaster.engine.auth.Verdict;
import dev.stationmaster.engine.protocol.ProtocolError;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// The login of one NATS connection.
///
/// @param isLocalSocket whether it is TCP on loopback; a WebSocket may be a web page's
record NatsLogin(Authenticator authenticator, Credentials shown, boolean isLocalSocket) {
    private static final String SEPARATOR = "::";

    /// How the Memphis SDKs name their connections, and the gateway those of its HTTP clients.
    private static final Pattern SDK_NAME =
            Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}::.*", Pattern.DOTALL);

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
        return isLocalSocket
                && authenticator.localLogin() == setting
                && shown.isEmpty()
                && !SDK_NAME.matcher(shown.name()).matches();
    }

    /// The name in the client's identity, in which `::` marks an SDK. Other clients may call themselves
    /// `Billing::Worker`.
    String identityName(Verdict.Granted user) {
        String name = shown.name();
        boolean isSdk = user.known() == null
                || SDK_NAME.matcher(name).matches()
                || name.substring(name.lastIndexOf(':') + 1).equalsIgnoreCase(user.user());
        return isSdk ? name : name.replaceAll(SEPARATOR + "+", ":");
    }
}
