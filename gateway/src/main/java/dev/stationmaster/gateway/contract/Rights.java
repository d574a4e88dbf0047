package dev.stationmaster.gateway.contract;

import org.jspecify.annotations.Nullable;

/// `GET /api/console/me`: who is calling, and what he may do.
///
/// @param role null for who may do everything with every station
public record Rights(String user, UserKind kind, @Nullable Role role) {
    public static final Rights ROOT = new Rights("root", UserKind.ROOT, null);

    public boolean mayRead(String station) {
        return role == null || role.mayRead(station);
    }

    public boolean mayWrite(String name) {
        return role == null || role.mayWrite(name);
    }

    public boolean readsAll() {
        return role == null || role.readsAll();
    }

    public boolean writesAll() {
        return role == null || role.writesAll();
    }

    /// False for who may only look.
    public boolean writesSome() {
        return role == null
                || (!role.allowWrite().isEmpty() && !role.denyWrite().contains("*"));
    }

    /// Whether he may see and change what is the whole cluster's: nodes, users, notifications, settings.
    public boolean manages() {
        return role == null && kind != UserKind.APPLICATION;
    }
}
