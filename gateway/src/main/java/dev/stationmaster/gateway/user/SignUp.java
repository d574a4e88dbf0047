package dev.stationmaster.gateway.user;

import dev.stationmaster.gateway.contract.UserKind;
import dev.stationmaster.gateway.contract.UserRequest;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.PasswordHash;
import dev.stationmaster.metadata.PasswordRule;
import dev.stationmaster.metadata.User;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/// Creates the first management user of a new cluster, without a login. Thread-safe.
///
/// Sign-up is open only on the loopback address and while root has the default password, so it grants nothing that the
/// caller could not get by logging in as root.
public final class SignUp {
    private static final Pattern EMAIL = Pattern.compile("[a-z0-9._%+-]+@[a-z0-9_.-]+\\.[a-z]{2,}");
    private static final int NAME_LENGTH_MAX = 60;

    private record CheckedHash(String hash, boolean isDefault) {}

    private final UserAdmin admin;
    /// Unauthenticated callers must not cost a bcrypt check each. Guarded by this.
    private CheckedHash checked = new CheckedHash("", false);

    /// Once root has logged in, unauthenticated callers cause no more queries.
    private volatile boolean hasBeenUsed;

    public SignUp(UserAdmin admin) {
        this.admin = admin;
    }

    /// False while the database is unavailable.
    public boolean isOpen() {
        try {
            List<User> users = !hasBeenUsed && admin.isLoopback() ? admin.all() : List.of();
            if (users.stream().anyMatch(user -> user.type() == User.UserType.ROOT && user.alreadyLoggedIn())) {
                hasBeenUsed = true;
            }
            return users.size() == 1 && !hasBeenUsed && hasDefaultPassword(users.getFirst());
        } catch (MetadataException _) {
            return false;
        }
    }

    private synchronized boolean hasDefaultPassword(User root) {
        if (!checked.hash().equals(root.passwordHash())) {
            checked = new CheckedHash(
                    root.passwordHash(), PasswordHash.matches(PasswordRule.DEFAULT, root.passwordHash()));
        }
        return checked.isDefault();
    }

    static boolean isValidName(String name) {
        return name.length() <= NAME_LENGTH_MAX && EMAIL.matcher(name).matches();
    }

    /// @throws Refusal `REFUSED` if sign-up is closed or a value is invalid
    public synchronized void createUser(String email, String password, String fullName) throws InterruptedException {
        if (!isOpen()) {
            throw UserAdmin.refused("Sign-up is closed; ask an administrator to create your user");
        }
        String name = email.toLowerCase(Locale.ROOT);
        if (!isValidName(name)) {
            throw UserAdmin.refused("Invalid username \"" + name + "\" (expected: an email address of at most "
                    + NAME_LENGTH_MAX + " characters)");
        }
        admin.create(
                name,
                new UserRequest(name, UserKind.MANAGEMENT, password, null, null),
                new User.Profile(fullName.toLowerCase(Locale.ROOT), "", "", "", ""));
    }
}
