package dev.stationmaster.engine.auth;

import dev.stationmaster.engine.meta.UserRef;
import java.util.List;

/// What a role allows or denies. Neither includes the other.
public enum Right {
    READ,
    WRITE;

    List<String> allowed(UserRef user) {
        return this == READ ? user.allowRead() : user.allowWrite();
    }

    List<String> denied(UserRef user) {
        return this == READ ? user.denyRead() : user.denyWrite();
    }
}
