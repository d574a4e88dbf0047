package dev.stationmaster.desktop.link;

import dev.stationmaster.gateway.contract.Rights;
/// The outcome of a [RemoteLogin].

public sealed interface LoginResult {
    record Accepted(Rights rights) implements LoginResult {}

    record Untrusted(ServerCertificate certificate) implements LoginResult {}

    /// The major or minor version differs.
    record OtherVersion(String cluster, String console) implements LoginResult {}

    /// @param detail the status or the underlying error; may be empty
    record Failed(Reason reason, String detail) implements LoginResult {}

    /// Why a login failed.
    enum Reason {
        UNKNOWN_HOST,
        REFUSED,
        TIMEOUT,
        NO_TLS,
        TLS_REQUIRED,
        TLS_HANDSHAKE,
        TLS_FILES,
        NOT_A_GATEWAY,
        PASSWORD,
        THROTTLED,
        OTHER
    }
}
