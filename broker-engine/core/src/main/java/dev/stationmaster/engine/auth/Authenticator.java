package dev.stationmaster.engine.auth;

import java.util.Optional;
import java.util.function.Consumer;

/// Decides who may connect. Thread-safe; no call blocks.
public interface Authenticator {
    /// Whether programs on this machine may connect without credentials of their own.
    enum LocalLogin {
        ON,
        OFF,
        /// This kind of broker has no such setting.
        UNSUPPORTED
    }

    default LocalLogin localLogin() {
        return LocalLogin.UNSUPPORTED;
    }

    /// Whether credentials are needed at all: what INFO says as `auth_required`.
    boolean required();

    /// Whether clients may log in by signing something: INFO then has a nonce.
    default boolean challenges() {
        return false;
    }

    /// The user that a client acts as until it sends CONNECT, where credentials are optional.
    default Optional<Verdict.Granted> guest() {
        return Optional.empty();
    }

    /// Decides, and calls `done` once: on the caller's thread when the answer is known at once, else on another.
    void authenticate(Credentials credentials, Consumer<Verdict> done);

    /// Admits a user that the node's own configuration names, without credentials.
    default Verdict impersonate(String user) {
        return new Verdict.Denied("user '" + user + "' needs a password", LoginFailure.NO_CREDENTIALS, "");
    }

    /// Whether a connection that was let in so may go on: its user may have been removed or restricted since.
    default boolean stillGrants(Verdict.Granted granted) {
        return true;
    }

    /// Lets everybody in.
    static Authenticator open() {
        return new Authenticator() {
            @Override
            public boolean required() {
                return false;
            }

            @Override
            public void authenticate(Credentials credentials, Consumer<Verdict> done) {
                done.accept(new Verdict.Granted("", Permissions.ALL, false));
            }
        };
    }
}
