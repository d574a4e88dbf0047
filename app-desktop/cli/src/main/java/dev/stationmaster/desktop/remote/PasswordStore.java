package dev.stationmaster.desktop.remote;

import java.util.Optional;
/// Stores passwords by account. Calls may block, and are made off the FX thread.

public interface PasswordStore {
    boolean isAvailable();

    Optional<String> read(String account);

    /// Returns whether the password was stored.
    boolean tryWrite(String account, String password);

    void delete(String account);
}
