package dev.stationmaster.gateway.contract;

import org.jspecify.annotations.Nullable;

/// Body of `POST /api/console/users`.
///
/// @param kind `application`, which null means too, or `management`
/// @param password 8 to 256 bytes; null to have one made
/// @param role null for who may do everything with every station
public record UserRequest(
        @Nullable String name,
        @Nullable UserKind kind,
        @Nullable String password,
        @Nullable Role role,
        @Nullable String description) {
    /// Body of `POST /api/console/users/{name}/password`.
    ///
    /// @param password null to have one made
    public record Password(@Nullable String password) {}

    /// @param password the one that was made, told this once; null where the caller gave it
    public record Done(String name, @Nullable String password) {}
}
