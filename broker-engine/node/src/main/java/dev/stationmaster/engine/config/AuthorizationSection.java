package dev.stationmaster.engine.config;

import dev.stationmaster.engine.NodeConfig.Access;
import dev.stationmaster.engine.NodeConfig.Rights;
import dev.stationmaster.engine.auth.Account;
import dev.stationmaster.engine.config.BareConfig.Operator;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Who may connect: `authorization: {user, password, token, users, default_permissions, timeout}`, the same keys at the
/// top level, the users of `accounts`, or an `operator`.
///
/// @param tokenRights the permissions of clients that log in with the token
/// @param noAuthUser `""` for none
record AuthorizationSection(
        Access access,
        Rights tokenRights,
        List<Account> accounts,
        Optional<Operator> operator,
        String noAuthUser,
        Optional<Duration> timeout) {

    static AuthorizationSection read(Section root) {
        Section section = root.get("authorization").strictSection();
        section.reject("auth_callout", "auth_hook", "proxy_required");
        Setting user = either(section.get("user", "username"), root.getUnlessVariable("user"));
        Setting password = either(
                user.isPresent() ? section.get("password", "pass") : section.getUnlessVariable("password", "pass"),
                root.getUnlessVariable("pass"));
        Setting token = either(section.get("token"), root.getUnlessVariable("token"));
        Setting list = either(section.get("users"), root.getUnlessVariable("users"));
        Setting defaults = either(
                section.get("default_permissions", "default_permission", "permissions"),
                root.getUnlessVariable("default_permissions"));
        Setting timeout = either(section.get("timeout"), root.getUnlessVariable("auth_timeout"));
        Setting noAuthUser = root.get("no_auth_user");
        Setting accountMap = root.get("accounts");

        Rights defaultRights = PermissionSection.read(defaults, Rights.ALL);
        UserSection users = new UserSection(noAuthUser.text());
        if (user.isPresent()) {
            users.addWithPassword(user, password, defaultRights);
        } else if (password.isPresent()) {
            password.error("requires 'user'");
        }
        users.readList(list, defaultRights);
        if (token.isPresent() && token.text().isEmpty()) {
            token.error("must not be empty");
        }
        if (defaults.isPresent() && users.all().isEmpty() && !token.isPresent()) {
            defaults.error("would have no effect: it applies only to the users and the token in 'authorization'");
        }
        List<Account> accounts = AccountSection.read(accountMap, users);
        Optional<Operator> operator = OperatorSection.read(root, accounts);
        AuthorizationSection result = new AuthorizationSection(
                new Access(false, "", "", UserSection.secret(token), users.all()),
                defaultRights,
                accounts,
                operator,
                noAuthUser.text(),
                timeout.duration());

        if (operator.isPresent()) {
            Stream.of(user, token, list, accountMap)
                    .filter(Setting::isPresent)
                    .forEach(setting -> setting.error("cannot be combined with 'operator'"));
        } else if (list.isPresent() && !result.hasCredentials()) {
            list.error("is empty, so anyone could connect; add a user or remove this setting");
        } else if (!accounts.isEmpty() && !result.hasCredentials()) {
            accountMap.warn("defines no users, so anyone can connect");
        }
        if (!result.noAuthUser.isEmpty()
                && users.all().stream().noneMatch(known -> known.name().equals(result.noAuthUser))) {
            noAuthUser.mustBe("the name of a configured user");
        }
        return result;
    }

    /// Whether any way of logging in is configured.
    boolean hasCredentials() {
        return !access.users().isEmpty() || !access.token().isEmpty() || operator.isPresent();
    }

    private static Setting either(Setting nested, Setting topLevel) {
        if (nested.isPresent() && topLevel.isPresent()) {
            topLevel.error("cannot be combined with '" + nested.name() + "'");
        }
        return topLevel.isPresent() ? topLevel : nested;
    }
}
