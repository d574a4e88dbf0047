package dev.stationmaster.gateway.auth;

import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.contract.Role;
import dev.stationmaster.gateway.contract.UserKind;
import dev.stationmaster.metadata.User;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/// What decides on a user's calls. When it is another, what he has open ends. Immutable.
///
/// @param stamp another with each password, also where the same is set again or the name is given anew; nothing of
///     the password can be learnt from it
public record KnownUser(Rights rights, String stamp) {
    public static KnownUser of(User user) {
        Role role = user.permissions()
                .filter(_ -> user.type() != User.UserType.ROOT)
                .map(some -> new Role(some.allowRead(), some.allowWrite(), some.denyRead(), some.denyWrite()))
                .orElse(null);
        byte[] salted = user.passwordHash().getBytes(StandardCharsets.UTF_8);
        return new KnownUser(
                new Rights(user.name(), UserKind.valueOf(user.type().name()), role),
                UUID.nameUUIDFromBytes(salted).toString());
    }
}
