package dev.stationmaster.gateway.user;

import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.SupervisorClient;
import dev.stationmaster.gateway.contract.Role;
import dev.stationmaster.gateway.contract.UserKind;
import dev.stationmaster.gateway.contract.UserRequest;
import dev.stationmaster.metadata.NamePatterns;
import dev.stationmaster.metadata.PasswordHash;
import dev.stationmaster.metadata.PasswordRule;
import dev.stationmaster.metadata.Permissions;
import dev.stationmaster.metadata.TopicPattern;
import dev.stationmaster.metadata.User;
import dev.stationmaster.metadata.UserStore;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes, changes and removes users. Each call returns when the change counts everywhere, so a client can log in at
/// once. Whether the caller may is decided before. Thread-safe.
public final class UserAdmin {
    private static final Logger log = LoggerFactory.getLogger(UserAdmin.class);
    private static final Pattern NAME = Pattern.compile("(?!\\.+$)[a-z0-9_.@-]{1,60}");
    /// The names of exchanges can have a colon, but a name must not be mistaken for another kind of pattern.
    private static final Pattern STATIONS = Pattern.compile("(?!publish:|topic:)(\\$srv\\.)?[a-z0-9_.:*-]{1,120}");

    public static final int PATTERNS_MAX = 200;
    private static final int AVATARS = 8;

    private final UserStore users;
    private final UserNews news;
    private final SupervisorClient supervisor;
    private final String host;

    /// @param host address that the cluster listens on
    public UserAdmin(UserStore users, UserNews news, SupervisorClient supervisor, String host) {
        this.users = users;
        this.news = news;
        this.supervisor = supervisor;
        this.host = host;
    }

    /// By name, without those of the product's own.
    public List<User> all() {
        return users.all().stream().filter(user -> !user.name().startsWith("$")).toList();
    }

    /// @throws Refusal `UNKNOWN`
    public User get(String name) {
        return users.byName(name.toLowerCase(Locale.ROOT)).orElseThrow(() -> unknown(name));
    }

    /// @param profile what is told of him, with who makes him as its owner
    public UserRequest.Done add(UserRequest request, User.Profile profile) throws InterruptedException {
        return create(validName(request), request, profile);
    }

    /// The user that [#add] or a [SignUp] would store, without a password.
    public static User validate(UserRequest request, User.Profile profile) {
        String name = Objects.requireNonNullElse(request.name(), "").toLowerCase(Locale.ROOT);
        boolean isSignUpName = request.kind() == UserKind.MANAGEMENT && SignUp.isValidName(name);
        return validate(isSignUpName ? name : validName(request), request, profile);
    }

    private static String validName(UserRequest request) {
        String name = Objects.requireNonNullElse(request.name(), "").toLowerCase(Locale.ROOT);
        if (!NAME.matcher(name).matches()) {
            throw refused(
                    "Invalid username \"" + name + "\" (expected: 1 to 60 characters from a-z, 0-9, _ . @ and -)");
        }
        return name;
    }

    private static User validate(String name, UserRequest request, User.Profile profile) {
        UserKind kind = Objects.requireNonNullElse(request.kind(), UserKind.APPLICATION);
        if (kind == UserKind.ROOT) {
            throw refused("Cannot create a user of kind root (expected: application or management)");
        }
        checkLength("The full name", profile.fullName(), 30);
        checkLength("The team", profile.team(), 20);
        checkLength("The position", profile.position(), 30);
        checkLength("The description", profile.description(), 100);
        Optional<Permissions> permissions = Optional.ofNullable(request.role()).map(UserAdmin::permissions);
        return User.create(name, User.UserType.valueOf(kind.name()), "")
                .withProfile(profile)
                .withPermissions(permissions);
    }

    /// @param name validated and in lower case
    UserRequest.Done create(String name, UserRequest request, User.Profile profile) throws InterruptedException {
        User valid = validate(name, request, profile);
        String password = givenOrMade(request.password(), Boolean.TRUE.equals(request.allowShortPassword()));
        User user = User.create(name, valid.type(), PasswordHash.of(password));
        if (users.create(user.withProfile(profile).withPermissions(valid.permissions()))
                .isEmpty()) {
            throw new Refusal(Refusal.Kind.EXISTS, "SM-USER-EXISTS", "User " + name + " already exists");
        }
        news.spread(name);
        return new UserRequest.Done(name, request.password() == null ? password : null);
    }

    /// Stores users as they are given, with their password hashes. Those that exist are left unchanged.
    public void restore(List<User> restored) throws InterruptedException {
        restored.forEach(users::create);
        if (!restored.isEmpty()) {
            news.spread(restored.getLast().name());
        }
    }

    /// Stores a hash as it is given.
    public void setPasswordHash(String name, String hash) throws InterruptedException {
        if (!users.setPasswordHash(name, hash)) {
            throw unknown(name);
        }
        news.spread(name);
    }

    public User setAvatar(String name, int avatarId) {
        if (avatarId < 1 || avatarId > AVATARS) {
            throw refused("avatar_id must be between 1 and " + AVATARS + ", but is " + avatarId);
        }
        users.setAvatar(name, avatarId);
        return get(name);
    }

    public void skipGetStarted(String name) {
        users.setSkipGetStarted(name, true);
    }

    /// @param role empty lets him do everything with every station
    public void setRole(String name, Optional<Role> role) throws InterruptedException {
        User user = get(name);
        if (user.type() == User.UserType.ROOT) {
            throw refused("The root user always has full access and cannot be assigned a role");
        }
        if (!users.setPermissions(user.name(), role.map(UserAdmin::permissions))) {
            throw unknown(name);
        }
        news.spread(user.name());
    }

    public UserRequest.Done setPassword(String name, UserRequest.Password wish) throws InterruptedException {
        User user = get(name);
        boolean isDefault = user.type() == User.UserType.ROOT && PasswordRule.DEFAULT.equals(wish.password());
        if (isDefault && !isLoopback()) {
            throw refused(
                    "The default password is not allowed on " + host + "; it can be used only on the loopback address");
        }
        boolean allowsShort = Boolean.TRUE.equals(wish.allowShortPassword());
        if (allowsShort && user.type() == User.UserType.ROOT) {
            throw refused("A short password cannot be allowed for the root user");
        }
        String password = isDefault ? PasswordRule.DEFAULT : givenOrMade(wish.password(), allowsShort);
        store(user, password);
        news.spread(user.name());
        return new UserRequest.Done(user.name(), wish.password() == null ? password : null);
    }

    /// One at a time, so that metadata and data directory end with the same.
    private synchronized void store(User user, String password) {
        if (user.type() == User.UserType.ROOT) {
            try {
                supervisor.maybeSetRootPassword(password);
            } catch (Refusal e) {
                log.warn("Failed to save the new root password in the data directory: {}", e.text());
            }
        }
        if (!users.setPasswordHash(user.name(), PasswordHash.of(password))) {
            throw unknown(user.name());
        }
    }

    /// @param by who asks
    public void remove(String name, String by) throws InterruptedException {
        User user = get(name);
        if (user.type() == User.UserType.ROOT) {
            throw refused("The root user cannot be deleted");
        }
        if (user.name().equals(by)) {
            throw refused("You cannot delete your own user (" + by + ")");
        }
        if (!users.remove(user.name())) {
            throw unknown(name);
        }
        news.spread(user.name());
    }

    boolean isLoopback() {
        try {
            return InetAddress.getByName(host).isLoopbackAddress();
        } catch (UnknownHostException _) {
            return false;
        }
    }

    private static String givenOrMade(@Nullable String given, boolean allowsShort) {
        if (given == null) {
            return PasswordRule.make();
        }
        PasswordRule.fault(given, allowsShort).ifPresent(fault -> {
            boolean isOnlyShort = PasswordRule.fault(given, true).isEmpty();
            throw refused(fault
                    + (isOnlyShort ? "; except for root, an administrator can allow it (--allow-short-password)" : ""));
        });
        return given;
    }

    public static boolean isValidPattern(String pattern) {
        return STATIONS.matcher(pattern).matches();
    }

    /// @throws Refusal if a pattern is invalid
    static Permissions permissions(Role role) {
        for (List<String> patterns : List.of(role.allowRead(), role.allowWrite(), role.denyRead(), role.denyWrite())) {
            if (patterns.size() > PATTERNS_MAX) {
                throw refused(
                        "A permission list of " + patterns.size() + " patterns exceeds the limit of " + PATTERNS_MAX);
            }
        }
        Stream.of(role.allowRead(), NamePatterns.toPublish(role.allowWrite()), role.denyRead(), role.denyWrite())
                .flatMap(List::stream)
                .forEach(UserAdmin::checkPattern);
        return new Permissions(role.allowRead(), role.allowWrite(), role.denyRead(), role.denyWrite());
    }

    private static void checkPattern(String pattern) {
        if (pattern.startsWith(NamePatterns.PUBLISH_ONLY)) {
            throw refused("Invalid pattern \"" + pattern
                    + "\": publish: can only precede a name that is allowed for writing; a topic needs no prefix");
        } else if (TopicPattern.isTopic(pattern)) {
            TopicPattern.problem(pattern).ifPresent(problem -> {
                throw refused("Invalid topic pattern \"" + pattern + "\": " + problem);
            });
        } else if (!isValidPattern(pattern)) {
            throw refused(
                    "Invalid pattern \"" + pattern + "\" (expected: 1 to 120 characters from a-z, 0-9, _ . : - and *,"
                            + " optionally prefixed with $srv.; or a topic filter such as devices/%u/#)");
        }
    }

    private static void checkLength(String what, String text, int lengthMax) {
        if (text.length() > lengthMax) {
            throw refused(what + " has " + text.length() + " characters (expected: at most " + lengthMax + ")");
        }
    }

    static Refusal refused(String text) {
        return new Refusal(Refusal.Kind.REFUSED, "SM-USER-REFUSED", text);
    }

    private static Refusal unknown(String name) {
        return new Refusal(Refusal.Kind.UNKNOWN, "SM-USER-UNKNOWN", "User " + name + " does not exist");
    }
}
