package dev.stationmaster.engine.config;

import dev.stationmaster.engine.auth.Account;
import dev.stationmaster.engine.config.BareConfig.Operator;
import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.engine.input.TextFiles;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// `operator` (a JWT or a file that contains one), `resolver: MEMORY`, `resolver_preload` and `system_account`.
final class OperatorSection {
    private static final int JWT_FILE_BYTES_MAX = 1 << 20;
    private static final String JWT_PREFIX = "eyJ";

    private OperatorSection() {}

    /// @param accounts those of `accounts`, of which one may be the system account if there is no operator
    static Optional<Operator> read(Section root, List<Account> accounts) {
        Setting operator = root.get("operator", "operators", "root", "roots", "root_operator", "root_operators");
        Setting resolver = root.get("resolver", "account_resolver", "accounts_resolver");
        Setting preload = root.get("resolver_preload");
        Setting system = root.get("system_account", "system");
        if (!operator.isPresent()) {
            Stream.of(resolver, preload)
                    .filter(Setting::isPresent)
                    .forEach(setting -> setting.error("requires 'operator'"));
            checkSystemAccount(system, accounts);
            return Optional.empty();
        }
        if (!resolver.is("memory", "mem")) {
            resolver.error(
                    "must be MEMORY, with the accounts in 'resolver_preload'; other resolvers are not supported");
        }
        Map<String, String> jwts = new LinkedHashMap<>();
        preload.strictSection().named().forEach((id, jwt) -> jwts.put(id, jwt.text()));
        return Optional.of(new Operator(jwt(operator), system.text(), jwts));
    }

    /// The account named by `system_account`, else the one called `$SYS`; `""` if it is not in `accounts`.
    static String systemAccount(Section root, List<Account> accounts) {
        String configured = root.get("system_account", "system").text();
        String name = configured.isEmpty() ? "$SYS" : configured;
        return accounts.stream().anyMatch(account -> account.name().equals(name)) ? name : "";
    }

    private static void checkSystemAccount(Setting system, List<Account> accounts) {
        if (accounts.stream().noneMatch(account -> account.name().equals(system.text()))
                && !system.text().isEmpty()
                && !system.is("$sys")) {
            system.mustBe("the name of an account in 'accounts'");
        }
    }

    private static String jwt(Setting setting) {
        List<Setting> operators = setting.oneOrMore();
        if (operators.size() != 1 || operators.getFirst().text().isBlank()) {
            setting.error("must be exactly one JWT or JWT file");
            return "";
        }
        Setting operator = operators.getFirst();
        return findJwt(operator.text())
                .or(() -> operator.path().map(file -> readJwt(operator, file)))
                .orElse("");
    }

    private static String readJwt(Setting operator, Path file) {
        try {
            Optional<String> jwt = findJwt(TextFiles.readLenient(file, JWT_FILE_BYTES_MAX));
            if (jwt.isEmpty()) {
                operator.error("is invalid: " + file + " does not contain a JWT");
            }
            return jwt.orElse("");
        } catch (InvalidInputException e) {
            operator.error("is invalid: " + e.getMessage());
            return "";
        }
    }

    private static Optional<String> findJwt(String text) {
        return text.lines()
                .map(String::strip)
                .filter(line -> line.startsWith(JWT_PREFIX))
                .findFirst();
    }
}
