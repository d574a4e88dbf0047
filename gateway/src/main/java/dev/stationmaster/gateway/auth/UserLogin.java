package dev.stationmaster.gateway.auth;

import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.contract.UserKind;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.User;
import dev.stationmaster.metadata.User.UserType;
import dev.stationmaster.metadata.UserStore;
import java.util.Locale;
import java.util.Optional;

/// Logs users of the console in, and says whose a token is.
public final class UserLogin {

    /// @param user as he was before this login
    public record LoggedIn(User user, String token, String refreshToken) {}

    private final UserStore users;
    private final Passwords passwords;
    private final AdminTokens tokens;
    private final KnownUsers known;

    public UserLogin(UserStore users, Passwords passwords, AdminTokens tokens, KnownUsers known) {
        this.users = users;
        this.passwords = passwords;
        this.tokens = tokens;
        this.known = known;
    }

    /// @param address of the caller
    /// @throws Refusal `UNAUTHORIZED` for a wrong name or password, and for application users; `TOO_OFTEN` after
    ///     several of them
    public LoggedIn login(String address, String username, String password) {
        String name = username.toLowerCase(Locale.ROOT);
        User user = passwords
                .match(address, name, password)
                .filter(found -> found.type() != UserType.APPLICATION)
                .orElseThrow(Refusal::unauthorized);
        try {
            users.recordLogin(name);
        } catch (MetadataException _) {
            // He may have come to see what is wrong with the database.
        }
        return loggedIn(user);
    }

    /// @throws Refusal `UNAUTHORIZED` when the token is bad or its user is gone or has another password
    public LoggedIn refresh(String refreshToken) {
        AdminTokens.Holder holder = tokens.checkRefresh(refreshToken).orElseThrow(Refusal::unauthorized);
        return loggedIn(known.read(holder.name())
                .filter(user -> holds(KnownUser.of(user), holder))
                .orElseThrow(Refusal::unauthorized));
    }

    private LoggedIn loggedIn(User user) {
        return new LoggedIn(user, tokens.access(user), tokens.refresh(user));
    }

    /// Whose a good token is; [#confirm] tells whether it still counts. Never blocks.
    public Optional<AdminTokens.Holder> holderOf(String token) {
        return tokens.checkAccess(token);
    }

    /// A user whom a node has authenticated, as the holder of a token. Never blocks.
    public Optional<AdminTokens.Holder> holderNamed(String name) {
        return known.find(name).map(user -> new AdminTokens.Holder(name, user.stamp()));
    }

    /// What a token's holder may do now. A database that is away locks nobody out who was known, and never root.
    ///
    /// @throws Refusal `UNAUTHORIZED` when he was removed, or has another password
    public Rights confirm(AdminTokens.Holder holder) {
        try {
            return known.findOrLook(holder.name(), user -> holds(user, holder))
                    .orElseThrow(Refusal::unauthorized)
                    .rights();
        } catch (MetadataException e) {
            if (e.isTemporary() && holder.name().equals(Rights.ROOT.user())) {
                return Rights.ROOT;
            }
            throw e;
        }
    }

    private static boolean holds(KnownUser user, AdminTokens.Holder holder) {
        return user.stamp().equals(holder.stamp()) && user.rights().kind() != UserKind.APPLICATION;
    }
}
