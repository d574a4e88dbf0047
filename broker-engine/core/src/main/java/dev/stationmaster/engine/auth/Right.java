package dev.stationmaster.engine.auth;

import dev.stationmaster.engine.meta.UserRef;
import dev.stationmaster.metadata.NamePatterns;
import java.util.List;

/// What a role allows or denies. Writing includes publishing, and neither includes reading.
public enum Right {
    READ,
    WRITE,
    PUBLISH;

    List<String> allowed(UserRef user) {
        return switch (this) {
            case READ -> user.allowRead();
            case WRITE -> user.allowWrite();
            case PUBLISH -> NamePatterns.toPublish(user.allowWrite());
        };
    }

    List<String> denied(UserRef user) {
        return this == READ ? user.denyRead() : user.denyWrite();
    }
}
