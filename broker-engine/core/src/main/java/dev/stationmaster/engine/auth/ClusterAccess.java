package dev.stationmaster.engine.auth;

import dev.stationmaster.engine.NodeConfig.Access;
import dev.stationmaster.engine.contract.FeedSubscription;
import dev.stationmaster.engine.contract.FeedTicket;
import dev.stationmaster.engine.meta.UserRef;
import dev.stationmaster.metadata.PasswordCheck;
import dev.stationmaster.metadata.PasswordHash;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Who may connect to a node of a cluster. Clients show user and password; where a connection token is set they may
/// show that instead, and name any user. The product's own connections always use their user and password.
///
/// SDKs send `user` as `name$<account>`, account 1 being ours, and their CONNECT name as `<uuid>::<name>`; that
/// second name must be a user too. A name that does not exist as typed is looked up in lower case. Only users of type
/// `root` and `application` may connect.
/// Management users connect with a [FeedTicket], for the feed only. Every refusal looks the same to the client.
public final class ClusterAccess implements Authenticator {
    private static final String ACCOUNT = "$1";
    private static final String SEPARATOR = "::";

    private final Access access;
    private final Users users;
    private final LocalLogin localLogin;
    private final PasswordCheck passwords;
    private final Function<UserRef, Permissions> roles;

    /// Compared as a password is, so that it is as slow to guess; `""` without a token.
    private final String tokenHash;

    public ClusterAccess(Access access, Users users, PasswordCheck passwords, Function<UserRef, Permissions> roles) {
        this(access, users, passwords, roles, LocalLogin.OFF);
    }

    public ClusterAccess(
            Access access,
            Users users,
            PasswordCheck passwords,
            Function<UserRef, Permissions> roles,
            LocalLogin localLogin) {
        this.localLogin = localLogin;
        this.roles = roles;
        this.access = access;
        this.users = users;
        this.passwords = passwords;
        this.tokenHash = access.token().isEmpty() ? "" : PasswordHash.of(access.token());
    }

    @Override
    public boolean required() {
        return true;
    }

    @Override
    public void authenticate(Credentials shown, Consumer<Verdict> done) {
        if (!access.internalUser().isEmpty() && shown.user().equals(access.internalUser())) {
            done.accept(
                    PasswordCheck.same(access.internalPassword(), shown.password())
                            ? new Verdict.Granted(shown.user(), Permissions.ALL, true)
                            : new Verdict.Denied(
                                    "wrong password for the internal user", LoginFailure.WRONG_PASSWORD, shown.user()));
        } else if (!access.internalUser().isEmpty() && shown.user().equals(FeedTicket.LOGIN)) {
            done.accept(byFeedTicket(shown));
        } else if (tokenHash.isEmpty() || shown.token().isEmpty()) {
            byPassword(shown, done);
        } else {
            byToken(shown, done);
        }
    }

    @Override
    public LocalLogin localLogin() {
        return localLogin;
    }

    @Override
    public Verdict impersonate(String name) {
        UserRef user = find(name);
        return user != null && mayConnect(user) ? granted(user) : deniedUser(name, user);
    }

    @Override
    public boolean stillGrants(Verdict.Granted granted) {
        if (granted.internal()) {
            return true;
        }
        UserRef user = users.user(granted.user());
        // With another password or another role he has to connect again.
        return user != null && user.equals(granted.known());
    }

    private Verdict byFeedTicket(Credentials shown) {
        // An SDK's connection name would mark its producers and consumers as connected.
        if (shown.name().contains(SEPARATOR)) {
            return new Verdict.Denied("a feed connection's name must not contain '" + SEPARATOR + "'");
        }
        UserRef user = FeedTicket.verify(
                        access.internalPassword(),
                        shown.password(),
                        name -> Optional.ofNullable(users.user(name)).map(UserRef::passwordHash),
                        Instant.now())
                .map(users::user)
                .orElse(null);
        if (user == null) {
            return new Verdict.Denied("the feed ticket is invalid or has expired");
        }
        String prefix = FeedSubscription.prefix(user.name(), UUID.randomUUID().toString());
        SubjectSpace space = new SubjectSpace(SubjectSpace.ALONE.account(), prefix, List.of(), List.of());
        return new Verdict.Granted(user.name(), FeedPermissions.INSTANCE, false, space, user);
    }

    private void byPassword(Credentials shown, Consumer<Verdict> done) {
        UserRef user = find(shown.user());
        if (user == null || !mayConnect(user) || user.passwordHash().isEmpty()) {
            done.accept(deniedUser(shown.user(), user));
            return;
        }
        if (shown.hasSdkName() && !isNamedUserAllowed(shown.name())) {
            done.accept(new Verdict.Denied(
                    "connection name '" + shown.name() + "' does not identify a user that is allowed to connect",
                    LoginFailure.UNKNOWN_USER,
                    ""));
            return;
        }
        passwords.check(
                new PasswordCheck.Caller(shown.address(), user.name()),
                user.passwordHash(),
                shown.password(),
                right -> done.accept(
                        right
                                ? granted(user)
                                : new Verdict.Denied(
                                        "wrong password for user '" + user.name() + "'",
                                        LoginFailure.WRONG_PASSWORD,
                                        user.name())));
    }

    private void byToken(Credentials shown, Consumer<Verdict> done) {
        String name = shown.name();
        String named;
        String token = shown.token();
        if (name.contains(SEPARATOR) && (!token.contains(SEPARATOR) || find(nameBehindSeparator(name)) != null)) {
            named = nameBehindSeparator(name);
        } else {
            int end = token.indexOf(SEPARATOR);
            named = end < 0 ? "" : token.substring(0, end);
            token = end < 0 ? token : token.substring(end + SEPARATOR.length());
        }
        UserRef user = find(named);
        if (user == null || !mayConnect(user)) {
            done.accept(deniedUser(named, user));
            return;
        }
        passwords.check(
                new PasswordCheck.Caller(shown.address(), user.name()),
                tokenHash,
                token,
                right -> done.accept(
                        right
                                ? granted(user)
                                : new Verdict.Denied("wrong token", LoginFailure.WRONG_TOKEN, user.name())));
    }

    private static Verdict deniedUser(String name, @Nullable UserRef user) {
        String reason = "user '" + name + "' does not exist or is not allowed to connect to the broker";
        if (user != null) {
            return new Verdict.Denied(reason, LoginFailure.USER_NOT_ALLOWED, user.name());
        }
        return new Verdict.Denied(reason, name.isEmpty() ? LoginFailure.NO_CREDENTIALS : LoginFailure.UNKNOWN_USER, "");
    }

    private Verdict granted(UserRef user) {
        return new Verdict.Granted(user, roles.apply(user));
    }

    private boolean isNamedUserAllowed(String name) {
        UserRef user = find(nameBehindSeparator(name));
        return user != null && mayConnect(user);
    }

    /// Lower-cased; `""` when there is more than one separator.
    private static String nameBehindSeparator(String name) {
        int start = name.indexOf(SEPARATOR);
        String named = name.substring(start + SEPARATOR.length());
        return named.contains(SEPARATOR) ? "" : named.toLowerCase(Locale.ROOT);
    }

    private @Nullable UserRef find(String name) {
        UserRef exact = findAsTyped(name);
        return exact != null ? exact : findAsTyped(name.toLowerCase(Locale.ROOT));
    }

    private @Nullable UserRef findAsTyped(String name) {
        if (name.isEmpty()) {
            return null;
        }
        UserRef exact = users.user(name);
        if (exact != null) {
            return exact;
        }
        return name.endsWith(ACCOUNT)
                ? users.user(name.substring(0, name.length() - ACCOUNT.length()))
                : users.user(name + ACCOUNT);
    }

    private static boolean mayConnect(UserRef user) {
        return user.type().equals("root") || user.type().equals("application");
    }
}
