package dev.stationmaster.engine.meta;

import dev.stationmaster.metadata.NamePatterns;
import java.util.List;

/// A user as the data path knows it: a copy from the metadata with a version. Immutable.
///
/// @param type `root`, `application` or `management`
/// @param passwordHash bcrypt
/// @param restricted false: may do everything, and the lists say nothing
/// @param allowRead station patterns (`*` is any run of characters) this user may consume from
/// @param allowWrite station patterns this user may produce to and create
/// @param denyRead wins over `allowRead`
/// @param denyWrite wins over `allowWrite`
public record UserRef(
        String name,
        String type,
        String passwordHash,
        boolean restricted,
        List<String> allowRead,
        List<String> allowWrite,
        List<String> denyRead,
        List<String> denyWrite) {
    public UserRef {
        allowRead = List.copyOf(allowRead);
        allowWrite = List.copyOf(allowWrite);
        denyRead = List.copyOf(denyRead);
        denyWrite = List.copyOf(denyWrite);
    }

    /// @param station external name
    public boolean mayRead(String station) {
        return !restricted || (NamePatterns.matchAny(allowRead, station) && !NamePatterns.matchAny(denyRead, station));
    }

    /// @param station external name
    public boolean mayWrite(String station) {
        return !restricted
                || (NamePatterns.matchAny(allowWrite, station) && !NamePatterns.matchAny(denyWrite, station));
    }

    /// @param station external name
    public boolean mayPublish(String station) {
        return !restricted
                || (NamePatterns.matchAnyToPublish(allowWrite, station) && !NamePatterns.matchAny(denyWrite, station));
    }
}
