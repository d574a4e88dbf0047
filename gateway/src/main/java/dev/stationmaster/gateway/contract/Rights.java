package dev.stationmaster.gateway.contract;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// `GET /api/console/me`: who is calling, and what he may do.
///
/// @param role null for who may do everything with every station
public record Rights(String user, UserKind kind, @Nullable Role role) {
    public static final Rights ROOT = new Rights("root", UserKind.ROOT, null);

    public boolean mayRead(String station) {
        return role == null || role.mayRead(station);
    }

    /// The stations of the list that the user may read.
    public List<String> readable(List<String> stations) {
        return stations.stream().filter(this::mayRead).toList();
    }

    /// An event without a station may name several in its text, so it requires read permission on all.
    public boolean maySee(EventView event) {
        String station = event.about().station();
        return event.kind() == EventKind.NODE_DOWN
                || event.kind() == EventKind.NODE_UP
                || event.kind() == EventKind.NODE_REMOVED
                || event.kind() == EventKind.UNWATCHED
                || mayRead(station == null ? "" : station);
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
