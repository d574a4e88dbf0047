package dev.stationmaster.engine.config;

import dev.stationmaster.engine.NodeConfig.Rights;
import dev.stationmaster.engine.NodeConfig.StaticUser;
import dev.stationmaster.engine.auth.NKey;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/// Collects the users of all `users` lists. A user is `{user, password, permissions}` or `{nkey, permissions}`.
final class UserSection {
    private static final Pattern BCRYPT = Pattern.compile("\\$2[abxy]\\$\\d\\d\\$[./A-Za-z0-9]{53}");

    private final String noAuthUser;
    private final List<StaticUser> users = new ArrayList<>();
    private final Set<String> identities = new HashSet<>();

    /// @param noAuthUser needs no password; `""` for none
    UserSection(String noAuthUser) {
        this.noAuthUser = noAuthUser;
    }

    /// A password or token, in plain text or as a bcrypt hash; `""` if absent.
    static String secret(Setting setting) {
        String secret = setting.text();
        if (secret.startsWith("$2") && !BCRYPT.matcher(secret).matches()) {
            setting.error("starts with $2 but is not a valid bcrypt hash of 60 characters");
        }
        return secret;
    }

    /// The name or public key that identifies the user.
    static String identity(StaticUser user) {
        return user.nkey().isEmpty() ? user.name() : user.nkey();
    }

    List<StaticUser> all() {
        return users;
    }

    /// Adds the users of a list and returns them.
    ///
    /// @param defaults for users without permissions
    List<StaticUser> readList(Setting list, Rights defaults) {
        List<StaticUser> added = new ArrayList<>();
        for (Setting element : list.list()) {
            Section section = element.strictSection();
            section.reject("allowed_connection_types", "connection_types", "clients", "proxy_required");
            Setting name = section.get("user", "username");
            Setting password = section.get("password", "pass");
            Setting nkey = section.get("nkey");
            Rights rights = PermissionSection.read(section.get("permissions", "permission", "authorization"), defaults);
            if (nkey.text().isEmpty()) {
                added.add(addWithPassword(name, password, rights));
            } else if (name.text().isEmpty() && password.text().isEmpty()) {
                added.add(addWithKey(nkey, rights));
            } else {
                nkey.error("cannot be combined with 'user' or 'password'");
            }
        }
        return added;
    }

    StaticUser addWithPassword(Setting name, Setting password, Rights rights) {
        StaticUser user = new StaticUser(name.text(), secret(password), "", rights);
        if (user.name().isEmpty()) {
            name.error("is required");
        } else if (user.password().isEmpty() && !user.name().equals(noAuthUser)) {
            password.warn("is not set, so anyone can log in as '" + user.name() + "'");
        }
        return add(user, name);
    }

    private StaticUser addWithKey(Setting nkey, Rights rights) {
        if (NKey.parse(nkey.text(), NKey.Kind.USER).isEmpty()) {
            nkey.error("is not a valid public user nkey (56 characters, starting with U)");
        }
        return add(new StaticUser("", "", nkey.text(), rights), nkey);
    }

    private StaticUser add(StaticUser user, Setting identity) {
        if (!identities.add(identity(user)) && !identity(user).isEmpty()) {
            identity.error("repeats a user that is already defined");
        }
        users.add(user);
        return user;
    }
}
